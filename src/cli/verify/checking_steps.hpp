// SPDX-License-Identifier: Apache-2.0
#pragma once

// What the checks of a ledger file and of a store share.

#include <functional>
#include "cli/verify/checked_ledger.hpp"
#include "core/chain/ledger_verification.hpp"

namespace bezant::cli {

using LedgerCheck = std::function<Result<LedgerAccount, LedgerViolation>(SignatureVerifier&)>;

/// Runs the check, and notes how many seconds it took.
[[nodiscard]] Result<CheckedLedger, LedgerViolation> timed_check(const LedgerCheck& check);

void show_checked_block(Height height, std::uint32_t block_count);
ExitCode print_violation(const std::string& path, const LedgerViolation& violation, ExitCode code);
void keep_voters(CheckedLedger& checked, const std::optional<Certificate>& certificate);

[[nodiscard]] Result<CheckedLedger, ExitCode> check_ledger_folder(const std::filesystem::path& path,
                                                                  KeptBlocks kept);

}  // namespace bezant::cli
