// SPDX-License-Identifier: Apache-2.0
// A valid payment that stays in one mempool reaches every other that has room, without the ping
// timer, and in time and messages proportional to the backlog (docs/design/relay.md).
#include <gtest/gtest.h>

#include "core/participant/limits.hpp"
#include "tests/seeds.hpp"
#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

/// Participants without the timer that repeats announcements. It counts what they receive.
class Backlog {
public:
    Backlog(std::size_t participants, TestNetwork::Settings settings)
        : network(participants, without_repeats(std::move(settings))) {
        network.witness = [this](std::size_t, const Event& event, Time) {
            const auto* arrived = std::get_if<MessageArrived>(&event);
            if (arrived == nullptr) return;
            if (const auto* inventory = std::get_if<Inventory>(&arrived->message))
                announced += inventory->payments.size();
            if (std::holds_alternative<PaymentMessage>(arrived->message)) ++fetched;
        };
    }

    /// Returns payments of which each spends the one before.
    std::vector<Transaction> chain(Spend spend, std::size_t length) const {
        const Person owner = TestNetwork::person(0);
        std::vector<Transaction> payments;
        while (payments.size() < length) {
            payments.push_back(network.payment_of(spend, owner.owner));
            spend = coin_of(payments.back(), 0, owner);
        }
        return payments;
    }

    void submit(std::size_t to, const std::vector<Transaction>& payments) {
        for (const Transaction& payment : payments) {
            const TransactionIndex index = network.archive().add_transaction(payment);
            network.archive().vouch_for(index);
            network.happen(to, PaymentSubmitted{index});
        }
    }

    /// Lets a participant confirm the payments in blocks that nobody else has.
    void confirm_alone(std::size_t miner, const std::vector<Transaction>& payments) {
        for (const Transaction& payment : payments) {
            submit(miner, {payment});
            if (network[miner].mempool().size() == 20) network.mine(miner);
        }
        network.mine(miner);
    }

    /// Returns how many blocks the miner needs until no mempool has a payment.
    std::size_t blocks_until_empty(std::size_t miner) {
        std::size_t blocks = 0;
        for (; blocks < 200; ++blocks) {
            network.run_for(seconds(10));
            std::size_t waiting = 0;
            for (std::size_t i = 0; i < network.size(); ++i) waiting += network[i].mempool().size();
            if (waiting == 0) break;
            network.mine(miner);
        }
        return blocks;
    }

    TestNetwork network;
    std::size_t announced = 0;
    std::size_t fetched = 0;

private:
    static TestNetwork::Settings without_repeats(TestNetwork::Settings settings) {
        settings.options.ping_interval = {};
        return settings;
    }
};

