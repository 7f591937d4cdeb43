// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <memory>

#include "cli/client/node_answer.hpp"
#include "cli/wallet/payment_flags.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/keys/unsigned_payment.hpp"

namespace bezant::cli {

namespace {

struct PrepareOptions {
    PaymentFlags payment;
    std::string out;
};

Result<void> prepare(const PrepareOptions& options) {
    const auto arguments = arguments_of(options.payment);
    if (!arguments) return unexpected{arguments.error()};
    auto node = connect_to_node(options.payment.location);
    if (!node) return unexpected{node.error()};
    const auto answer = call_named(*node, "preparepayment", *arguments);
    if (!answer) return unexpected{answer.error()};
    const auto cost = cost_in(*answer, "preparepayment");
    if (!cost) return unexpected{cost.error()};
    const auto payment =
        keys::unsigned_payment_from_text(text_in(json_or_null(*answer), "payment"));
    if (!payment) return not_understood("preparepayment");
    if (auto written = write_new_file(options.out, encoded(*payment)); !written) return written;
    fmt::print("{}: {} BZT to {}, fee {} BZT; sign it with 'bezant wallet sign'\n", options.out,
               to_text(cost->amount), options.payment.address, to_text(cost->fee));
    return {};
}

}  // namespace

Command add_wallet_prepare(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("prepare", "Write an unsigned payment, to sign on another machine");
    const auto options = std::make_shared<PrepareOptions>();
    add_payment_flags(*app, options->payment);
    app->add_option("out", options->out, "File to write (.bzu); must not exist")->required();
    app->footer(
        "A watch-only wallet is enough. Sign the payment with 'bezant wallet sign', and\n"
        "send it with 'bezant rpc sendrawtransaction'.\n"
        "Example: bezant wallet prepare tbzt1example 1.5 payment.bzu --data one");
    return {app, [options] { return exit_code_of(prepare(*options)); }};
}

}  // namespace bezant::cli
