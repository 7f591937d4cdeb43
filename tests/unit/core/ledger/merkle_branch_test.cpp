// SPDX-License-Identifier: Apache-2.0
#include "core/ledger/merkle_branch.hpp"

#include <gtest/gtest.h>

#include "core/ledger/block.hpp"

namespace bezant {
namespace {

FullTransactionId leaf(Byte number) {
    FullTransactionId id;
    id.bytes.fill(number);
    return id;
}

TEST(MerkleBranch, LeadsToTheRootForAnyNumberOfLeaves) {
    std::vector<FullTransactionId> leaves{leaf(1)};
    for (std::size_t count = 1; count <= 40; ++count) {
        const auto branch = first_leaf_branch(std::span{leaves}.subspan(1));
        EXPECT_EQ(branch.size(), std::bit_width(count - 1)) << count;
        EXPECT_EQ(fold_branch(leaves.front(), branch), merkle_root(leaves)) << count;
        leaves.push_back(leaf(static_cast<Byte>(count + 1)));
    }
}

TEST(MerkleBranch, DoesNotDependOnTheFirstLeaf) {
    std::vector<FullTransactionId> leaves{leaf(1), leaf(2), leaf(3), leaf(4), leaf(5)};
    const auto branch = first_leaf_branch(std::span{leaves}.subspan(1));
    leaves.front() = leaf(99);
    EXPECT_EQ(fold_branch(leaf(99), branch), merkle_root(leaves));
    leaves.back() = leaf(98);
    EXPECT_NE(fold_branch(leaf(99), branch), merkle_root(leaves));
}

void expect_no_change_holds(const MerkleProof& proof, const FullTransactionId& id,
                            const MerkleRoot& root) {
    EXPECT_FALSE(proves(proof, leaf(0), root));
    const auto holds_after = [&](auto change) {
        MerkleProof changed = proof;
        change(changed);
        return proves(changed, id, root);
    };
    for (std::size_t i = 0; i < proof.siblings.size(); ++i)
        EXPECT_FALSE(holds_after([&](MerkleProof& of) { of.siblings[i].bytes[31] ^= 1U; }));
    for (std::uint32_t other = 0; other <= proof.count; ++other)
        EXPECT_EQ(holds_after([&](MerkleProof& of) { of.position = other; }),
                  other == proof.position);
    EXPECT_FALSE(holds_after([](MerkleProof& of) { of.siblings.emplace_back(); }));
    EXPECT_FALSE(holds_after([](MerkleProof& of) { of.count = 0; }));
    EXPECT_FALSE(holds_after([](MerkleProof& of) { of.count = UINT32_MAX; }));
    EXPECT_EQ(holds_after([](MerkleProof& of) { of.siblings.clear(); }), proof.count == 1);
}

TEST(MerkleProof, HoldsForEachLeafOfEachSmallTreeAndForNoChange) {
    std::vector<FullTransactionId> leaves;
    for (Byte count = 1; count <= 34; ++count) {
        leaves.push_back(leaf(count));
        const MerkleTree tree{leaves};
        const MerkleRoot root = merkle_root(leaves);
        for (std::uint32_t position = 0; position < count; ++position) {
            SCOPED_TRACE(std::to_string(position) + " of " + std::to_string(count));
            const MerkleProof proof = tree.proof(position);
            EXPECT_TRUE(proves(proof, leaves[position], root));
            EXPECT_EQ(merkle_path(leaves[position], proof).value().size(), proof.siblings.size());
            EXPECT_EQ(whole(encoded(proof), decode_merkle_proof).value(), proof);
            expect_no_change_holds(proof, leaves[position], root);
        }
    }
}

}  // namespace
}  // namespace bezant
