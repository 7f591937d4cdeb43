// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <set>
#include <span>
#include <vector>

#include "core/base/time.hpp"
#include "core/keys/keyring.hpp"
#include "node/wallet/wallet_records.hpp"

namespace bezant::node {

[[nodiscard]] inline bool is_ours(const Output& output, const keys::Keyring& keyring) {
    return keyring.path_of(output.owner).has_value();
}

[[nodiscard]] inline bool is_ours(const Input& input, const keys::Keyring& keyring) {
    return keyring.path_of(public_key_hash(input.public_key)).has_value();
}

/// Returns what a transaction means to the owner of these keys, whether it concerns them or not.
/// `spent` are the coins of its inputs, in order; none for a coinbase.
[[nodiscard]] WalletPayment meaning_of(const Transaction& transaction, const TransactionId& id,
                                       std::span<const Output> spent, const keys::Keyring& keyring);

/// Adds two amounts of the same ledger, whose sum always fits in 64 bits.
void add(Amount& sum, Amount amount);

/// Converts a time to the seconds that the books store.
[[nodiscard]] std::uint32_t wallet_seconds(Time now);

using PendingPayments = std::map<TransactionId, PendingPayment>;

/// Returns these payments and all that depend on them. Linear in the number of all inputs.
[[nodiscard]] std::set<TransactionId> with_descendants(const PendingPayments& pending,
                                                       std::vector<TransactionId> first);

/// Returns the transactions whose coins this payment spends, except pending ones, sorted.
[[nodiscard]] std::vector<TransactionId> parents_beyond(const PendingPayments& pending,
                                                        const PendingPayment& payment);

/// Returns all pending payments, each after its parents. Linear in the number of all inputs.
[[nodiscard]] std::vector<TransactionId> parents_first(const PendingPayments& pending);

/// Returns the payments that cannot be confirmed on the present chain, because they or one of their
/// ancestors have a rival. Linear in the number of all inputs.
[[nodiscard]] std::set<TransactionId> dead_among(const PendingPayments& pending);

}  // namespace bezant::node
