// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <vector>

#include "bench/support/verification.hpp"
#include "core/ledger/block.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant::bench {

/// A chain with typical payments: each spends one or two coins of any age, and has two outputs, of
/// which one is the change.
struct LongChain {
    Parameters parameters;
    std::vector<Block> blocks;  ///< from height 1
    std::size_t payments = 0;
    std::vector<SignedHash> signatures;  ///< of all payments and coinbases

    /// The height at which an invalid branch with more work leaves the chain.
    std::size_t fork = 0;
    Block false_block;  ///< the first block of that branch: a signature is wrong
    std::vector<BlockHeader> false_headers;
};

struct LongChainShape {
    std::size_t blocks = 0;
    std::size_t payments_each = 0;
};

[[nodiscard]] LongChain make_long_chain(const LongChainShape& shape);

}  // namespace bezant::bench
