// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a node keeps when it stops. Both drivers, the real one and the simulated one, follow this:
//
//                                          after an orderly stop    after a crash
//   blocks                                 all                      those that were synced
//   a signer's files (Effects::keep)       all                      all
//   its wallet's pending payments, parents all                      all
//   the rest of the mempool                all                      as at the last saving
//   the address book                       all                      the same; all of a small one

#include "core/participant/participant.hpp"

namespace bezant {

/// A running node saves its mempool and its address book so often, counted from its start.
inline constexpr Duration saving_interval = seconds(900);

/// Whether a node also saves this book whenever it grows, so that a crash loses no member.
[[nodiscard]] inline bool is_saved_as_it_grows(const AddressBook& book) {
    return book.size() <= addresses_per_message_max;
}

/// Returns each of these payments once, and after those of them whose coins it spends. A node that
/// starts submits its kept payments in this order.
[[nodiscard]] std::vector<TransactionIndex> parents_first(
    std::span<const TransactionIndex> payments, const Archive& archive);

/// Whether a node submits a kept payment. It submits none that it would refuse, because its mempool
/// would hold that as an orphan.
[[nodiscard]] inline bool is_restorable(const Participant& participant, TransactionIndex payment) {
    return participant.mempool().consider(payment, participant.chain().tip()).has_value();
}

}  // namespace bezant
