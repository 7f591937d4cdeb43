// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <memory>

#include "cli/client/node_answer.hpp"
#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/club/club_payee.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "wallet/keys/unsigned_payment.hpp"

namespace bezant::cli {

namespace {

struct PrepareOptions {
    PaymentFlags payment;
    std::string out;
};

Result<void> prepare(const PrepareOptions& options) {
    const PaymentFlags& flags = options.payment;
    auto payee = payee_of(flags);
    if (!payee) return unexpected{payee.error()};
    const auto wallet = open_to_pay(flags.location, WalletUse::write, *payee);
    if (!wallet) return unexpected{wallet.error()};
    const auto made = (*wallet)->prepare(flags, *payee);
    if (!made) return unexpected{made.error()};
    const auto payment = keys::unsigned_payment_from_text(made->payment.value_or(""));
    if (!payment) return not_understood("preparepayment");
    if (auto written = write_new_file(options.out, encoded(*payment)); !written) return written;
    print_result(flags.location.is_json,
                 {{"address", payee->address},
                  {"amount", in_json(made->amount)},
                  {"fee", in_json(made->fee)},
                  {"unknown_epoch", payee->is_epoch_unknown}},
                 fmt::format("{}: {}; sign it with 'bezant wallet sign'\n", options.out,
                             cost_text(made->amount, made->fee, *payee, (*wallet)->currency())));
    return {};
}

}  // namespace

Command add_wallet_prepare(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("prepare", "Write an unsigned payment, to sign on another machine");
    const auto options = std::make_shared<PrepareOptions>();
    add_payment_flags(*app, options->payment);
    options->payment.location.doubts.add_flag(
        *app, {Doubt::unconfirmed, Doubt::left, Doubt::lost_wallet, Doubt::other_signers,
               Doubt::unread_books});
    app->get_option("amount")->required();
    app->add_option("out", options->out, "File to write (.bzu); must not exist")->required();
    app->footer(
        "A watch-only wallet is enough. Sign the payment with 'bezant wallet sign', and send it "
        "with 'bezant wallet submit'.\n"
        "Example: bezant wallet prepare ADDRESS 1.5 payment.bzu --data one");
    return {app, [options] { return exit_code_of(prepare(*options)); }};
}

}  // namespace bezant::cli
