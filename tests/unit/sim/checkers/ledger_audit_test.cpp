// SPDX-License-Identifier: Apache-2.0
#include "sim/checkers/ledger_audit.hpp"

#include <gtest/gtest.h>

#include <map>

#include "core/base/random.hpp"
#include "tests/unit/sim/checkers/name_of.hpp"
#include "tests/unit/sim/test_ledger.hpp"

namespace bezant::sim {
namespace {

using test::name_of;
using test::TestLedger;

TEST(LedgerAudit, CountsTheSameCoinsAsTheLedger) {
    TestLedger ledger;
    const BlockIndex first = ledger.add_good_block(genesis_index, {ledger.payment(1, 2)});
    const BlockIndex second =
        ledger.add_good_block(first, {ledger.payment(2, 0, Amount{bezants(10).value - 7})});
    LedgerAudit audit{ledger.archive, ledger.verifier};
    EXPECT_EQ(audit.supply(), bezants(30));
    EXPECT_EQ(name_of(audit.move_to(first)), "nothing");
    EXPECT_EQ(audit.supply(), bezants(40));
    EXPECT_EQ(audit.recount(), bezants(40));
    EXPECT_EQ(audit.balance_of(ledger.owner(1)), Amount{});
    EXPECT_EQ(audit.balance_of(ledger.owner(2)), bezants(20));
    EXPECT_EQ(name_of(audit.move_to(second)), "nothing");
    // The miner did not claim a fee of 7 units, so they are lost.
    EXPECT_EQ(audit.fees(), Amount{7});
    EXPECT_EQ(audit.supply(), Amount{bezants(50).value - 7});
}

TEST(LedgerAudit, MovesBetweenBranchesAndBack) {
    TestLedger ledger;
    const BlockIndex stem = ledger.add_good_block(genesis_index);
    const BlockIndex left = ledger.add_good_block(stem, {ledger.payment(1, 2)});
    const BlockIndex right = ledger.add_good_block(stem, {ledger.payment(1, 0)});
    const BlockIndex above = ledger.add_good_block(right, {ledger.payment(2, 1)});
    LedgerAudit audit{ledger.archive, ledger.verifier};
    for (const BlockIndex block : {left, above, left, stem, right}) {
        EXPECT_EQ(name_of(audit.move_to(block)), "nothing");
        EXPECT_EQ(audit.at(), block);
        EXPECT_EQ(audit.supply(), ledger.archive.sums(block).supply);
        EXPECT_EQ(audit.recount(), audit.supply());
    }
    EXPECT_EQ(audit.balance_of(ledger.owner(0)), bezants(40));
    EXPECT_EQ(audit.balance_of(ledger.owner(1)), Amount{});
    EXPECT_EQ(audit.move_to(genesis_index), std::nullopt);
    EXPECT_EQ(audit.coin_count(), TestLedger::participants);
    EXPECT_EQ(audit.fees(), Amount{});
}

/// A tree of valid blocks. In about every second one, a coin of participant 1 or 2 changes hands.
struct PayingTree {
    struct Held {
        ParticipantId who = 1;
        OutPoint coin;
        Amount amount = bezants(10);
    };

    BlockIndex grow(BlockIndex parent, Random& random) {
        Held now = held.at(parent);
        std::vector<Transaction> payments;
        if (random.below(2) == 0) {
            const Output spent{.amount = now.amount, .owner = ledger.owner(now.who)};
            const Output paid{.amount = Amount{now.amount.value - random.below(9)},
                              .owner = ledger.owner(3 - now.who)};
            payments.push_back(ledger.payment(now.who, now.coin, spent, {paid}));
            now = {3 - now.who, {transaction_id(payments.back()), 0}, paid.amount};
        }
        const BlockIndex block = ledger.add_good_block(parent, std::move(payments));
        held[block] = now;
        return block;
    }

