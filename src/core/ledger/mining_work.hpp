// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/crypto/mining_kernel.hpp"
#include "core/ledger/block.hpp"

namespace bezant {

/// Returns the search for a nonce of this header, whose target must be well-formed.
[[nodiscard]] MiningWork mining_work_of(const BlockHeader& header);

}  // namespace bezant
