// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/ledger/identifiers.hpp"
#include "core/ledger/target.hpp"
#include "core/ledger/transaction.hpp"

namespace bezant {

inline constexpr std::size_t header_bytes = 80;

/// A block header as in Bitcoin, so that programs made for mining Bitcoin can mine this ledger. Its
/// hash is the proof of work.
struct BlockHeader {
    std::uint32_t version = 1;
    BlockHash previous;  ///< the hash pointer: the hash of the parent's header
    MerkleRoot merkle_root;
    std::uint32_t time = 0;  ///< seconds since 1970
    CompactTarget target;
    std::uint32_t nonce = 0;  ///< changed by the miner until the hash meets the target

    friend bool operator==(const BlockHeader&, const BlockHeader&) = default;
};

/// A header and its transactions. The first is the coinbase, and the others are the payments. The
/// miner's public key is in the coinbase's input: `transactions[0].inputs[0].public_key`.
struct Block {
    BlockHeader header;
    std::vector<Transaction> transactions;

    friend bool operator==(const Block&, const Block&) = default;
};

/// Returns the double SHA-256 of the header.
[[nodiscard]] BlockHash block_hash(const BlockHeader& header);

/// Returns the root of the merkle tree over these ids, or zeros if there are none. A parent is the
/// double SHA-256 of its two children. A node without a sibling moves up unchanged; it is never
/// duplicated, because then two lists could share a root (CVE-2012-2459). The cost is linear in the
/// number of ids.
[[nodiscard]] MerkleRoot merkle_root(std::span<const FullTransactionId> ids);

/// Returns the merkle root over all transactions.
[[nodiscard]] MerkleRoot merkle_root(const Block& block);
/// Returns the merkle root over all transactions but the coinbase. The coinbase's signature covers
/// it.
[[nodiscard]] MerkleRoot payments_merkle_root(const Block& block);

}  // namespace bezant
