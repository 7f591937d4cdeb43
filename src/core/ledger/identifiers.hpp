// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/bytes.hpp"

namespace bezant {

/// Identifies a transaction by everything except its signatures, so that nobody can change the id
/// of a payment that someone else signed.
struct TransactionIdTag;
using TransactionId = FixedBytes<TransactionIdTag, 32>;

/// Identifies a transaction by all its bytes, including signatures. Merkle trees are built from
/// these ids.
struct FullTransactionIdTag;
using FullTransactionId = FixedBytes<FullTransactionIdTag, 32>;

/// The double SHA-256 of a block's 80-byte header. Read as a little-endian number, it must not be
/// above the block's target.
struct BlockHashTag;
using BlockHash = FixedBytes<BlockHashTag, 32>;

/// The root of the merkle tree over a block's full transaction ids.
struct MerkleRootTag;
using MerkleRoot = FixedBytes<MerkleRootTag, 32>;

/// The owner of a coin: a hash of the public key that can spend it.
struct PublicKeyHashTag;
using PublicKeyHash = FixedBytes<PublicKeyHashTag, 32>;

}  // namespace bezant
