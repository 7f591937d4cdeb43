// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/uint256.hpp"
#include "core/chain/archive.hpp"
#include "core/chain/recent_headers.hpp"
#include "core/ledger/block.hpp"
#include "core/rules/header_rules.hpp"

namespace bezant {

/// Checks the work of a chain of headers before any of them is kept. Headers are never forgotten,
/// so strangers must not make us keep cheap ones. A chain that is too long for one message is
/// therefore downloaded twice (the idea of Bitcoin Core's headers pre-synchronisation, PR 25717):
///
/// - The first time, its work is added up, and every header is checked by all rules except the
/// clock's. Only the hash of the last header of each full message is stored: 32 bytes for 2,000
/// headers.
/// - Once it has shown enough work, it is requested again from the start. A message is kept if it
/// ends with the stored hash. So every header that is kept is on a chain with that work.
class HeaderPresync {
public:
    /// Starts with a chain that branches off after this block, whose header is valid.
    HeaderPresync(BlockIndex start, const Archive& archive);

    /// The block after which the chain branches off.
    [[nodiscard]] BlockIndex start() const { return start_; }
    /// The block that the next headers of the first download must follow.
    [[nodiscard]] const BlockHash& end() const { return end_; }
    /// The work of the chain up to there.
    [[nodiscard]] const Uint256& work() const { return work_; }
    /// Number of headers checked so far.
    [[nodiscard]] std::uint64_t seen() const { return seen_; }
    /// Whether no more hashes can be stored.
    [[nodiscard]] bool is_full() const { return marks_.size() >= marks_max; }

    /// Checks headers of the first download: each the child of the one before, and the first that
    /// of end(). Returns the first rule that one of them breaks; the object is then useless. Costs
    /// two hashes for each header.
    [[nodiscard]] Result<void, Rejection> check(std::span<const BlockHeader> headers,
                                                const Parameters& parameters);

    /// Begins the second download, after the chain has shown enough work.
    void begin_second_download() { again_ = true; }
    [[nodiscard]] bool is_second_download() const { return again_; }
    /// Whether these headers, a chain, are the next ones of the first download.
    [[nodiscard]] bool confirms(std::span<const BlockHeader> headers);

    [[nodiscard]] std::size_t memory_bytes() const {
        return sizeof(*this) + marks_.capacity() * sizeof(BlockHash);
    }

    /// Number of stored hashes: 512 KiB for a chain of 32 million headers.
    static constexpr std::size_t marks_max = 16'384;

private:
    [[nodiscard]] Result<void, Rejection> append(const BlockHeader& header,
                                                 const Parameters& parameters);

    BlockIndex start_;
    BlockHash end_;
    RecentHeaders recent_;
    Uint256 work_;
    std::uint64_t seen_ = 0;
    std::vector<BlockHash> marks_;  ///< hashes of the last headers of full messages
    bool again_ = false;
    std::size_t confirmed_ = 0;  ///< how many of `marks_` the second download has reached
    BlockHash confirmed_end_;
};

}  // namespace bezant
