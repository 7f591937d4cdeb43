// SPDX-License-Identifier: Apache-2.0
// Peers that do not answer: each request has its own time limit, whatever was requested before.
#include "core/participant/limits.hpp"
#include "tests/unit/core/participant/blocks/compact_relay.hpp"

namespace bezant::test {
namespace {

/// Two peers that have answered all earlier requests, so long ago that none of their timers is
/// running. From then on the first sends nothing, not even pongs.
class SilentPeer : public CompactRelay {
protected:
    SilentPeer() {
        for (const auto& peer : {silent, other}) network.says(*peer, Headers{});
        silent->answers_pings = false;
        network.run_for(seconds(30));
        silent->inbox.clear();
        other->inbox.clear();
    }
    /// Waits until an answer is overdue, but not until a quiet peer is pinged.
    void wait() { network.run_for(seconds(21)); }
    /// Lets the other peer announce the block, too, and expects that it is asked later.
    void expect_asked_of_other(BlockIndex block) {
        tells(*other, block);
        EXPECT_TRUE(other->heard<GetCompactBlock>().empty()) << "one peer is asked at a time";
        wait();
        EXPECT_EQ(other->heard<GetCompactBlock>(), std::vector{GetCompactBlock{.block = block}});
    }

    const std::shared_ptr<Stranger> silent = sender();
    const std::shared_ptr<Stranger> other = reader();
};

TEST_F(SilentPeer, IsPingedWhenHeadersAreOverdue) {
    const auto chain = network.chain_on(network.tip(0), 2);
    tells(*silent, chain[1]);
    ASSERT_EQ(silent->heard<GetHeaders>().size(), 1U);
    wait();
    EXPECT_EQ(silent->heard<Ping>().size(), 1U);
}

TEST_F(SilentPeer, IsPingedAgainForLaterOverdueRequests) {
    const auto chain = network.chain_on(network.tip(0), 4);
    network.says(*silent, Headers{.headers = {chain[0], chain[1]}});
    wait();
    ASSERT_EQ(silent->heard<Ping>().size(), 1U) << "the bodies are overdue";
    tells(*silent, chain[3]);
    wait();
    ASSERT_EQ(silent->heard<GetHeaders>().size(), 1U);
    EXPECT_EQ(silent->heard<Ping>().size(), 1U) << "one ping at a time";
    network.says(*silent, Pong{.nonce = silent->heard<Ping>()[0].nonce});
    EXPECT_EQ(silent->heard<Ping>().size(), 2U);
}

TEST_F(SilentPeer, IsReplacedWhenBodiesAreOverdue) {
    const auto chain = network.chain_on(network.tip(0), 2);
    for (const auto& peer : {silent, other}) network.says(*peer, Headers{.headers = chain});
    ASSERT_EQ(silent->heard<GetData>().size(), 1U);
    EXPECT_TRUE(other->heard<GetData>().empty());
    wait();
    ASSERT_EQ(other->heard<GetData>().size(), 1U);
    EXPECT_EQ(other->heard<GetData>()[0].blocks, chain);
}

TEST_F(SilentPeer, IsReplacedWhenMissingTransactionsAreOverdue) {
    const BlockIndex block = block_of({unknown_payment(0)});
    network.says(*silent, compact(block));
    ASSERT_EQ(silent->heard<GetMissingTransactions>().size(), 1U);
    expect_asked_of_other(block);
}

TEST_F(SilentPeer, IsReplacedWhenAWholeBlockIsOverdue) {
    const BlockIndex block = block_of({unknown_payment(0)});
    CompactBlock collides = compact(block);
    const ShortIds ids{network.archive().blocks()[block].header, collides.nonce};
    collides.short_ids[0] = ids.of(full_transaction_id(held_payment(1)));
    network.says(*silent, collides);
    ASSERT_EQ(silent->heard<GetData>().size(), 1U);
    expect_asked_of_other(block);
}

TEST_F(SilentPeer, IsReplacedWhenPaymentsAreOverdue) {
    const auto payment = network.archive().add_transaction(unknown_payment(0));
    for (const auto& peer : {silent, other}) network.says(*peer, Inventory{.payments = {payment}});
    ASSERT_EQ(silent->heard<GetData>().size(), 1U);
    EXPECT_TRUE(other->heard<GetData>().empty());
    wait();
    ASSERT_EQ(other->heard<GetData>().size(), 1U);
    EXPECT_EQ(other->heard<GetData>()[0].payments, std::vector{payment});
}

TEST_F(SilentPeer, IsNotAskedForMorePayments) {
    for (const std::size_t coin : {0U, 1U}) {
        const auto payment = network.archive().add_transaction(unknown_payment(coin));
        network.says(*silent, Inventory{.payments = {payment}});
        wait();
    }
    EXPECT_EQ(silent->heard<GetData>().size(), 1U);
}

TEST_F(SilentPeer, IsAskedAgainForAHeaderFromTheFuture) {
    const std::int64_t ahead = network.archive().parameters().future_seconds_max + 60;
    BlockHeader header = network.archive().blocks()[network.block_on(network.tip(0))].header;
    header.time = static_cast<std::uint32_t>(unix_seconds(network.now()) + ahead);
    tells(*silent, network.archive().add_header(header).value());
    network.run_for(seconds(59));
    EXPECT_TRUE(silent->heard<GetHeaders>().empty());
    wait();
    EXPECT_EQ(silent->heard<GetHeaders>().size(), 1U);
}

}  // namespace
}  // namespace bezant::test
