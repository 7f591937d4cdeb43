// SPDX-License-Identifier: Apache-2.0
// After a start, blocks and coins are in the storage, and are read when they are needed.
#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "core/participant/blocks/compact_block.hpp"
#include "core/participant/limits.hpp"
#include "tests/support/byte_world.hpp"

namespace bezant::test {
namespace {

/// A participant with a store, which has confirmed a payment in its first block.
class StartFromAStore : public testing::Test {
protected:
    StartFromAStore() {
        ParticipantOptions options;
        options.block_relay = BlockRelay::compact;
        options.payout = payer.owner;
        world.add(options);
        world.pay(0, payment);
        world.mine(0);
        first = world.archive(0).assemble(tip());
    }

    Parameters parameters() const {
        const std::vector<Output> coins{{bezants(1), payer.owner}, {bezants(1), Person{"0"}.owner}};
        Parameters chosen = built_in_parameters("local", coins).value();
        chosen.proof_of_work = ProofOfWork::sampled;
        return chosen;
    }

    Transaction first_payment() const {
        const Spend coin = coin_of(world.parameters().genesis.transactions.front(), 0, payer);
        return make_payment(std::span{&coin, 1}, {{bezants(1), payer.owner}}, world.parameters());
    }

    BlockIndex tip() const { return world[0].chain().tip(); }

    void restart() {
        world.restart(0);
        peer = world.stranger(0);
        says(SendCompact{.unasked = false});
    }

    void says(Message message) {
        world.happen(0, MessageArrived{.peer = peer, .message = std::move(message)});
    }

    bool has_heard(MessageKind kind) {
        return std::ranges::any_of(world.heard(0, peer), [&](const Bytes& bytes) {
            return static_cast<MessageKind>(bytes[0]) == kind;
        });
    }

    const Person payer{"payer"};
    ByteWorld world{parameters(), {.has_stores = true}};
    const Transaction payment = first_payment();
    Block first;
    PeerId peer;
};

TEST_F(StartFromAStore, PaysWithStoredCoins) {
    restart();
    const PayOrder order{.order = 1, .to = payer.owner, .amount = bezants(1), .fee = {}};
    world.happen(0, PaymentOrdered{order});
    EXPECT_EQ(world[0].mempool().size(), 1U);
}

TEST_F(StartFromAStore, SendsItsTipInCompactFormAndSingleTransactionsOfIt) {
    restart();
    says(GetCompactBlock{.block = tip()});
    EXPECT_TRUE(has_heard(MessageKind::compact_block));
    restart();
    says(GetMissingTransactions{.block = tip(), .positions = {1}});
    EXPECT_TRUE(has_heard(MessageKind::missing_transactions));
}

TEST_F(StartFromAStore, CompletesARivalOfItsTipWithThePaymentsOfTheTip) {
    const Block rival =
        make_block({first.header.previous, Height{1}, first.header.time, first.header.target},
                   payer, {payment}, {}, world.parameters());
    restart();
    says(NewHeaders{.headers = {rival.header}});
    const BlockIndex block = world.archive(0).blocks().find(block_hash(rival.header)).value();
    says(CompactBlock{.block = block,
                      .nonce = 1,
                      .short_ids = {ShortIds{rival.header, 1}.of(full_transaction_id(payment))},
                      .prefilled = {{.position = 0, .transaction = rival.transactions.front()}}});
    EXPECT_TRUE(world[0].chain().has_body(block));
}

TEST_F(StartFromAStore, KnowsThePaymentsOfItsNewestBlocksAndReadsNoOlderOnes) {
    const auto fetches_it = [&] {
        restart();
        says(Inventory{
            .payments = {world.archive(0).name_transaction(full_transaction_id(payment))}});
        return has_heard(MessageKind::get_data);
    };
    for (std::uint32_t depth = 1; depth < blocks_in_memory_min; ++depth) world.mine(0);
    EXPECT_FALSE(fetches_it());
    world.mine(0);
    EXPECT_TRUE(fetches_it());
}

}  // namespace
}  // namespace bezant::test
