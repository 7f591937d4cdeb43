// SPDX-License-Identifier: Apache-2.0
// How the wallet on a phone asks for money, and pays.
#include <algorithm>

#include "class/items.hpp"
#include "core/ledger/address.hpp"
#include "web/module/wallet.hpp"

namespace bezant::web::wallet {

namespace {

std::string trimmed(const std::string& text) {
    constexpr std::string_view spaces = " \t\r\n";
    const std::size_t first = text.find_first_not_of(spaces);
    if (first == std::string::npos) return {};
    return text.substr(first, text.find_last_not_of(spaces) + 1 - first);
}

/// The keypad of many phones has a decimal comma only.
Result<Amount> typed_amount(const std::string& typed) {
    std::string text = trimmed(typed);
    std::ranges::replace(text, ',', '.');
    const Amount amount = amount_from_text(text).value_or(Amount{});
    if (amount > Amount{}) return amount;
    return unexpected{input_error("the amount is not a number above 0 with at most eight decimals",
                                  "write it as 2.50 or 2,50")};
}

Result<PublicKeyHash> typed_owner(const Call& call, const std::string& address) {
    const auto owner = owner_of_address(address, call.parameters().address_prefix);
    if (owner) return *owner;
    return unexpected{input_error(owner.error().text)};
}

/// The idempotency key is what the order says, so no tab has to tell it to another. Only an owner
/// who wants to pay the same again raises the round.
Result<SendOrder> order_of(const Call& call, std::uint64_t round) {
    const auto owner = typed_owner(call, call.text("address"));
    if (!owner) return unexpected{owner.error()};
    const auto amount = typed_amount(call.text("amount"));
    if (!amount) return unexpected{amount.error()};
    const std::string note = trimmed(call.text("note"));
    if (const auto plain = light::check_note(note); !plain) return unexpected{plain.error()};
    return SendOrder{.outputs = {{*amount, *owner}},
                     .fee = {},
                     .idempotency_key = std::to_string(round) + " " + to_hex(owner->view()) + " " +
                                        to_text(*amount) + " " + note,
                     .label = note};
}

std::uint64_t round_of(const Call& call) { return number_in(call.request, "round").value_or(0); }

Error error_of(SendError error, const Call& call, const SendOrder& order) {
    if (error == SendError::scanning)
        return environment_error("the wallet is not up to date", "try again when it is");
    if (error == SendError::insufficient_funds) {
        const Amount most = PaymentPlanner{call.light().books()}.payable(order);
        return input_error(
            "this wallet has too little money for the amount and its fee",
            most == Amount{} ? "" : "it can pay at most " + to_text(most) + " BZT now");
    }
    if (error == SendError::dust) {
        return input_error(
            std::string{to_text(error)},
            "pay at least " + to_text(keys::dust_limit(order.fee.units_per_byte)) + " BZT");
    }
    if (error == SendError::change_not_held) {
        return input_error("the money is change of a payment that no server holds",
                           "wait until that is confirmed, or give it up");
    }
    return input_error(std::string{to_text(error)});
}

std::optional<Receipt> receipt_of(const Call& call, const SendOrder& order) {
    return call.light().made_before(order).value_or(std::nullopt);
}

/// Returns a `Paid`.
json::value paid_json(const Call& call, const Receipt& receipt, bool is_new) {
    std::uint64_t round = round_of(call);
    while (receipt_of(call, *order_of(call, round))) ++round;
    const PaymentFacts* payment = call.light().books().graph().find(receipt.payment);
    CHECK(payment != nullptr, "a wallet keeps its own payments");
    return {{"paid", entry_of(call.light(), *payment, call.now)},
            {"isNew", is_new},
            {"nextRound", round}};
}

/// A restored wallet has no idempotency keys, and the same words may pay on another device.
bool has_paid_the_same(const WalletBooks& books, const SendOrder& order) {
    bool is_found = false;
    books.visit_history(nullptr, [&](const PaymentFacts* payment) {
        const auto item = repeats(order, *payment) ? books.item_of(payment) : std::nullopt;
        is_found =
            item && item->payment.kind == PaymentKind::ours && item->status < PaymentStatus::lost;
        return !is_found;
    });
    return is_found;
}

}  // namespace

// The link is an invitation, too, because the payer may have no wallet yet.
Answer receive(const Call& call) {
    light::Link link = call.light().invitation(call.text("server"));
    if (!trimmed(call.text("amount")).empty()) {
        const auto amount = typed_amount(call.text("amount"));
        if (!amount) return unexpected{amount.error()};
        link.amount = *amount;
    }
    link.note = trimmed(call.text("note"));
    const auto owner = call.light().address_for(link.note);
    if (!owner) return unexpected{owner.error()};
    link.address = address_of(*owner, call.parameters().address_prefix);
    return json::value{{"link", to_text(link)},
                       {"address", link.address},
                       {"amount", link.amount ? to_text(*link.amount) : ""},
                       {"note", link.note},
                       {"isShared", call.light().is_shared(*owner, link.note)}};
}

Answer read_payee(const Call& call) {
    const std::string text = trimmed(call.text("text"));
    const bool is_link = text.find_first_of("#/") != std::string::npos;
    const auto link = is_link ? light::link_from_text(text)
                              : Result<light::Link>{light::Link{.server = {}, .address = text}};
    if (!link) return unexpected{link.error()};
    if (!link->network.empty() &&
        link->network != light::fingerprint_of(call.parameters().genesis_hash)) {
        return unexpected{
            input_error("the link is for another network than " + call.parameters().name,
                        "this wallet cannot pay it")};
    }
    if (link->address.empty())
        return unexpected{input_error("this names nobody to pay", "ask the payee for an address")};
    if (const auto owner = typed_owner(call, link->address); !owner)
        return unexpected{owner.error()};
    return json::value{{"address", link->address},
                       {"amount", link->amount ? to_text(*link->amount) : ""},
                       {"note", link->note}};
}

Answer quote(const Call& call) {
    auto order = order_of(call, round_of(call));
    if (!order) return unexpected{order.error()};
    if (const auto receipt = receipt_of(call, *order)) return paid_json(call, *receipt, false);
    const light::LightWallet& light = call.light();
    order->fee.units_per_byte = light.fee_rate(call.now).value_or(0);
    const auto plan = light.quote(*order, call.now);
    if (!plan) return unexpected{error_of(plan.error(), call, *order)};
    Amount total = plan->paid;
    add(total, plan->fee);
    return json::value{{"amount", to_text(plan->paid)},
                       {"fee", to_text(plan->fee)},
                       {"total", to_text(total)},
                       {"feeRate", order->fee.units_per_byte},
                       {"isOwn", is_ours(order->outputs.front(), light.keyring())},
                       {"isRepeat", has_paid_the_same(light.books(), *order)}};
}

Answer pay(const Call& call) {
    auto order = order_of(call, round_of(call));
    if (!order) return unexpected{order.error()};
    if (const auto receipt = receipt_of(call, *order)) return paid_json(call, *receipt, false);
    order->fee = {.units_per_byte = number_in(call.request, "feeRate").value_or(0),
                  .fee_max = amount_from_text(call.text("fee")).value_or(Amount{})};
    if (auto unlocked = unlock(call); !unlocked) return unlocked;
    const auto receipt = call.light().pay(*order, call.now);
    call.light().lock();
    if (receipt) return paid_json(call, *receipt, true);
    if (receipt.error() != SendError::fee_too_high)
        return unexpected{error_of(receipt.error(), call, *order)};
    return unexpected{input_error("the fee has risen, so nothing was paid", "check the new fee")};
}

Answer give_up(const Call& call) {
    const auto id = fixed_from_hex_reversed<TransactionId>(call.text("id"));
    const auto done = call.light().give_up(id.value_or(TransactionId{}), call.now);
    if (!done) return unexpected{done.error()};
    return {};
}

}  // namespace bezant::web::wallet
