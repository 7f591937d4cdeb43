// SPDX-License-Identifier: Apache-2.0
// Each rule is named, with its location, when a block breaks it.
#include <gtest/gtest.h>

#include <set>

#include "core/rules/reading.hpp"
#include "tests/support/breaches.hpp"

namespace bezant::test::breaches {
namespace {

TEST(EveryReason, TheUnchangedBlockIsValid) {
    const auto effect = Scene{}.check();
    ASSERT_TRUE(effect) << to_text(effect.error());
}

TEST(EveryReason, IsNamedWithItsLocation) {
    for (const Breach& breach : all_breaches()) {
        SCOPED_TRACE(to_text(breach.reason));
        Scene scene;
        breach.commit_it(scene);
        cover_up(scene, breach.reason);
        const auto effect = scene.check();
        ASSERT_FALSE(effect);
        const Rejection& rejection = effect.error();
        EXPECT_EQ(rejection.reason, breach.reason) << to_text(rejection);
        EXPECT_EQ(rejection.transaction, breach.transaction) << to_text(rejection);
        EXPECT_EQ(rejection.input, breach.input) << to_text(rejection);
        EXPECT_EQ(rejection.got, breach.got.empty() ? rejection.got : breach.got);
        EXPECT_EQ(rejection.expected,
                  breach.expected.empty() ? rejection.expected : breach.expected);
        EXPECT_FALSE(rejection.got.empty() || rejection.expected.empty());
    }
}

TEST(EveryReason, HasACase) {
    std::set<Reason> reached;
    for (const Breach& breach : all_breaches()) reached.insert(breach.reason);
    // These arise when bytes are decoded, and are tested below.
    reached.insert({Reason::malformed_block, Reason::malformed_transaction});
    // This needs a clock, and is tested with the header rules.
    reached.insert(Reason::time_too_late);
    // These need the tree of blocks, and are tested with the archive.
    reached.insert({Reason::unknown_parent, Reason::invalid_parent});
    for (std::size_t i = 0; i < reason_count; ++i) {
        EXPECT_TRUE(reached.contains(static_cast<Reason>(i))) << to_text(static_cast<Reason>(i));
    }
}

TEST(EveryReason, BlockIsMalformedIfBytesAreMissingOrLeftOver) {
    const Scene scene;
    Bytes bytes = encoded(scene.block);
    EXPECT_EQ(read_block(bytes).value(), scene.block);
    bytes.push_back(0);
    EXPECT_EQ(read_block(bytes).error().reason, Reason::malformed_block);
    bytes.resize(bytes.size() - 2);
    const Rejection rejection = read_block(bytes).error();
    EXPECT_EQ(rejection.reason, Reason::malformed_block);
    EXPECT_FALSE(rejection.got.empty());
    EXPECT_EQ(rejection.expected, "a block's bytes");
}

TEST(EveryReason, TransactionIsMalformedIfBytesAreMissingOrLeftOver) {
    Scene scene;
    Bytes bytes = encoded(scene.payment(1));
    EXPECT_EQ(read_transaction(bytes).value(), scene.payment(1));
    bytes.push_back(0);
    EXPECT_EQ(read_transaction(bytes).error().reason, Reason::malformed_transaction);
    bytes.resize(bytes.size() - 2);
    const Rejection rejection = read_transaction(bytes).error();
    EXPECT_EQ(rejection.reason, Reason::malformed_transaction);
    EXPECT_FALSE(rejection.got.empty());
    EXPECT_EQ(rejection.expected, "a transaction's bytes");
}

/// Changes that break one rule after the other, from the last reason to the first. None repairs an
/// earlier one, except that the payment is signed again when its amounts change.
const std::vector<std::pair<Reason, Deed>> breaches_backwards{
    {Reason::coinbase_overclaims,
     [](Scene& s) { s.coinbase().outputs.front().amount = bezants(11); }},
    {Reason::outputs_exceed_inputs,
     [](Scene& s) {
         s.payment(3).outputs.front().amount = bezants(31);
         sign(s.payment(3), std::array{s.mature_coinbase, s.bobs_coin}, s.parameters.genesis_hash);
     }},
    {Reason::bad_signature, [](Scene& s) { s.payment(3).inputs[1].signature.bytes[0] ^= 1; }},
    {Reason::wrong_owner, [](Scene& s) { s.payment(3).inputs[1].public_key = s.carol.public_key; }},
    {Reason::immature_coinbase,
     [](Scene& s) { s.payment(3).inputs[1].previous = s.immature_coinbase.outpoint; }},
    {Reason::coin_already_spent,
     [](Scene& s) { s.payment(3).inputs[0].previous = s.spent_coin.outpoint; }},
    {Reason::unknown_coin, [](Scene& s) { ++s.payment(3).inputs[1].previous.index; }},
    {Reason::locked, [](Scene& s) { s.payment(3).lock_height = Height{1000}; }},
    {Reason::unexpected_coinbase,
     [](Scene& s) { s.payment(3).inputs[1].previous.index = coinbase_output_index; }},
    {Reason::duplicate_input,
     [](Scene& s) { s.payment(3).inputs.push_back(s.payment(3).inputs[1]); }},
    {Reason::amount_overflow,
     [](Scene& s) { s.payment(3).outputs[0].amount = Amount{UINT64_MAX}; }},
    {Reason::zero_output, [](Scene& s) { s.payment(3).outputs[1].amount = Amount{}; }},
    {Reason::no_outputs, [](Scene& s) { s.payment(3).outputs.clear(); }},
    {Reason::no_inputs, [](Scene& s) { s.payment(3).inputs.clear(); }},
    {Reason::unknown_transaction_version, [](Scene& s) { s.payment(3).version = 0; }},
    {Reason::oversized_transaction, [](Scene& s) { s.parameters.transaction_bytes_max = 1; }},
    {Reason::coinbase_bad_signature,
     [](Scene& s) { s.coinbase().inputs.front().public_key = s.carol.public_key; }},
    {Reason::coinbase_wrong_height, [](Scene& s) { s.coinbase().lock_height = Height{20}; }},
    {Reason::extra_coinbase, [](Scene& s) { s.block.transactions.push_back(s.coinbase()); }},
    {Reason::missing_coinbase, [](Scene& s) { s.coinbase().inputs.clear(); }},
    {Reason::merkle_root_mismatch, [](Scene& s) { s.block.header.merkle_root = {}; }},
    {Reason::time_too_early, [](Scene& s) { s.block.header.time = 0; }},
    {Reason::wrong_target, aim_at(0x200fffff)},
    {Reason::insufficient_work, fail_to_mine},
    {Reason::malformed_target, aim_at(0)},
    {Reason::unknown_block_version, [](Scene& s) { s.block.header.version = 0; }},
    {Reason::oversized_block, [](Scene& s) { s.parameters.block_bytes_max = 1; }},
};

TEST(EveryReason, TheFirstBrokenRuleIsNamed) {
    Scene scene;
    for (const auto& [reason, commit_it] : breaches_backwards) {
        SCOPED_TRACE(to_text(reason));
        commit_it(scene);
        cover_up(scene, reason);
        const auto effect = scene.check();
        ASSERT_FALSE(effect);
        ASSERT_EQ(effect.error().reason, reason) << to_text(effect.error());
    }
}

}  // namespace
}  // namespace bezant::test::breaches
