// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "core/base/uint256.hpp"
#include "core/crypto/hash.hpp"
#include "core/ledger/block.hpp"

namespace bezant::stratum {

/// The 32 bytes of a coinbase that its signature does not cover (docs/spec/formats.md, "Coinbase").
using Extranonce = std::array<Byte, 32>;

/// The protocol by which a block is given to a mining program. It is the first byte of the
/// extranonce, so that no two programs search the same headers. Blocks that the node mines itself
/// have an extranonce of zeros.
enum class WorkProtocol : Byte { stratum = 0, getwork = 1, block_template = 2 };

/// The extranonce of the n-th block that is given out by this protocol. (Stratum has its own
/// extranonces.)
[[nodiscard]] Extranonce numbered_extranonce(WorkProtocol by, std::uint64_t n);

/// The fields of a block that a mining program chooses.
struct Solution {
    Extranonce extranonce{};
    std::uint32_t time = 0;
    std::uint32_t nonce = 0;
};

/// A block for mining programs. They may change only extranonce, time and nonce.
class BlockWork {
public:
    /// `block` must be complete except for its nonce, and its coinbase signed. `time_min` is the
    /// lowest time that the rules allow for it.
    BlockWork(Block block, std::uint32_t time_min);

    [[nodiscard]] const Block& block() const { return block_; }
    [[nodiscard]] std::uint32_t time_min() const { return time_min_; }
    [[nodiscard]] const Uint256& target() const { return target_; }

    /// The bytes of the encoded coinbase before the extranonce.
    [[nodiscard]] ByteView before_extranonce() const;
    /// The bytes of the encoded coinbase after the extranonce.
    [[nodiscard]] ByteView after_extranonce() const;
    /// The merkle branch of the coinbase: the hashes that lead from its hash to the merkle root
    /// (core/ledger/merkle_branch.hpp).
    [[nodiscard]] const std::vector<Hash256>& branch() const { return branch_; }

    [[nodiscard]] Transaction coinbase_with(const Extranonce& extranonce) const;
    /// The header of the solved block. Costs a hash for each element of the branch, and one for the
    /// coinbase.
    [[nodiscard]] BlockHeader header_with(const Solution& solution) const;
    /// The solved block.
    [[nodiscard]] Block block_with(const Solution& solution) const;

private:
    Block block_;
    std::uint32_t time_min_;
    Uint256 target_;
    Bytes coinbase_;
    std::vector<Hash256> branch_;
};

}  // namespace bezant::stratum