TEST(Backlog, MoreThanAPeerMayQueueArrivesAfterAConnection) {
    Backlog world{2, {.coins_each = 500}};
    for (std::size_t coin = 0; coin < 500; ++coin)
        world.submit(0, world.chain(world.network.coin(0, coin), 18));
    world.network.connect(0, 1);
    world.network.run_for(seconds(10));
    EXPECT_EQ(world.network[1].mempool().size(), 9'000U);
    EXPECT_EQ(world.announced, 9'000U);
}

TEST(Backlog, AChainOfUndonePaymentsReachesTheMinerAndEachTravelsOnce) {
    Backlog world{2, {}};
    const auto payments = world.chain(world.network.coin(0, 0), 300);
    world.confirm_alone(0, {payments.begin(), payments.end() - 10});
    world.submit(0, {payments.end() - 10, payments.end()});
    for (int blocks = 0; blocks < 20; ++blocks) world.network.mine(1);
    world.network.connect(0, 1);
    world.network.run_for(seconds(10));
    ASSERT_EQ(world.network[0].mempool().size(), 300U);
    EXPECT_LE(world.blocks_until_empty(1), 300U / 25);
    EXPECT_LE(world.fetched, 310U) << "only the pending ones came too early";
}

TEST(Backlog, AMempoolThatWasFullGetsTheRestWhenItHasRoom) {
    Backlog world{2, {.coins_each = 200, .vary = [](std::size_t i, ParticipantOptions& options) {
                          if (i == 1) options.mempool.bytes_max = 4'000;
                          options.fee_floor_interval = seconds(1);
                      }}};
    world.network.connect(0, 1);
    for (std::size_t coin = 0; coin < 100; ++coin)
        world.submit(0, world.chain(world.network.coin(0, coin), 1));
    world.network.run_for(seconds(30));
    for (std::size_t coin = 100; coin < 200; ++coin)
        world.submit(0, world.chain(world.network.coin(0, coin), 1));
    EXPECT_LT(world.blocks_until_empty(1), 12U);
}

TEST(Backlog, APaymentArrivesWhenItsRivalExpires) {
    Backlog world{2, {}};
    TestNetwork& network = world.network;
    world.submit(0, {network.payment(0, 0, TestNetwork::person(8).owner)});
    world.submit(1, {network.payment(0, 0, TestNetwork::person(9).owner)});
    network.connect(0, 1);
    network.run_for(seconds(10));
    network.happen(1, PaymentExpired{network[1].mempool().payments().front()});
    network.run_for(seconds(10));
    EXPECT_EQ(network[1].mempool().payments(), network[0].mempool().payments());
}

TEST(Backlog, OrphansThatWereDroppedComeAgainWhenASlowPeerHasSentTheirParents) {
    Backlog world{2, {.coins_each = 150}};
    TestNetwork& network = world.network;
    std::vector<TransactionIndex> parents;
    for (std::size_t coin = 0; coin < 150; ++coin) {
        const auto pair = world.chain(network.coin(0, coin), 2);
        world.submit(0, pair);
        parents.push_back(network.archive().add_transaction(pair.front()));
    }
    const auto slow = network.stranger(1);
    network.says(*slow, Inventory{parents});
    network.connect(0, 1);
    network.run_for(seconds(5));
    for (const TransactionIndex parent : parents) network.says(*slow, PaymentMessage{parent});
    network.run_for(seconds(5));
    EXPECT_EQ(network[1].mempool().size(), 300U);
}

TEST(Backlog, APeerThatDefersEverythingForEverGetsOnlyAThousandASecond) {
    Backlog world{1, {.coins_each = 1'000}};
    TestNetwork& network = world.network;
    for (std::size_t coin = 0; coin < 1'000; ++coin)
        world.submit(0, world.chain(network.coin(0, coin), 1));
    const auto greedy = network.stranger(0);
    const auto heard_in = [&](int tenths) {
        std::size_t heard = 0;
        for (; tenths > 0; --tenths) {
            network.run_for(milliseconds(100));
            for (const Inventory& inventory : greedy->heard<Inventory>()) {
                heard += inventory.payments.size();
                network.says(*greedy, InventoryWindow{UINT64_MAX, InventoryWindow::Again::deferred,
                                                      inventory.payments});
            }
            greedy->inbox.clear();
        }
        return heard;
    };
    EXPECT_GT(heard_in(150), 50'000U);
    const std::size_t later = heard_in(100);
    EXPECT_GT(later, 5'000U);
    EXPECT_LE(later, 11'000U);
}

// Chains, trees and undone blocks at any participant, on links that come and go.
TEST(Backlog, EveryPaymentIsConfirmedWhateverTheOrder) {
    for (std::uint64_t seed = 0; seed < seeds_to_try(40) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        Random random{seed};
        constexpr std::size_t size = 4;
        Backlog world{
            size,
            {.coins_each = 30,
             .options = {.mempool = {.ancestors_max = 5, .descendants_max = 5, .orphans_max = 3},
                         .payments_in_flight_per_peer_max = 1 + random.index_below(8)},
             .seed = seed,
             .jitter = milliseconds(300)}};
        TestNetwork& network = world.network;
        for (std::size_t coin = 0; coin < 30; ++coin) {
            const std::size_t at = random.index_below(size);
            const std::size_t other = (at + 1 + random.index_below(size - 1)) % size;
            for (const Transaction& payment :
                 world.chain(network.coin(0, coin), 1 + random.index_below(12))) {
                world.submit(at, {payment});
                if (random.chance(1, 12)) network.mine(at);
            }
            if (random.chance(1, 3))
                network.are_connected(at, other) ? network.disconnect(at, other)
                                                 : network.connect(at, other);
            network.run_for(milliseconds(random.between(0, 400)));
        }
        for (std::size_t i = 1; i < size; ++i)
            if (!network.are_connected(i - 1, i)) network.connect(i - 1, i);
        EXPECT_LE(world.blocks_until_empty(random.index_below(size)), 8U);
    }
}

}  // namespace
}  // namespace bezant::test
