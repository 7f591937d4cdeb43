// SPDX-License-Identifier: Apache-2.0
// Compares the check of an archive's blocks, whose payments may be known, with that of plain
// blocks.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "core/chain/archive.hpp"
#include "core/ledger/codec.hpp"
#include "core/rules/sound_payment.hpp"
#include "tests/seeds.hpp"
#include "tests/support/chain_builder.hpp"
#include "tests/unit/core/chain/broken_block.hpp"

namespace bezant {
namespace {

using test::ChainBuilder;

std::optional<Amount> fee_if_sound(const Transaction& payment, std::span<const Output> spent,
                                   const Parameters& parameters) {
    PaymentBatch batch{parameters, maximum_supply(parameters)};
    batch.add(0, payment, spent);
    DirectVerifier verifier;
    const auto sound = batch.verify(verifier);
    return sound.empty() ? std::nullopt : std::optional{sound.front().fee};
}

/// Checks payments one after the other, and counts them.
class PlainChecks final : public PaymentChecks {
public:
    explicit PlainChecks(const Parameters& parameters) : parameters_(parameters) {}

    void check_all(std::span<PaymentCheck> checks) override {
        for (PaymentCheck& each : checks)
            each.fee = fee_if_sound(*each.payment, each.spent, parameters_);
        count += checks.size();
    }

    std::size_t count = 0;

private:
    const Parameters& parameters_;
};

/// Findings about a block, with the fees of some payments.
BlockFindings findings_of(const Block& block, Archive& archive, Random& random) {
    BlockFindings found = identify(block);
    for (std::size_t i = 1; i < block.transactions.size(); ++i) {
        std::vector<Output> spent;
        for (const Input& input : block.transactions[i].inputs) {
            const auto coin = archive.find_coin(input.previous);
            const Output* output = coin ? archive.coins().output(*coin) : nullptr;
            if (output != nullptr) spent.push_back(*output);
        }
        if (spent.size() != block.transactions[i].inputs.size() || random.chance(1, 3)) continue;
        found.fees[i] = fee_if_sound(block.transactions[i], spent, archive.parameters());
    }
    return found;
}

std::string said_of(const Rejection* violation) {
    return violation == nullptr ? "" : to_text(*violation);
}

/// Sets limits that the builder's blocks and payments sometimes exceed, and a subsidy that changes.
void be_narrow(Parameters& parameters) {
    parameters.halving_interval = 2;
    parameters.block_bytes_max = 1'400;
    parameters.transaction_bytes_max = 500;
}

/// Compares the verdicts of an archive, which has a builder's valid blocks, with the rules.
class BesideTheRules {
public:
    BesideTheRules(ChainBuilder& builder, std::uint64_t seed)
        : builder_(builder),
          random_(seed),
          checks_(builder.parameters()),
          archive_(builder.parameters(), verifier_, {.checks = &checks_}) {
        for (std::size_t i = 1; i < builder.size(); ++i)
            CHECK(archive_.validate_block(*archive_.add_block(builder[i].block)) == nullptr,
                  "the builder's blocks are valid");
    }

    /// Changes a block on one of the builder's in this way, and compares the verdicts on it.
    void judge(std::size_t parent, std::size_t way) {
        const Block block = broken(parent, way);
        const BlockFindings found = findings_of(block, archive_, random_);
        const auto index = archive_.add_block(block, random_.chance(1, 2) ? &found : nullptr);
        ASSERT_TRUE(index);
        const std::size_t verified = archive_.signatures_verified();
        const Rejection* violation = archive_.validate_block(*index);
        const auto plain = check_block(block, builder_.context_of(parent), builder_[parent].coins,
                                       builder_.parameters(), verifier_);
        ASSERT_EQ(said_of(violation), said_of(plain ? nullptr : &plain.error()));
        if (!plain) {
            reasons.insert(plain.error().reason);
            return;
        }
        ++good;
        EXPECT_LE(archive_.signatures_verified(), verified + 1) << "only the miner's";
        EXPECT_EQ(archive_.sums(*index).fees, plain->fees);
        EXPECT_EQ(archive_.sums(*index).issued, plain->issued);
        EXPECT_EQ(archive_.sums(*index).destroyed, plain->destroyed);
    }

    std::set<Reason> reasons;
    std::size_t good = 0;

private:
    Block broken(std::size_t parent, std::size_t way) {
        std::size_t whole = builder_.grow(parent, 6);
        while (builder_[whole].block.transactions.size() < 2) whole = builder_.grow(parent, 6);
        Block block = builder_[whole].block;
        test::break_block({block, builder_, parent, random_}, way);
        return block;
    }

