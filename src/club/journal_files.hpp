// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/club_report.hpp"
#include "club/treasury.hpp"

namespace bezant {

// A period of the journal as a file (docs/wallet-reference.md, "The journal"). Each begins with the
// balances at the period's start, and leaves out transfers that change no account. Only the
// treasurer's files have names; all others have the members' ids.

/// Returns a CSV file, with the byte order mark by which Excel knows UTF-8.
[[nodiscard]] std::string journal_csv(const Treasury& treasury, const Period& period);
/// Returns the same rows as objects.
[[nodiscard]] json::array journal_json(const Treasury& treasury, const Period& period);
/// Returns a journal for hledger.
[[nodiscard]] std::string journal_for_hledger(const Treasury& treasury, const Period& period);

}  // namespace bezant
