// SPDX-License-Identifier: Apache-2.0
// Changes that others than the miner can make to a valid block.
#include <gtest/gtest.h>

#include "core/base/random.hpp"
#include "core/rules/reading.hpp"
#include "core/rules/transaction_rules.hpp"
#include "tests/support/scene.hpp"

namespace bezant::test {
namespace {

/// The scene with the block that these bytes encode; nothing if they encode none.
std::optional<Scene> with_bytes(const Scene& original, ByteView bytes) {
    auto block = read_block(bytes);
    if (!block) return std::nullopt;
    Scene altered = original;
    altered.block = std::move(*block);
    return altered;
}

/// Time and nonce are free. The target is so easy that every second choice has enough work.
bool is_in_time_or_nonce(std::size_t byte) {
    return (byte >= 68 && byte < 72) || (byte >= 76 && byte < header_bytes);
}

TEST(AlteredBlock, IsRefusedWhicheverByteChanges) {
    const Scene scene;
    Bytes bytes = encoded(scene.block);
    Random random{3};
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        if (is_in_time_or_nonce(i)) continue;
        const Byte before = bytes[i];
        bytes[i] ^= static_cast<Byte>(1 + random.below(255));
        const auto altered = with_bytes(scene, bytes);
        bytes[i] = before;
        EXPECT_FALSE(altered && altered->check()) << "byte " << i;
    }
}

bool differs_in_extranonce_only(const Block& altered, const Block& original) {
    Block rolled = altered;
    rolled.header = original.header;
    if (rolled.transactions.empty() || rolled.transactions[0].inputs.empty()) return false;
    rolled.transactions[0].inputs[0].previous.transaction =
        original.transactions[0].inputs[0].previous.transaction;
    return rolled == original;
}

// The attacker mines, so the merkle root and the work are valid again.
TEST(AlteredBlock, IsRefusedAlthoughItWasMinedAgain) {
    const Scene scene;
    Bytes bytes = encoded(scene.block);
    Random random{4};
    std::size_t rolled = 0;
    for (std::size_t i = header_bytes; i < bytes.size(); ++i) {
        const Byte before = bytes[i];
        bytes[i] ^= static_cast<Byte>(1 + random.below(255));
        auto altered = with_bytes(scene, bytes);
        bytes[i] = before;
        if (!altered) continue;
        altered->commit_and_mine();
        const bool extranonce = differs_in_extranonce_only(altered->block, scene.block);
        EXPECT_EQ(altered->check().has_value(), extranonce) << "byte " << i;
        if (extranonce) ++rolled;
    }
    EXPECT_EQ(rolled, TransactionId::size_bytes);
}

TEST(AlteredBlock, CannotNameAnotherMiner) {
    Scene scene;
    scene.coinbase().inputs.front().public_key = scene.carol.public_key;
    scene.commit_and_mine();
    EXPECT_EQ(scene.check().error().reason, Reason::coinbase_bad_signature);

    // An attacker can only sign the block with another key, which the block then names.
    seal(scene.block, scene.carol, scene.parameters);
    EXPECT_TRUE(scene.check());
}

TEST(AlteredBlock, CannotPayAnotherMiner) {
    Scene scene;
    scene.coinbase().outputs.front().owner = scene.carol.owner;
    scene.commit_and_mine();
    EXPECT_EQ(scene.check().error().reason, Reason::coinbase_bad_signature);
}

TEST(AlteredBlock, CannotMoveItsCoinbaseToOtherPaymentsOrAnotherParent) {
    Scene fewer;
    fewer.block.transactions.pop_back();
    fewer.commit_and_mine();
    EXPECT_EQ(fewer.check().error().reason, Reason::coinbase_bad_signature);

    Scene moved;
    moved.block.header.previous.bytes[5] ^= 1;
    moved.mine_again();
    EXPECT_EQ(moved.check().error().reason, Reason::coinbase_bad_signature);
}

// Mining programs change the extranonce when they have tried all nonces. They have no key.
TEST(AlteredBlock, MayHaveAnotherExtranonceTimeAndNonce) {
    Scene scene;
    scene.coinbase().inputs.front().previous.transaction.bytes[31] = 0xff;
    ++scene.block.header.time;
    scene.commit_and_mine();
    const auto effect = scene.check();
    EXPECT_TRUE(effect) << to_text(effect.error());
}

TEST(AlteredBlock, MeansNothingOnAnotherNetwork) {
    Scene scene;
    scene.parameters.genesis_hash = Scene::network("classroom").genesis_hash;
    EXPECT_EQ(scene.check().error().reason, Reason::coinbase_bad_signature);
    scene.seal_again();
    const Rejection rejection = scene.check().error();
    EXPECT_EQ(rejection.reason, Reason::bad_signature);
    EXPECT_EQ(rejection.transaction, 1U);
}

// If two lists of transactions had one root, a valid block could be made to look invalid
// (CVE-2012-2459).
TEST(AlteredBlock, HasAnotherRootIfItsLastTransactionIsRepeated) {
    Scene scene;
    scene.block.transactions.pop_back();
    scene.seal_again();
    scene.block.transactions.push_back(scene.block.transactions.back());
    EXPECT_EQ(scene.check().error().reason, Reason::merkle_root_mismatch);
}

}  // namespace
}  // namespace bezant::test
