// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <vector>

#include "core/crypto/hash.hpp"
#include "core/ledger/identifiers.hpp"

namespace bezant {

/// Returns the siblings of the nodes between the first leaf of a merkle tree and its root, lowest
/// first. `others` are the leaves after the first. A mining program that changes the coinbase
/// recomputes the root from these few hashes. The cost is linear in the number of leaves.
[[nodiscard]] std::vector<Hash256> first_leaf_branch(std::span<const FullTransactionId> others);

/// Returns the root of a tree with this first leaf and branch. It equals merkle_root of all leaves.
[[nodiscard]] MerkleRoot fold_branch(const FullTransactionId& first,
                                     std::span<const Hash256> branch);

}  // namespace bezant
