// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "cli/up/fleet/fleet.hpp"
#include "sim/workload/order.hpp"
#include "sim/workload/round_payments.hpp"

namespace bezant::fleet {

// Calls to the wallets of a fleet's nodes.

/// Unlocks all wallets for as long as the nodes run.
[[nodiscard]] Result<void> unlock_wallets(Fleet& fleet);

/// Returns what a participant can spend.
[[nodiscard]] Result<Amount> spendable_of(Fleet& fleet, sim::ParticipantId who);
/// Returns what a participant owns while no payments are waiting: spendable and immature coins.
[[nodiscard]] Result<Amount> balance_of(Fleet& fleet, sim::ParticipantId who);

/// Returns what a participant can spend, and what it cannot spend yet.
[[nodiscard]] Result<sim::OrderResult::Funds> funds_of(Fleet& fleet, sim::ParticipantId who);

/// Lets a node try a million nonces for one block that pays its wallet. Returns whether it found
/// one.
[[nodiscard]] Result<bool> try_to_mine(Fleet& fleet, sim::ParticipantId who);

/// Makes a payment and returns its id as text. A wallet pays by the byte, so the fee is the planned
/// one for a payment of one coin to one payee, with change.
[[nodiscard]] Result<std::string> send(Fleet& fleet, const sim::RoundPayment& payment);

/// The same for a listed payment, which may be refused. Fails only if the node does.
[[nodiscard]] Result<Result<std::string, sim::OrderRefusal>> try_to_send(Fleet& fleet,
                                                                         const sim::Action& action);

}  // namespace bezant::fleet
