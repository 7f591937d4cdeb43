// SPDX-License-Identifier: Apache-2.0
#include "core/chain/ledger_verification.hpp"

#include <gtest/gtest.h>

#include "core/chain/signature_memo.hpp"
#include "core/ledger/ledger_file.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "core/ledger/stated_rules.hpp"
#include "tests/seeds.hpp"
#include "tests/support/chain_builder.hpp"

namespace bezant {
namespace {

using test::ChainBuilder;

/// The ledger file of the chain that ends in this block.
Bytes file_of(const ChainBuilder& builder, std::size_t tip) {
    std::vector<const Block*> chain;
    for (std::size_t block = tip; block != 0; block = builder[block].parent)
        chain.insert(chain.begin(), &builder[block].block);
    Bytes file;
    LedgerWriter writer{
        builder.parameters(), static_cast<std::uint32_t>(chain.size()),
        [&](ByteView bytes) { file.insert(file.end(), bytes.begin(), bytes.end()); }};
    for (const Block* block : chain) writer.add(*block);
    writer.finish();
    return file;
}

/// Grows a chain of this many blocks with payments, and returns its tip.
std::size_t grow_chain(ChainBuilder& builder, int length) {
    std::size_t tip = 0;
    for (; length > 0; --length) tip = builder.grow(tip);
    return tip;
}

TEST(LedgerVerification, ReturnsTheTotalsOfAValidFile) {
    ChainBuilder builder{1};
    const std::size_t tip = grow_chain(builder, 20);
    DirectVerifier verifier;
    std::vector<std::uint32_t> heights;
    const auto account =
        verify_ledger(file_of(builder, tip), verifier, [&](Height height, std::uint32_t count) {
            EXPECT_EQ(count, 20U);
            heights.push_back(height.value);
        });
    ASSERT_TRUE(account) << account.error().detail;
    EXPECT_EQ(account->height, Height{20});
    EXPECT_EQ(account->tip, builder[tip].hash);
    EXPECT_EQ(account->work, Uint256{2 * 21});
    EXPECT_EQ(account->parameters, builder.parameters());
    std::uint64_t transactions = 1;
    std::uint64_t fees = 0;
    for (std::size_t block = tip; block != 0; block = builder[block].parent) {
        transactions += builder[block].block.transactions.size();
        fees += builder[block].effect.fees.value;
    }
    EXPECT_EQ(account->transactions, transactions);
    EXPECT_EQ(account->fees, Amount{fees});
    EXPECT_EQ(account->supply, builder[tip].coins.unspent_sum());
    EXPECT_EQ(account->coins, static_cast<std::uint64_t>(std::ranges::count(
                                  builder[tip].coins.all(), CoinState::unspent,
                                  [](const auto& entry) { return entry.second.state; })));
    EXPECT_EQ(heights.size(), 20U);
    EXPECT_EQ(heights.back(), 20U);
}

TEST(LedgerVerification, NamesTheBlockTheTransactionAndTheCheck) {
    ChainBuilder builder{2};
    const std::size_t parent = grow_chain(builder, 5);
    const std::size_t forged = builder.grow_forged(parent);
    const std::size_t tip = builder.grow(forged, 0);
    DirectVerifier verifier;
    const auto account = verify_ledger(file_of(builder, tip), verifier);
    ASSERT_FALSE(account);
    EXPECT_EQ(account.error().height, Height{6});
    EXPECT_EQ(account.error().block, builder[forged].hash);
    EXPECT_EQ(account.error().transaction, 1U);
    EXPECT_EQ(account.error().check, "bad_signature");
}

/// The median is that of the last 11 blocks, or of fewer at the start of the chain.
TEST(LedgerVerification, AcceptsATimeAboveTheMedianOnly) {
    ChainBuilder builder{6};
    DirectVerifier direct;
    SignatureMemo verifier{direct};
    std::size_t tip = 0;
    for (std::uint32_t height = 1; height <= 30; ++height) {
        const auto refused = verify_ledger(file_of(builder, builder.grow_too_early(tip)), verifier);
        ASSERT_FALSE(refused) << height;
        EXPECT_EQ(refused.error().check, "time_too_early");
        EXPECT_EQ(refused.error().height, Height{height});
        const auto taken = verify_ledger(file_of(builder, builder.grow_earliest(tip)), verifier);
        ASSERT_TRUE(taken) << taken.error().detail;
        tip = builder.grow(tip, 0);
    }
}

TEST(LedgerVerification, NamesABlockWithAnotherParent) {
    ChainBuilder builder{3};
    const std::size_t first = builder.grow(0);
    const std::size_t second = builder.grow(first);
    const std::size_t sibling = builder.grow(0);
    Bytes file;
    LedgerWriter writer{builder.parameters(), 3, [&](ByteView bytes) {
                            file.insert(file.end(), bytes.begin(), bytes.end());
                        }};
    for (const std::size_t block : {first, sibling, second}) writer.add(builder[block].block);
    writer.finish();
    DirectVerifier verifier;
    const auto account = verify_ledger(file, verifier);
    ASSERT_FALSE(account);
    EXPECT_EQ(account.error().height, Height{2});
    EXPECT_EQ(account.error().block, builder[sibling].hash);
    EXPECT_EQ(account.error().check, "unknown_parent");
}

TEST(LedgerVerification, DetectsEveryChangedByte) {
    ChainBuilder builder{4};
    const Bytes file = file_of(builder, grow_chain(builder, 4));
    DirectVerifier direct;
    SignatureMemo verifier{direct};
    ASSERT_TRUE(verify_ledger(file, verifier));
    for (std::size_t i = 0; i < file.size(); ++i) {
        Bytes altered = file;
        altered[i] ^= static_cast<Byte>(1U << (i % 8));
        ASSERT_FALSE(verify_ledger(altered, verifier)) << "byte " << i;
    }
}

TEST(LedgerVerification, DetectsATruncatedFile) {
    ChainBuilder builder{5};
    const Bytes file = file_of(builder, grow_chain(builder, 3));
    DirectVerifier direct;
    SignatureMemo verifier{direct};
    for (std::size_t left = 0; left < file.size(); ++left)
        ASSERT_FALSE(verify_ledger(ByteView{file}.first(left), verifier)) << left << " bytes left";
    Bytes longer = file;
    longer.push_back(0);
    ASSERT_FALSE(verify_ledger(longer, verifier));
    EXPECT_FALSE(verify_ledger(longer, verifier).error().height);
}

/// Verifies a file with any version and parameters. It has no block, so no rule on blocks can
/// refuse it in place of the check of its head.
Result<LedgerAccount, LedgerViolation> verdict_on_head(std::uint32_t version,
                                                       const Parameters& parameters) {
    Bytes file;
    Encoder out{file};
    out.raw(ledger_file_magic);
    out.u32(version);
    encode(out, parameters);
    out.u32(0);
    Sha256 hasher;
    hasher.update(file);
    out.raw(hasher.finish().view());
    DirectVerifier verifier;
    return verify_ledger(file, verifier);
}

void change_a_rule(Parameters& rules, Random& random) {
    const std::array numbers{&rules.block_interval_seconds, &rules.half_life_seconds,
                             &rules.halving_interval,       &rules.coinbase_maturity,
                             &rules.block_bytes_max,        &rules.transaction_bytes_max,
                             &rules.future_seconds_max};
    switch (random.below(8)) {
        case 0:
            rules.name = rules.name == "classroom" ? "own" : "classroom";
            break;
        case 1:
            rules.schedule = static_cast<TargetSchedule>(random.below(5));
            break;
        case 2:
            rules.target_limit = CompactTarget{0x207fffff};
            break;
        case 3:
            rules.initial_subsidy = bezants(random.below(100));
            break;
        case 4:
            set_signers(rules, {test::Person{std::to_string(random.next())}.public_key});
            break;
        case 5:
            rules.signers.clear();
            rules.proof_of_work = ProofOfWork::searched;
            break;
        default:
            *numbers.at(random.below(numbers.size())) += 1;
    }
}

// What passes with changed rules looks like the ledger of a class, and its user is told so.
TEST(LedgerVerification, NoOtherMarkVersionOrRulePassesForTheSameGenesis) {
    constexpr std::array names{"main", "test", "local", "classroom"};
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(2'000); ++seed) {
        SCOPED_TRACE(seed);
        Random random{seed};
        Parameters real = built_in_parameters(names.at(random.below(names.size()))).value();
        if (random.below(2) == 0) change_a_rule(real, random);
        if (!real.is_signed() && random.below(4) == 0) real.proof_of_work = ProofOfWork::sampled;
        set_genesis(real, real.genesis.header.time, real.first_target(), {});
        const bool is_public = built_in_parameters("main")->genesis_hash == real.genesis_hash;

        Parameters forged = real;
        const std::uint64_t changes = random.below(3);
        for (std::uint64_t i = 0; i < changes; ++i) change_a_rule(forged, random);
        if (!forged.is_signed() && random.below(2) == 0)
            forged.proof_of_work =
                is_sampled(forged) ? ProofOfWork::searched : ProofOfWork::sampled;
        const std::uint32_t own_version = real.is_signed() ? 2 : is_sampled(real) ? 3 : 1;
        for (std::uint32_t version = 0; version <= 4; ++version) {
            const auto account = verdict_on_head(version, forged);
            if (encoded(forged) == encoded(real)) {
                ASSERT_EQ(account.has_value(), version == own_version);
            } else if (account) {
                const Parameters& taken = account->parameters;
                ASSERT_FALSE(is_public || changes == 0 || is_sampled(taken) || taken.is_signed());
                ASSERT_TRUE(built_in_parameters(taken.name) && !commits_to_rules(taken));
            }
        }
    }
}

}  // namespace
}  // namespace bezant
