// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/transaction.hpp"

namespace bezant {

// On a network with a currency of its own, a payment can say what it is for (docs/spec/rules.md,
// "Networks with a currency").

/// Tells a payee what a payment is for. Zeros mean nothing.
using PaymentTopic = FixedBytes<struct PaymentTopicTag, 16>;
/// Names an order among those of one payer. A chain has each pair of payer and id once.
using OrderId = FixedBytes<struct OrderIdTag, 16>;

/// An output of amount 0, whose owner's bytes are a topic and an id. It pays nobody, and belongs to
/// the last paying output before it.
struct Reference {
    PaymentTopic topic;
    OrderId id;

    friend bool operator==(const Reference&, const Reference&) = default;
};

/// So many references may follow one paying output: that of a table's row, and that of a request.
inline constexpr std::size_t references_in_a_row_max = 2;

[[nodiscard]] Output output_of(const Reference& reference);
[[nodiscard]] Reference reference_in(const Output& output);

/// Whether an output of a transaction is a reference. It is safe for any transaction, valid or not.
[[nodiscard]] inline bool is_reference(const Transaction& transaction, std::size_t index) {
    return transaction.outputs[index].amount == Amount{} && index > 0 &&
           !transaction.inputs.empty() && !transaction.is_coinbase();
}

/// The ledger remembers a used id as a coin with this output index, which no transaction has.
inline constexpr std::uint32_t id_coin_index = 0xfffffffe;
/// The output of each such coin. It does not depend on the topic, so rivals describe the coin
/// alike. Nobody has a key of this owner, so no payment can spend the coin and free the id.
inline constexpr Output id_coin_output{};

[[nodiscard]] inline bool is_id_coin(const OutPoint& coin) { return coin.index == id_coin_index; }
/// Returns the coin that exists once a payer has used an id. The payer of a payment is the key of
/// its first input.
[[nodiscard]] OutPoint id_coin_of(const PublicKey& payer, const OrderId& id);

/// Returns the coin that an output of the transaction with this id creates.
[[nodiscard]] inline OutPoint coin_created_by(const Transaction& transaction,
                                              const TransactionId& id, std::uint32_t index) {
    if (!is_reference(transaction, index)) return {id, index};
    return id_coin_of(transaction.inputs.front().public_key,
                      reference_in(transaction.outputs[index]).id);
}
/// Returns what the ledger stores for that coin. The result lives as long as the transaction.
[[nodiscard]] inline const Output& output_stored_for(const Transaction& transaction,
                                                     std::size_t index) {
    return is_reference(transaction, index) ? id_coin_output : transaction.outputs[index];
}

}  // namespace bezant