    ChainBuilder& builder_;
    Random random_;
    DirectVerifier verifier_;
    PlainChecks checks_;
    Archive archive_;
};

TEST(SoundBlocks, GetTheSameVerdictAndReasonAsByTheRules) {
    constexpr std::size_t tree = 20;
    std::set<Reason> reasons;
    std::size_t good = 0;
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(20); ++seed) {
        SCOPED_TRACE(seed);
        ChainBuilder builder{seed, be_narrow};
        builder.grow_tree(tree);
        BesideTheRules archive{builder, seed};
        for (std::size_t way = 0; way < test::ways_to_break_a_block() + 3; ++way) {
            SCOPED_TRACE(way);
            const std::size_t parent = tree / 2 + builder.random().below(tree / 2);
            ASSERT_NO_FATAL_FAILURE(archive.judge(parent, way));
        }
        reasons.merge(archive.reasons);
        good += archive.good;
    }
    EXPECT_GT(good, 0U);
    if (test::seeds_to_try(20) < 20) return;
    for (const auto& breach : test::payment_breaches)
        EXPECT_TRUE(reasons.contains(breach.reason)) << to_text(breach.reason);
    for (const auto& breach : test::block_breaches())
        EXPECT_TRUE(reasons.contains(breach.reason)) << to_text(breach.reason);
    EXPECT_TRUE(reasons.contains(Reason::oversized_block));
}

/// A block of this many payments, each of which spends the coin of the one before.
Block block_of(const ChainBuilder& builder, std::size_t payments) {
    const Parameters& parameters = builder.parameters();
    const test::Person& alice = builder.person(0);
    test::Spend coin = test::coin_of(parameters.genesis.transactions.front(), 0, alice);
    std::vector<Transaction> chain;
    while (chain.size() < payments) {
        chain.push_back(test::make_payment(std::array{coin}, {coin.coin}, parameters));
        coin = test::coin_of(chain.back(), 0, alice);
    }
    return test::make_block({parameters.genesis_hash, Height{1}, parameters.genesis.header.time + 1,
                             parameters.target_limit},
                            alice, std::move(chain), Amount{}, parameters);
}

/// The encoded number of transactions may take one byte or more.
TEST(SoundBlocks, MayHaveTheMaximumSizeAndNotAByteMore) {
    const ChainBuilder builder{6};
    for (const std::size_t payments : {1U, 251U, 252U}) {
        const Block block = block_of(builder, payments);
        const auto size = static_cast<std::uint32_t>(encoded_size(block));
        for (const std::uint32_t bytes_max : {size, size - 1}) {
            Parameters parameters = builder.parameters();
            parameters.block_bytes_max = bytes_max;
            PlainChecks checks{parameters};
            DirectVerifier verifier;
            Archive archive{parameters, verifier, {.checks = &checks}};
            const Rejection* violation = archive.validate_block(*archive.add_block(block));
            EXPECT_EQ(checks.count, payments);
            if (bytes_max == size) {
                EXPECT_EQ(said_of(violation), "");
                EXPECT_EQ(archive.signatures_verified(), 1U) << "the miner's";
            } else {
                ASSERT_NE(violation, nullptr);
                EXPECT_EQ(violation->reason, Reason::oversized_block);
            }
        }
    }
}

TEST(SoundBlocks, MayNotHaveALockedPayment) {
    ChainBuilder builder{5};
    const Parameters& parameters = builder.parameters();
    const test::Person alice{"alice"};
    const std::array spends{test::coin_of(parameters.genesis.transactions.front(), 0, alice)};
    const Transaction locked =
        test::make_payment(spends, {{bezants(1), alice.owner}}, parameters, Height{2});
    const Block block =
        test::make_block({parameters.genesis_hash, Height{1}, parameters.genesis.header.time + 1,
                          parameters.target_limit},
                         alice, {locked}, Amount{}, parameters);
    PlainChecks checks{parameters};
    DirectVerifier verifier;
    Archive archive{parameters, verifier, {.checks = &checks}};
    const Rejection* violation = archive.validate_block(*archive.add_block(block));
    EXPECT_EQ(checks.count, 1U);
    ASSERT_NE(violation, nullptr);
    EXPECT_EQ(violation->reason, Reason::locked);
}

TEST(SoundBlocks, HaveTheirPaymentsCheckedTogether) {
    ChainBuilder builder{3};
    const std::size_t block = builder.grow(0, 6);
    PlainChecks checks{builder.parameters()};
    DirectVerifier verifier;
    Archive archive{builder.parameters(), verifier, {.checks = &checks}};
    const BlockIndex index = *archive.add_block(builder[block].block);
    EXPECT_EQ(archive.validate_block(index), nullptr);
    const std::size_t payments = builder[block].block.transactions.size() - 1;
    EXPECT_GT(payments, 0U);
    EXPECT_EQ(checks.count, payments);
    EXPECT_EQ(archive.signatures_verified(), 1U) << "the miner's";
}

TEST(SoundBlocks, DoNotHavePaymentsCheckedTwice) {
    ChainBuilder builder{4};
    const std::size_t number = builder.grow(0, 6);
    const Block& block = builder[number].block;
    PlainChecks checks{builder.parameters()};
    DirectVerifier verifier;
    Archive archive{builder.parameters(), verifier, {.checks = &checks}};
    BlockFindings found = identify(block);
    std::uint64_t fees = 0;
    for (std::size_t i = 1; i < block.transactions.size(); ++i)
        fees += (found.fees[i] = bezants(1'000))->value;
    const BlockIndex index = *archive.add_block(block, &found);
    EXPECT_EQ(archive.validate_block(index), nullptr);
    EXPECT_EQ(checks.count, 0U);
    EXPECT_EQ(archive.sums(index).fees, Amount{fees}) << "the fees of the findings are taken";
}

}  // namespace
}  // namespace bezant
