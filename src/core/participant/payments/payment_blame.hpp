// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "core/chain/archive.hpp"
#include "core/mempool/refusal.hpp"

namespace bezant {

// Interprets the refusal of a payment.

/// Whether the payment itself is fine: it is already known, or its parents are missing.
[[nodiscard]] bool is_harmless(const Refusal& refusal);

/// Whether no honest participant can have accepted the payment, whatever its chain: the violation
/// is in the payment or in the coins that it names. Violations that depend on the chain (coins
/// unknown, spent or immature; payment locked) or on our pool are not the sender's.
[[nodiscard]] bool is_sender_to_blame(const Refusal& refusal);

/// Whether the signatures were checked before this refusal.
[[nodiscard]] bool was_verified(const Refusal& refusal);

/// Returns the number of signatures in the payment.
[[nodiscard]] std::uint32_t signatures_of(const Archive& archive, TransactionIndex payment);

/// Returns a payment of the chain that ends at `tip` that spends one of the same coins, if any.
[[nodiscard]] std::optional<TransactionIndex> confirmed_rival(const Archive& archive,
                                                              TransactionIndex payment,
                                                              BlockIndex tip);

}  // namespace bezant
