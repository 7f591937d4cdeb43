// SPDX-License-Identifier: Apache-2.0
// What a driver asks of a participant between two events.
#include "core/participant/participant.hpp"

#include <gtest/gtest.h>

#include <array>
#include <memory>
#include <vector>

#include "node/store/ledger_storage.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/core/participant/with_a_peer.hpp"

namespace bezant::test {
namespace {

using BetweenEvents = WithAPeer;

TEST_F(BetweenEvents, ThePaymentsOfThePoolAreHeld) {
    const TransactionIndex pooled = submit(payment(0));
    HeldFacts held;
    network[0].hold_waiting_facts(held);
    EXPECT_TRUE(held.holds(pooled));
    EXPECT_FALSE(held.holds(known(payment(1))));
}

TEST_F(BetweenEvents, TheBalanceLacksChangeThatIsSpentAgain) {
    network.pay(0, other.owner, bezants(9), Amount{1'000});
    network.pay(0, other.owner, Amount{1'000}, Amount{1'000});
    EXPECT_EQ(network[0].mempool().size(), 2U);
    EXPECT_EQ(network[0].balance().incoming.value, bezants(1).value - 3'000);
}

TEST_F(BetweenEvents, ASpentRewardIsImmatureAgainOnAShorterChain) {
    network.mine(0);
    const BlockIndex maturing = network.mine(0);
    network.pay(0, other.owner, bezants(5));  // with the first reward, the largest coin
    network.mine(0);
    network.happen(0, BlockSetAside{.block = maturing});
    ASSERT_EQ(network[0].mempool().size(), 0U);
    EXPECT_EQ(network[0].spendable(Amount{UINT64_MAX}), bezants(10));
}

TEST_F(BetweenEvents, TheWalletGetsBackOnlyItsOwnCoinOfAJointPayment) {
    const Transaction gift = payment(0);
    const std::array spends{network.coin(0, 1), coin_of(gift, 0, other)};
    const Transaction joint =
        make_payment(spends, {{bezants(1), other.owner}}, network.archive().parameters());
    submit(gift);
    network.mine(0);
    submit(joint);
    const BlockIndex block = network.mine(0);
    network.happen(0, BlockSetAside{.block = block});
    ASSERT_TRUE(network[0].mempool().contains(known(joint)));
    EXPECT_EQ(network[0].wallet().coin_count(), 10U) << "nine from genesis, and a reward";
}

TEST_F(BetweenEvents, AWalletTakesNoStoredCoinThatIsSpent) {
    submit(payment(0));
    network.mine(0);
    const Archive& archive = network.archive();
    const TransactionFact& given = archive.transactions()[archive.body(genesis_index)[0]];
    Wallet wallet{std::make_unique<SigningKey>(self.key)};
    for (const CoinIndex coin : given.creates)
        wallet.watch_coin(coin, network[0].chain(), archive.coins(), network[0].mempool());
    EXPECT_EQ(wallet.coin_count(), 9U);
}

TEST_F(BetweenEvents, AMessageOfTheGreatestLengthIsRead) {
    Bytes bytes(message_bytes_max(network.archive().parameters()), 0xff);
    EXPECT_EQ(std::get<Malformed>(decode_message(bytes, network.archive())).fault, "kind");
}

/// A participant that has just started on a new store. It owns 10 BZT of the genesis block.
class ParticipantWithAStore : public testing::Test {
protected:
    BlockIndex mine() {
        now = now + seconds(600);
        participant.handle(BlockGranted{}, now, effects);
        const BlockIndex tip = participant.chain().tip();
        CHECK(storage.append(tip) && storage.sync(tip), "it fits");
        return tip;
    }

    TestNetwork model{1};
    Time now = model.now();
    TemporaryFolder folder;
    DirectVerifier verifier;
    std::unique_ptr<store::StoredLedger> ledger =
        store::StoredLedger::open(folder.file("store"), model.archive().parameters()).value();
    Archive archive{model.archive().parameters(), verifier, {.stored = ledger.get()}};
    store::LedgerStorage storage{*ledger, archive};
    RecordedEffects effects{archive,
                            {.send = [](PeerId, const Message&) {},
                             .disconnect = [](PeerId) {},
                             .set_timer = [](Timer, Time) {}}};
    std::vector<BlockIndex> loaded = storage.load().value();
    Participant participant{archive, TestNetwork::person(0).key, {}, Random{1}, loaded};
};

TEST_F(ParticipantWithAStore, ReadsItsCoinsForTheFirstBalance) {
    EXPECT_EQ(participant.wallet().coin_count(), 0U);
    EXPECT_EQ(participant.balance().spendable, bezants(10));
}

TEST_F(ParticipantWithAStore, ReadsItsCoinsToTellWhatIsSpendable) {
    EXPECT_EQ(participant.spendable(bezants(10)), bezants(10));
}

TEST_F(ParticipantWithAStore, ForgetsBuriedBlocksOnRequestHoweverFew) {
    for (std::uint32_t i = 0; i < blocks_in_memory_min + 3; ++i) mine();
    participant.forget_buried();
    EXPECT_EQ(archive.window_edge(), genesis_index);
    participant.forget_unused();
    EXPECT_NE(archive.window_edge(), genesis_index);
}

TEST_F(ParticipantWithAStore, ResumesBelowABlockThatWasSetAside) {
    const BlockIndex kept = mine();
    const BlockIndex aside = mine();
    participant.resume(kept, {aside});
    EXPECT_EQ(participant.chain().tip(), kept);
}

}  // namespace
}  // namespace bezant::test
