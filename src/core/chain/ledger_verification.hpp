// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>

#include "core/base/bytes.hpp"
#include "core/chain/chain_verification.hpp"
#include "core/ledger/ledger_file.hpp"

namespace bezant {

/// Checks a whole ledger file: its format, each block by all rules on the one before, that there is
/// no more money than the schedule allows, and the checksum. Calls `progress` after each block.
/// It keeps one block in memory, and what ChainVerification keeps.
[[nodiscard]] Result<LedgerAccount, LedgerViolation> verify_ledger(
    ByteSource file, SignatureVerifier& signatures,
    const std::function<void(Height, std::uint32_t block_count)>& progress = {});

/// The same for a file in memory.
[[nodiscard]] inline Result<LedgerAccount, LedgerViolation> verify_ledger(
    ByteView file, SignatureVerifier& signatures,
    const std::function<void(Height, std::uint32_t block_count)>& progress = {}) {
    return verify_ledger(memory_source(file), signatures, progress);
}

}  // namespace bezant
