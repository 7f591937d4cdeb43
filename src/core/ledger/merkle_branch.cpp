// SPDX-License-Identifier: Apache-2.0
#include "core/ledger/merkle_branch.hpp"

#include <algorithm>
#include <array>

#include "core/base/check.hpp"

namespace bezant {

namespace {

Hash256 parent_of(const Hash256& left, const Hash256& right) {
    std::array<Byte, 64> both{};
    std::ranges::copy(left.bytes, both.begin());
    std::ranges::copy(right.bytes, both.begin() + left.size());
    return double_sha256(both);
}

}  // namespace

// A last node without a sibling moves up unchanged.
MerkleTree::MerkleTree(std::span<const FullTransactionId> leaves) : levels_(1) {
    CHECK(!leaves.empty(), "a block has a coinbase");
    for (const FullTransactionId& id : leaves) levels_.front().push_back({id.bytes});
    while (levels_.back().size() > 1) {
        const std::vector<Hash256>& nodes = levels_.back();
        std::vector<Hash256> parents;
        for (std::size_t i = 0; i < nodes.size(); i += 2)
            parents.push_back(i + 1 < nodes.size() ? parent_of(nodes[i], nodes[i + 1]) : nodes[i]);
        levels_.push_back(std::move(parents));
    }
}

MerkleProof MerkleTree::proof(std::uint32_t position) const {
    MerkleProof proof{.position = position,
                      .count = static_cast<std::uint32_t>(levels_.front().size())};
    CHECK(position < proof.count, "the tree has this leaf");
    for (const std::vector<Hash256>& nodes : levels_) {
        if ((position ^ 1U) < nodes.size()) proof.siblings.push_back(nodes[position ^ 1U]);
        position /= 2;
    }
    return proof;
}

std::optional<std::vector<MerkleStep>> merkle_path(const FullTransactionId& leaf,
                                                   const MerkleProof& proof) {
    if (proof.position >= proof.count) return std::nullopt;
    std::vector<MerkleStep> steps;
    Hash256 node{leaf.bytes};
    for (std::uint32_t at = proof.position, last = proof.count - 1; last > 0; at /= 2, last /= 2) {
        if ((at ^ 1U) > last) continue;
        if (steps.size() == proof.siblings.size()) return std::nullopt;
        const Hash256& sibling = proof.siblings[steps.size()];
        const bool is_left = at % 2 == 1;
        node = is_left ? parent_of(sibling, node) : parent_of(node, sibling);
        steps.push_back({.sibling = sibling, .is_sibling_left = is_left, .parent = node});
    }
    if (steps.size() != proof.siblings.size()) return std::nullopt;
    return steps;
}

bool proves(const MerkleProof& proof, const FullTransactionId& leaf, const MerkleRoot& root) {
    const auto steps = merkle_path(leaf, proof);
    return steps && root.bytes == (steps->empty() ? leaf.bytes : steps->back().parent.bytes);
}

void encode(Encoder& out, const MerkleProof& proof) {
    out.u32(proof.position);
    out.u32(proof.count);
    out.size(proof.siblings.size());
    for (const Hash256& sibling : proof.siblings) out.raw(sibling.view());
}

MerkleProof decode_merkle_proof(Decoder& in) {
    MerkleProof proof{.position = in.u32("position"), .count = in.u32("transaction count")};
    proof.siblings.resize(in.size("sibling count", Hash256::size_bytes));
    for (Hash256& sibling : proof.siblings) sibling = in.fixed<Hash256>("sibling");
    return proof;
}

std::vector<Hash256> first_leaf_branch(std::span<const FullTransactionId> others) {
    std::vector<FullTransactionId> leaves(1);
    leaves.insert(leaves.end(), others.begin(), others.end());
    return MerkleTree{leaves}.proof(0).siblings;
}

MerkleRoot fold_branch(const FullTransactionId& first, std::span<const Hash256> branch) {
    Hash256 node{first.bytes};
    for (const Hash256& partner : branch) node = parent_of(node, partner);
    return {node.bytes};
}

}  // namespace bezant