    TestLedger ledger;
    std::map<BlockIndex, Held> held{{genesis_index, {.coin = ledger.allocation(1)}}};
};

// The slow twin is a new audit, which applies every block from genesis and undoes none.
TEST(LedgerAudit, AgreesWithANewAuditOnAnyTree) {
    std::size_t ledgers_max = 0;
    for (std::uint64_t seed = 0; seed < 4; ++seed) {
        SCOPED_TRACE(seed);
        Random random{seed};
        PayingTree tree;
        Archive& archive = tree.ledger.archive;
        const BlockTree& blocks = archive.blocks();
        const auto state_of = [&](const LedgerAudit& audit) {
            return std::tuple{audit.at(),      audit.supply(),
                              audit.recount(), audit.coin_count(),
                              audit.fees(),    audit.balance_of(tree.ledger.owner(1))};
        };
        LedgerAudit audit{archive, archive.signatures()};
        std::vector<BlockIndex> tips(2 + seed, genesis_index);
        BlockIndex root = genesis_index;
        for (int move = 1; move <= 120; ++move) {
            BlockIndex& tip = tips[random.below(tips.size())];
            if (random.below(12) == 0) {
                const BlockIndex any{static_cast<std::uint32_t>(random.below(blocks.size()))};
                tip = blocks.is_ancestor(root, any) ? any : root;
            }
            for (auto more = random.below(3); more > 0; --more) tip = tree.grow(tip, random);
            LedgerAudit twin{archive, archive.signatures()};
            ASSERT_EQ(name_of(twin.move_to(tip)), "nothing");
            ASSERT_EQ(name_of(audit.move_to(tip, tips)), "nothing");
            ASSERT_EQ(state_of(audit), state_of(twin));
            ledgers_max = std::max(ledgers_max, audit.ledger_count());
            if (move != 80) continue;
            root = tip;
            audit.prune_below(root);
            ASSERT_EQ(audit.ledger_count(), 1U);
            std::ranges::fill(tips, root);
        }
    }
    EXPECT_GE(ledgers_max, 4U) << "the trees have long branches";
}

TEST(LedgerAudit, FindsADoubleSpend) {
    TestLedger ledger;
    const BlockIndex first = ledger.add_good_block(genesis_index, {ledger.payment(1, 2)});
    const BlockIndex second = ledger.add_block(first, {ledger.payment(1, 0)});
    LedgerAudit audit{ledger.archive, ledger.verifier};
    EXPECT_EQ(name_of(audit.move_to(second)), "no_double_spend");
}

TEST(LedgerAudit, FindsACoinThatNeverExisted) {
    TestLedger ledger;
    const Output fancied{.amount = bezants(5), .owner = ledger.owner(1)};
    const BlockIndex block =
        ledger.add_block(genesis_index, {ledger.payment(1, OutPoint{}, fancied, {fancied})});
    EXPECT_EQ(name_of(LedgerAudit{ledger.archive, ledger.verifier}.move_to(block)),
              "no_double_spend");
}

TEST(LedgerAudit, FindsAForgedSignature) {
    TestLedger ledger;
    const Output coin{.amount = bezants(10), .owner = ledger.owner(1)};
    const Output loot{.amount = bezants(10), .owner = ledger.owner(0)};
    const BlockIndex signed_by_thief =
        ledger.add_block(genesis_index, {ledger.payment(1, ledger.allocation(1), coin, {loot}, 0)});
    EXPECT_EQ(name_of(LedgerAudit{ledger.archive, ledger.verifier}.move_to(signed_by_thief)),
              "signatures_explain_balances");
}

TEST(LedgerAudit, FindsAKeyThatDoesNotOwnTheCoin) {
    TestLedger ledger;
    const Output coin{.amount = bezants(10), .owner = ledger.owner(1)};
    const Output loot{.amount = bezants(10), .owner = ledger.owner(0)};
    const BlockIndex with_key_of_thief =
        ledger.add_block(genesis_index, {ledger.payment(0, ledger.allocation(1), coin, {loot})});
    EXPECT_EQ(name_of(LedgerAudit{ledger.archive, ledger.verifier}.move_to(with_key_of_thief)),
              "signatures_explain_balances");
}

TEST(LedgerAudit, FindsAPaymentThatCreatesMoney) {
    TestLedger ledger;
    const BlockIndex block =
        ledger.add_block(genesis_index, {ledger.payment(1, 2, Amount{bezants(10).value + 1})});
    EXPECT_EQ(name_of(LedgerAudit{ledger.archive, ledger.verifier}.move_to(block)),
              "supply_conserved");
}

TEST(LedgerAudit, FindsAMinerThatTakesTooMuch) {
    TestLedger ledger;
    const BlockIndex block =
        ledger.add_block(genesis_index, {ledger.payment(1, 2, Amount{bezants(10).value - 5})},
                         Amount{bezants(10).value + 6});
    EXPECT_EQ(name_of(LedgerAudit{ledger.archive, ledger.verifier}.move_to(block)),
              "supply_conserved");
}

TEST(LedgerAudit, FindsADifferenceFromTheArchivesCoins) {
    TestLedger ledger;
    const BlockIndex block = ledger.add_good_block(genesis_index, {ledger.payment(1, 2)});
    const TransactionIndex payment = ledger.archive.body(block).back();
    const CoinIndex created = ledger.archive.transactions()[payment].creates.front();
    // The archive's coins are wrong on purpose: one is missing that nobody has spent.
    const_cast<CoinTable&>(ledger.archive.coins()).add_spender(created, block);
    EXPECT_EQ(name_of(LedgerAudit{ledger.archive, ledger.verifier}.move_to(block)),
              "same_tip_same_ledger");
}

TEST(LedgerAudit, FindsADifferenceFromTheArchivesSupply) {
    TestLedger ledger;
    const BlockIndex block = ledger.add_good_block(genesis_index);
    const_cast<Archive::Sums&>(ledger.archive.sums(block)).supply = bezants(41);
    EXPECT_EQ(name_of(LedgerAudit{ledger.archive, ledger.verifier}.move_to(block)),
              "supply_conserved");
}

}  // namespace
}  // namespace bezant::sim
