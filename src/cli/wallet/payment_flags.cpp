// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/payment_flags.hpp"

#include <fmt/format.h>

#include "cli/client/node_answer.hpp"

namespace bezant::cli {

namespace {

bool is_amount(std::string_view text) {
    return amount_from_text(text).value_or(Amount{}) > Amount{};
}

}  // namespace

ValueCheck allow_amount() {
    return allow("an amount of BZT above 0 with at most eight decimals, such as 0.1", is_amount);
}

void add_fee_flags(CLI::App& app, FeeFlags& flags) {
    app.add_option("--fee-rate", flags.fee_rate,
                   "Fee for each byte, in units of 0.00000001 BZT (default: the node's estimate "
                   "for the next block, at least 2)")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, UINT32_MAX));
    app.add_option("--max-fee", flags.max_fee,
                   "Refuse the payment if its fee is higher, in BZT (default: 0.1)")
        ->option_text("AMOUNT")
        ->check(allow_amount());
}

std::vector<std::string> arguments_of(const FeeFlags& flags) {
    std::vector<std::string> arguments;
    if (flags.fee_rate) arguments.push_back(fmt::format("fee_rate={}", *flags.fee_rate));
    if (!flags.max_fee.empty()) arguments.push_back("max_fee=" + flags.max_fee);
    return arguments;
}

void add_payment_flags(CLI::App& app, PaymentFlags& flags) {
    app.add_option("address", flags.address, "Address to pay to")->required();
    app.add_option("amount", flags.amount,
                   "Amount in BZT, such as 1.5; or 'all', for everything that can be spent now")
        ->required();
    add_fee_flags(app, flags.fee);
    app.add_flag("--fee-included", flags.fee_included,
                 "Take the fee from the amount, so that the payee gets less");
    add_node_location(app, flags.location);
}

Result<std::vector<std::string>> arguments_of(const PaymentFlags& flags) {
    if (flags.amount != "all" && !is_amount(flags.amount)) {
        return unexpected{
            usage_error(fmt::format("'{}' is not an amount that can be paid", flags.amount),
                        "write a number with at most eight decimals, such as 1.5, or 'all'")};
    }
    std::vector<std::string> arguments = arguments_of(flags.fee);
    arguments.insert(arguments.end(),
                     {"address=" + flags.address, "amount=" + flags.amount,
                      fmt::format("subtractfeefromamount={}", flags.fee_included)});
    return arguments;
}

Result<PaymentCost> cost_in(std::string_view answer, std::string_view method) {
    const json::value object = json_or_null(answer);
    const auto amount = amount_in(object, "amount");
    const auto fee = amount_in(object, "fee");
    if (!amount || !fee) return not_understood(method);
    return PaymentCost{.amount = *amount, .fee = *fee};
}

}  // namespace bezant::cli
