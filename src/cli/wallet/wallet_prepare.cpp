// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <memory>

#include "cli/client/node_answer.hpp"
#include "cli/wallet/light/light_paying.hpp"
#include "cli/wallet/payment_flags.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/keys/unsigned_payment.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

namespace {

struct PrepareOptions {
    PaymentFlags payment;
    std::string out;
};

struct PreparedPayment {
    keys::UnsignedPayment payment;
    PaymentCost cost;
    bool is_epoch_unknown;
};

Result<PreparedPayment> prepare_by_node(rpc::HttpClient& node, const PaymentFlags& flags,
                                        const Payee& payee) {
    const bool is_epoch_unknown = warn_of_epoch(payee.epoch, node);
    const auto answer = call_named(node, "preparepayment", arguments_of(flags, payee));
    if (!answer) return unexpected{answer.error()};
    const auto cost = cost_in(*answer, "preparepayment");
    if (!cost) return unexpected{cost.error()};
    auto payment = keys::unsigned_payment_from_text(text_in(json_or_null(*answer), "payment"));
    if (!payment) return not_understood("preparepayment");
    return PreparedPayment{*std::move(payment), *cost, is_epoch_unknown};
}

Result<PreparedPayment> prepare_light(const PaymentFlags& flags, const Payee& payee) {
    const auto opened = LightDriver::open_fresh(flags.location.light(), LightDriver::Use::change);
    if (!opened) return unexpected{opened.error()};
    LightDriver& driver = **opened;
    const auto order = order_of(flags, payee, driver.wallet());
    if (!order) return unexpected{order.error()};
    const bool is_epoch_unknown = warn_of_epoch(payee.epoch, driver.wallet());
    const Time now = system::time_of_day();
    const auto plan = driver.wallet().at(now).quote(*order);
    if (!plan) return refusal_of(driver, plan.error(), *order);
    auto payment = driver.wallet().prepare(*order, now);
    if (!payment) return refusal_of(driver, payment.error(), *order);
    if (auto saved = driver.save(); !saved) return unexpected{saved.error()};
    driver.warn();
    return PreparedPayment{*std::move(payment), {plan->paid, plan->fee}, is_epoch_unknown};
}

Result<void> prepare(const PrepareOptions& options) {
    const PaymentFlags& flags = options.payment;
    const auto payee = payee_of(flags);
    if (!payee) return unexpected{payee.error()};
    auto node = node_to_pay(flags, *payee);
    if (!node) return unexpected{node.error()};
    const auto made = *node ? prepare_by_node(**node, flags, *payee) : prepare_light(flags, *payee);
    if (!made) return unexpected{made.error()};
    if (auto written = write_new_file(options.out, encoded(made->payment)); !written)
        return written;
    print_result(flags.location.is_json,
                 {{"address", payee->address},
                  {"amount", in_json(made->cost.amount)},
                  {"fee", in_json(made->cost.fee)},
                  {"unknown_epoch", made->is_epoch_unknown}},
                 fmt::format("{}: {} BZT to {}, fee {} BZT; sign it with 'bezant wallet sign'\n",
                             options.out, to_text(made->cost.amount), payee->address,
                             to_text(made->cost.fee)));
    return {};
}

}  // namespace

Command add_wallet_prepare(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("prepare", "Write an unsigned payment, to sign on another machine");
    const auto options = std::make_shared<PrepareOptions>();
    add_payment_flags(*app, options->payment);
    app->get_option("amount")->required();
    app->add_option("out", options->out, "File to write (.bzu); must not exist")->required();
    app->footer(
        "A watch-only wallet is enough. Sign the payment with 'bezant wallet sign', and\n"
        "send it with 'bezant wallet submit'.\n"
        "Example: bezant wallet prepare tbzt1example 1.5 payment.bzu --data one");
    return {app, [options] { return exit_code_of(prepare(*options)); }};
}

}  // namespace bezant::cli
