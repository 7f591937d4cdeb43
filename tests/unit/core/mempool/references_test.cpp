// SPDX-License-Identifier: Apache-2.0
// The rules of a network with a currency, and what its mempool makes of repeated orders.
#include <gtest/gtest.h>

#include "core/mempool/block_template.hpp"
#include "tests/seeds.hpp"
#include "tests/support/pool_world.hpp"
#include "tests/unit/core/mempool/currency.hpp"

namespace bezant {
namespace {

using test::hundredths;
using test::reference;

/// Its owner has 40 coins of 1.00.
struct ClubPool : test::PoolWorld {
    ClubPool()
        : PoolWorld({}, 40, [](Parameters& rules) {
              rules = test::network_with_currency(rules.genesis.transactions.front().outputs);
          }) {}

    [[nodiscard]] Transaction with(std::uint32_t number, std::vector<Output> references) const {
        return test::payment_with(coin(number), std::move(references), archive.parameters());
    }
    std::string verdict_on(const Transaction& payment) {
        const auto fee = pool.consider(archived(payment), chain.tip());
        return fee ? "valid" : std::string{to_text(fee.error())};
    }
    std::string verdict_on(std::vector<Output> outputs) {
        const test::Spend spend = coin(0);
        return verdict_on(
            test::make_payment({&spend, 1}, std::move(outputs), archive.parameters()));
    }
};

TEST(Currency, EachRuleRefusesItsPayment) {
    ClubPool club;
    const Output half{hundredths(50), club.owner.owner};
    EXPECT_EQ(club.verdict_on({half, reference(1), reference(2), half, reference(3)}), "valid");
    EXPECT_EQ(club.verdict_on({reference(1), half, half}), "zero_output");
    EXPECT_EQ(club.verdict_on({half, half, reference(1), reference(2), reference(3)}),
              "zero_output");
    EXPECT_EQ(club.verdict_on({half, reference(1, 7), half, reference(1, 8)}), "duplicate_id");
    EXPECT_EQ(club.verdict_on({half, {Amount{half.amount.value - 1}, {}}, {Amount{1}, {}}}),
              "fractional_amount");
    EXPECT_EQ(club.verdict_on({half, {hundredths(49), {}}}), "fee_paid");
    EXPECT_EQ(club.verdict_on({half, {hundredths(51), {}}}), "outputs_exceed_inputs");

    test::PoolWorld older;
    const auto refused =
        older.offer(test::payment_with(older.coin(0), {reference(1)}, older.archive.parameters()));
    EXPECT_EQ(to_text(refused.error()), "zero_output");
}

TEST(Currency, NobodyCanFreeAnIdOrUseThatOfAnother) {
    ClubPool club;
    // This reference reads like an address of the payer.
    const Output disguised{Amount{}, club.owner.owner};
    const test::Spend own = club.coin(0);
    const Transaction first = test::make_payment(
        {&own, 1}, {{bezants(1), club.miner.owner}, disguised}, club.archive.parameters());
    club.extend(genesis_index, {first});
    const auto spending = [&](const OutPoint& coin) {
        const std::vector<test::Spend> spends{club.coin(1), {coin, disguised, &club.owner}};
        return test::make_payment(spends, {club.coin(1).coin}, club.archive.parameters());
    };
    EXPECT_EQ(club.verdict_on(spending(coin_created_by(first, transaction_id(first), 1))),
              "wrong_owner");
    EXPECT_EQ(club.verdict_on(spending({transaction_id(first), 1})), "missing_parents");
    EXPECT_EQ(club.verdict_on(club.with(1, {disguised})), "id_already_used");
    EXPECT_EQ(club.verdict_on(club.with(0, {disguised})), "id_already_used")
        << "and no double spend";
    EXPECT_EQ(club.verdict_on(test::payment_with(test::coin_of(first, 0, club.miner), {disguised},
                                                 club.archive.parameters())),
              "valid");
}

TEST(Currency, AConfirmedRepeatDropsThePendingOneWithoutAnAlarm) {
    ClubPool club;
    const Transaction pending = club.with(0, {reference(1)});
    ASSERT_TRUE(club.offer(pending));
    ASSERT_TRUE(club.offer(
        test::payment_with(test::coin_of(pending, 0, club.owner), {}, club.archive.parameters())));
    const PoolChange change = club.extend(genesis_index, {club.with(0, {reference(1, 9)})});
    ASSERT_EQ(change.dropped.size(), 2U);
    for (const PoolChange::Dropped& each : change.dropped) EXPECT_FALSE(each.winner);
    EXPECT_EQ(club.pool.size(), 0U);
}

// Each payment is offered again and again, because the mempool's shortcuts remember earlier checks.
TEST(Currency, WhateverIsOfferedTheNextBlockIsValid) {
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(30) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        Random random{seed};
        ClubPool club;
        std::vector<Transaction> payments;
        for (std::uint32_t coin = 0; coin < 12; ++coin)
            payments.push_back(
                club.with(coin, {reference(random.below(4), static_cast<Byte>(coin))}));
        for (int step = 0; step < 60 && !HasFailure(); ++step) {
            const Transaction& payment = random.pick(payments);
            const std::uint64_t choice = random.below(20);
            if (choice < 13) {
                std::ignore = club.offer(payment);
            } else if (choice < 18) {
                club.pool.remove(club.archived(payment));
            } else {
                // A branch of another signer takes over.
                const std::uint32_t length = club.chain.height().value + 1;
                club.extend(genesis_index, {payment});
                for (std::uint32_t i = 1; i < length; ++i) club.extend(club.last_block, {});
            }
            const Block next = make_block_template(club.archive, club.pool, club.chain.tip(),
                                                   club.miner.key, {}, Time{});
            const Rejection* const broken =
                club.archive.validate_block(club.archive.add_block(next).value());
            ASSERT_EQ(broken, nullptr) << to_text(*broken);
        }
    }
}

TEST(Currency, TheGenesisBlockCommitsToTitleAndUnit) {
    const Parameters rules = test::network_with_currency({{bezants(5), {}}});
    const Bytes bytes = encoded(rules);
    Decoder in{bytes};
    EXPECT_TRUE(decode_parameters(in) == rules);
    EXPECT_TRUE(in.finish());
    EXPECT_TRUE(commits_to_rules(rules));
    const auto with = [&](std::string title, std::string unit) {
        Parameters other = rules;
        other.currency = {std::move(title), std::move(unit)};
        return other;
    };
    EXPECT_FALSE(commits_to_rules(with("Chess Club", "Rook")));
    EXPECT_FALSE(commits_to_rules(with("Go Club", "Pawn")));
    EXPECT_EQ(invalid_field(with("Schachklub Zürich", "♟")), std::nullopt);
    for (const std::string unit : {"", "two\nlines", "\xff", "seventeen letters"})
        EXPECT_EQ(invalid_field(with("Chess Club", unit)), "currency");
    EXPECT_EQ(invalid_field(test::network_with_currency({{Amount{1'500'000}, {}}})), genesis_field);
}

}  // namespace
}  // namespace bezant
