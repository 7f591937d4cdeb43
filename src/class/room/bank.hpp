// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "class/messages.hpp"

namespace bezant::web {

// The bank of the first task: one list of balances, which the teacher's program keeps and the
// teacher can change at will. It has nothing to do with the ledger.

/// Moves money for a customer, or says why the bank does not.
[[nodiscard]] Result<void> pay_at_bank(ClassState& state, const BankPayment& payment);
/// Takes the newest payment back, as far as its payee still has the money.
[[nodiscard]] Result<void> undo_at_bank(ClassState& state);
[[nodiscard]] page::Bank statement_of(const ClassState& state, Seat customer);

}  // namespace bezant::web
