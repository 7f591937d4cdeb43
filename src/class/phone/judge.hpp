// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "class/phone/own_ledger.hpp"

namespace bezant::web {

/// Checks the block or the payments of an item `handed` by the phone's own rules and chain. It
/// takes a valid payment, and reports each refusal.
void judge_handed(OwnLedger& ledger, const json::value& item);

/// Adds the payments of a list in hexadecimal to the archive. Skips what is no payment.
[[nodiscard]] std::vector<TransactionIndex> payments_in(OwnLedger& ledger, const json::value& list);

}  // namespace bezant::web
