// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "core/crypto/hash.hpp"
#include "core/ledger/codec.hpp"
#include "core/ledger/identifiers.hpp"

namespace bezant {

/// Proves that a transaction is in a block (docs/spec/formats.md, "Merkle proof"). The root does
/// not commit to `position` and `count`: they only say on which side each sibling is.
struct MerkleProof {
    std::uint32_t position = 0;  ///< of the transaction in its block
    std::uint32_t count = 1;     ///< of the block's transactions
    /// The siblings of the nodes from the transaction up to the root, where they have one.
    std::vector<Hash256> siblings{};

    friend bool operator==(const MerkleProof&, const MerkleProof&) = default;
};

/// All nodes of a merkle tree, for proofs. Making it is linear in the leaves, a proof logarithmic.
class MerkleTree {
public:
    /// There must be at least one leaf.
    explicit MerkleTree(std::span<const FullTransactionId> leaves);

    [[nodiscard]] MerkleProof proof(std::uint32_t position) const;

private:
    std::vector<std::vector<Hash256>> levels_;  ///< from the leaves up
};

/// One step from a node to its parent.
struct MerkleStep {
    Hash256 sibling;
    bool is_sibling_left = false;
    Hash256 parent;
};

/// Returns the steps from a leaf to the root; nothing if the proof's numbers do not fit together.
[[nodiscard]] std::optional<std::vector<MerkleStep>> merkle_path(const FullTransactionId& leaf,
                                                                 const MerkleProof& proof);

/// Returns whether the proof leads from this leaf to this root.
[[nodiscard]] bool proves(const MerkleProof& proof, const FullTransactionId& leaf,
                          const MerkleRoot& root);

void encode(Encoder& out, const MerkleProof& proof);
[[nodiscard]] MerkleProof decode_merkle_proof(Decoder& in);

/// Returns the siblings of the nodes between the first leaf of a merkle tree and its root, lowest
/// first. `others` are the leaves after the first. A mining program that changes the coinbase
/// recomputes the root from these few hashes. The cost is linear in the number of leaves.
[[nodiscard]] std::vector<Hash256> first_leaf_branch(std::span<const FullTransactionId> others);

/// Returns the root of a tree with this first leaf and branch. It equals merkle_root of all leaves.
[[nodiscard]] MerkleRoot fold_branch(const FullTransactionId& first,
                                     std::span<const Hash256> branch);

}  // namespace bezant
