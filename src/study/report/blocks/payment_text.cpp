// SPDX-License-Identifier: Apache-2.0
#include "study/report/blocks/payment_text.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/hex.hpp"
#include "core/base/text_encoding.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/currency.hpp"
#include "study/report/amount_column.hpp"

namespace bezant::report {

namespace {

constexpr std::size_t payer_width_min = 8;
constexpr std::size_t payees_named_max = 4;

Amount total_of(std::span<const Output> outputs) {
    Amount sum;
    for (const Output& output : outputs) sum.value += output.amount.value;
    return sum;
}

void print_signer(const Fields& fields, const Input& input) {
    fields.digits("key", to_hex(input.public_key.view()));
    fields.digits("signature", to_hex(input.signature.view()));
}

void print_spent_coins(const Fields& fields, const SpendingTransaction& payment,
                       const NameOf& name_of, const std::optional<Currency>& currency) {
    for (std::size_t i = 0; i < payment.spent.size(); ++i) {
        const Input& input = payment.transaction.inputs[i];
        const Output& coin = payment.spent[i];
        fields.text("spends", fmt::format("a coin of {} with {}: output {} of", name_of(coin.owner),
                                          money_text(coin.amount, currency), input.previous.index));
        fields.digits("", to_hex_reversed(input.previous.transaction.view()));
        print_signer(fields, input);
    }
}

}  // namespace

PaymentStory story_of(const SpendingTransaction& payment, const NameOf& name_of) {
    const Amount out = total_of(payment.transaction.outputs);
    PaymentStory story{.payer = name_of(payment.spent.front().owner),
                       .payee = {},
                       .amount = {},
                       .fee = Amount{total_of(payment.spent).value - out.value}};
    std::vector<std::string> payees;
    for (const Output& output : payment.transaction.outputs) {
        if (output.amount == Amount{}) continue;
        std::string name = name_of(output.owner);
        if (name == story.payer) continue;
        story.amount.value += output.amount.value;
        if (std::ranges::find(payees, name) == payees.end()) payees.push_back(std::move(name));
    }
    story.payee = listed(payees, payees_named_max);
    if (payees.empty()) {  // everything goes back to the payer
        story.payee = story.payer;
        story.amount = out;
    }
    return story;
}

void print_payment_rows(const Fields& fields, std::span<const SpendingTransaction> payments,
                        const NameOf& name_of, const std::optional<Currency>& currency) {
    if (payments.empty()) return fields.text("payments", "none");
    std::vector<PaymentStory> stories;
    AmountColumn amounts{2};
    std::size_t payers = payer_width_min;
    std::size_t payees = payer_width_min;
    for (const SpendingTransaction& payment : payments) {
        const PaymentStory& story = stories.emplace_back(story_of(payment, name_of));
        amounts.make_room(story.amount);
        payers = std::max(payers, display_width(story.payer));
        payees = std::max(payees, display_width(story.payee));
    }
    std::vector<std::string> rows;
    for (std::size_t i = 0; i < payments.size(); ++i) {
        const PaymentStory& story = stories[i];
        const std::string hash = to_hex_reversed(transaction_id(payments[i].transaction).view());
        rows.push_back(fmt::format("{}  {} {} {}  {} {}{}", short_digits(fields.style(), hash),
                                   padded(story.payer, payers), arrow(fields.style()),
                                   padded(story.payee, payees), amounts.text(story.amount),
                                   unit_of(currency),
                                   currency ? "" : fmt::format("   fee {}", to_text(story.fee))));
    }
    fields.rows("payments", rows);
}

void print_transaction(const Fields& fields, const SpendingTransaction& spending,
                       const Parameters& parameters, const NameOf& name_of) {
    const Transaction& transaction = spending.transaction;
    const std::optional<Currency>& currency = parameters.currency;
    fields.digits("hash", to_hex_reversed(transaction_id(transaction).view()), Tone::strong);
    fields.digits("full hash", to_hex_reversed(full_transaction_id(transaction).view()));
    if (!spending.spent.empty()) {
        const PaymentStory story = story_of(spending, name_of);
        fields.text(
            "pays",
            fmt::format("{} → {}, {}{}", story.payer, story.payee,
                        money_text(story.amount, currency),
                        currency ? "" : fmt::format(", with a fee of {} BZT", to_text(story.fee))));
        print_spent_coins(fields, spending, name_of, currency);
    } else if (transaction.lock_height == Height{}) {
        fields.text("spends", "no coin, and is not signed: the network begins with this money");
    } else {
        fields.text("spends", currency ? "no coin: it only names the proposer"
                                       : "no coin: the miner takes new money and the fees");
        print_signer(fields, transaction.inputs.front());
    }
    for (std::size_t i = 0; i < transaction.outputs.size(); ++i) {
        const Output& output = transaction.outputs[i];
        if (is_reference(transaction, i)) {
            const auto [topic, id] = reference_in(output);
            fields.digits("topic", to_hex(topic.view()));
            fields.digits("id", to_hex(id.view()));
            continue;
        }
        fields.text("output",
                    fmt::format("{}: {} to {}, at the address", i,
                                money_text(output.amount, currency), name_of(output.owner)));
        fields.text("", address_of(output.owner, parameters.address_prefix));
    }
}

std::string transaction_title(Height height, std::size_t position) {
    if (height == Height{}) return "Allocation of block 0";
    if (position == 0) return fmt::format("Reward of block {}", height.value);
    return fmt::format("Payment {} of block {}", position, height.value);
}

}  // namespace bezant::report
