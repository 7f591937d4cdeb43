// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>

#include "core/base/result.hpp"
#include "core/chain/chain_verification.hpp"
#include "node/store/stored_ledger.hpp"

namespace bezant::store {

/// Checks that a store's index has exactly the records that these blocks, from genesis on, lead to.
/// Without blocks it must be empty. This does not check the blocks against the consensus rules.
[[nodiscard]] Result<void, LedgerViolation> verify_index(const StoredLedger& ledger,
                                                         std::span<const BlockHash> chain);

}  // namespace bezant::store
