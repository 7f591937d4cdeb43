// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>

#include "core/chain/chain_verification.hpp"
#include "node/store/stored_ledger.hpp"

namespace bezant::store {

/// Checks a store completely: every block from genesis to the tip against all rules, the store's
/// record and undo data of each block, that its coins are exactly those that the chain leaves, and
/// its index if there is one. Calls `progress` with the height after each block. Memory grows with
/// the number of coins, and of addresses if there is an index. `accepted` is for ChainVerification.
[[nodiscard]] Result<LedgerAccount, LedgerViolation> verify_store(
    const StoredLedger& ledger, SignatureVerifier& signatures,
    const std::function<void(Height, std::uint32_t block_count)>& progress = {},
    const std::vector<Certificate>& accepted = {});

}  // namespace bezant::store
