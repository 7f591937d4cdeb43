// SPDX-License-Identifier: Apache-2.0
// Defines the flags that paying commands share, and reads the payee and the amount from them.
#include "cli/wallet/payment_flags.hpp"

#include <fmt/format.h>

#include "cli/common/failure.hpp"
#include "club/member_name.hpp"
#include "core/base/hex.hpp"
#include "core/text/shell_word.hpp"
#include "core/text/table.hpp"

namespace bezant::cli {

namespace {

bool is_amount(std::string_view text) {
    return amount_from_text(text).value_or(Amount{}) > Amount{};
}

/// Reads the payment link in `flags.address`. A typed `amount` overrides that of the link. A link
/// to be paid once sets `requested`, a total towards which the wallet's earlier payments count.
Result<Payee> payee_in_link(const PaymentFlags& flags, const std::string& amount) {
    const auto link = light::link_from_text(flags.address);
    if (!link) return unexpected{link.error()};
    if (link->address.empty()) {
        return unexpected{input_error("this link has no address to pay; it may be an invitation",
                                      "ask for the link that the payee's wallet shows to receive")};
    }
    Payee payee{link->address, amount, link->note, link->network, {}, link->epoch};
    if (!link->amount) {
        // The payer chooses the amount. Only a topic in the address then shows which payments are
        // for this request. The typed amount becomes `requested`. "all" has no value yet, and 0
        // would mean no request. It becomes 0.01, so an earlier payment of that much blocks it.
        const auto address = address_from_text(link->address, prefix_of_address(link->address));
        if (link->kind == light::Link::Kind::once && address && address->has_topic())
            payee.requested = amount_from_text(payee.amount).value_or(hundredth);
        return payee;
    }
    if (payee.amount.empty()) payee.amount = to_text(*link->amount);
    if (link->kind == light::Link::Kind::once) payee.requested = *link->amount;
    if (amount_from_text(payee.amount) != link->amount)
        print_warning(fmt::format("the link asks for {}", to_text(*link->amount)));
    return payee;
}

}  // namespace

ValueCheck allow_amount() {
    return allow("an amount above 0 with at most eight decimals, such as 0.1", is_amount);
}

ValueCheck allow_payment_id() {
    return allow("64 hexadecimal digits, as the history shows them", [](const std::string& text) {
        return fixed_from_hex_reversed<TransactionId>(text).has_value();
    });
}

void add_fee_flags(CLI::App& app, FeeFlags& flags) {
    app.add_option("--fee-rate", flags.fee_rate,
                   "Fee for each byte, in units of 0.00000001 BZT (default: the estimate of node "
                   "or servers "
                   "for the next block, at least 2)")
        ->option_text("NUMBER")
        ->check(allow_whole_number(0, UINT32_MAX));
    app.add_option("--max-fee", flags.max_fee,
                   "Refuse the payment if its fee is higher, in BZT (default: 0.1)")
        ->option_text("AMOUNT")
        ->check(allow_amount());
}

void add_payment_flags(CLI::App& app, PaymentFlags& flags) {
    app.add_option("address", flags.address,
                   "Address to pay, name of a member, or a payment link in quotes")
        ->required();
    app.add_option("amount", flags.amount,
                   "Amount, such as 1.5; or 'all', for everything that can be spent now");
    add_fee_flags(app, flags.fee);
    app.add_flag("--fee-included", flags.fee_included,
                 "Take the fee from the amount, so that the payee gets less");
    add_wallet_location(app, flags.location);
}

Result<Payee> payee_of(const PaymentFlags& flags) {
    if (flags.address.ends_with(".bzw") && !flags.address.contains('#')) {
        return unexpected{
            input_error(flags.address + " is a wallet's file, and no address",
                        fmt::format("'bezant wallet address {}' prints an address to pay",
                                    shell_word(flags.address)))};
    }
    const bool is_link = looks_like_link(flags.address);
    if (is_amount(flags.address) && flags.amount.empty())
        return unexpected{usage_error("no payee is named",
                                      "write the address before the amount; a wallet's file in the "
                                      "first place is the payer")};
    // A club's money may be typed as "1,50", but BZT may not. The currency is not known yet, so
    // `doubtful_amount` keeps such a text for `open_to_pay` to check.
    const std::vector<Amount> readings = readings_of(flags.amount, "");
    const std::string amount =
        readings.size() == 1 && !is_amount(flags.amount) ? to_text(readings[0]) : flags.amount;
    auto payee = is_link ? payee_in_link(flags, amount) : Payee{flags.address, amount};
    if (payee && (amount != flags.amount || readings.size() > 1))
        payee->doubtful_amount = flags.amount;
    if (!payee || payee->amount == "all" || is_amount(payee->amount)) return payee;
    return unexpected{
        usage_error(payee->amount.empty()
                        ? "no amount is named"
                        : fmt::format("'{}' is not an amount that can be paid", payee->amount),
                    "write a number with a decimal point, such as 1.50, or 'all'")};
}

std::string address_or_link(const std::string& text) {
    const auto link = text.contains('#') ? light::link_from_text(text) : light::Link{};
    return link && !link->address.empty() ? link->address : text;
}

Result<void> check_network(const light::Fingerprint& network, const BlockHash& genesis) {
    if (network.empty() || network == light::fingerprint_of(genesis)) return {};
    return unexpected{input_error("the link asks for money of another network",
                                  "pay it from a wallet of that network")};
}

std::string key_advice(const std::string& key) {
    return shell_word(key) == key ? "add --idempotency-key " + key : "keep its --idempotency-key";
}

Error watch_only_error(const std::string& subject) {
    return input_error(subject + " a watch-only wallet, which cannot pay",
                       "write the payment with 'bezant wallet prepare', and sign it on the machine "
                       "that has the keys");
}

std::string cost_text(Amount amount, Amount fee, const Payee& payee,
                      const std::optional<Currency>& currency) {
    return fmt::format("{}{} to {}{}", money_text(amount, currency),
                       currency ? "" : " (fee " + money_text(fee, currency) + ")",
                       payee.member.empty() ? "" : payee.member + " at ", payee.address);
}

void add_idempotency_flag(CLI::App& app, std::string& key) {
    app.add_option("--idempotency-key", key,
                   "Any text that identifies this order: a command that is repeated with the same "
                   "text counts only once")
        ->option_text("TEXT")
        ->check(allow("a text that is not empty",
                      [](const std::string& text) { return !text.empty(); }));
}

}  // namespace bezant::cli
