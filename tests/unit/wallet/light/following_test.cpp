// SPDX-License-Identifier: Apache-2.0
// A light wallet with honest servers.
#include "tests/unit/wallet/light/light_world.hpp"

namespace bezant::light {
namespace {

TEST(Following, AFreshWalletStartsAtTheInvitation) {
    LightWorld world;
    world.node().mine_to(1'300);
    std::size_t headers = 0;
    world.hosts.at(ada).lie = [&](const Question&, Reply& reply) {
        if (const auto* sent = std::get_if<Headers>(&reply)) headers += sent->headers.size();
    };
    world.join(KeyAge::fresh, 1'200);
    EXPECT_EQ(world.state(), WalletState::catching_up);
    world.settle();
    EXPECT_EQ(world.state(), WalletState::up_to_date);
    EXPECT_EQ(headers, 100U);
    EXPECT_EQ(world.request_count, 4U);  // status, headers, payments, and the one that waits

    world.node().pay(world.wallet->request({.note = "tea"}, world.now).value().owner, bezants(3));
    world.run_for(seconds(2));
    EXPECT_EQ(world.balance(), (WalletBalance{{}, {}, {}, bezants(3)}));
    EXPECT_EQ(world.wallet->at(world.now).requests().at(0).waiting, bezants(3));
    world.node().mine();
    world.run_for(seconds(2));
    EXPECT_EQ(world.balance(), only_spendable(bezants(3)));

    world.request_count = 0;
    world.watch = [&] { EXPECT_EQ(world.state(), WalletState::up_to_date); };
    world.run_for(seconds(250));
    EXPECT_LE(world.request_count, 10U);
}

TEST(Following, ARestoredWalletFindsGenesisCoinsRewardsAndKeysBeyondTheGapLimit) {
    LightWorld world{local_network(60, {{bezants(7), mine_at(0)}})};
    for (std::uint32_t i = 8; i > 0; --i) {  // the last key is paid first
        world.node().pay(mine_at(i * small_gap), bezants(1));
        world.node().mine_to(world.node().height() + 520);
    }
    world.node().mine(mine_at(41));
    world.node().pay(mine_at(42), bezants(2));
    world.join(KeyAge::used, 4'000);
    std::set<WalletState> states;
    world.watch = [&] {
        states.insert(world.state());
        if (world.state() == WalletState::up_to_date) world.expect_recount();
        const Progress progress = world.wallet->source().progress();
        EXPECT_LE(progress.scanned, progress.target);
        EXPECT_TRUE(progress.checked == Height{0} ||
                    progress.target.value == world.node().height());
    };
    world.settle();
    EXPECT_EQ(world.balance(), (WalletBalance{bezants(15), bezants(10), {}, bezants(2)}));
    EXPECT_EQ(states,
              (std::set{WalletState::up_to_date, WalletState::catching_up, WalletState::scanning}));
}

TEST(Following, ALockedWalletSaysThatItLacksKeys) {
    LightWorld world;
    world.join(KeyAge::used);
    world.restart(false);
    for (std::uint32_t index = 0; index < 150; index += small_gap)
        world.node().pay(mine_at(index), bezants(1));
    world.node().mine();
    world.settle();
    EXPECT_EQ(world.state(), WalletState::unsure);
    EXPECT_EQ(world.problems(), Names{"lacks_keys"});
    EXPECT_EQ(world.wallet->pay(order_of(bezants(1)), world.now).error(), SendError::locked);

    ASSERT_TRUE(world.wallet->unlock(test_seed()));
    EXPECT_NE(world.state(), WalletState::up_to_date);
    world.settle();
    EXPECT_EQ(world.state(), WalletState::up_to_date);
    EXPECT_EQ(world.balance().spendable, bezants(30));
}

TEST(Following, MoreKeysThanARequestNamesAreAllAskedFor) {
    LightWorld world;
    keys::Keyring keyring = keys::keyring_of(1, 700);
    for (const keys::KeyPath path : {keys::receiving(1), keys::receiving(699), keys::change(699)})
        world.node().pay(keys::owner_at(keyring, path), bezants(1));
    world.node().mine();
    const Network network{world.node().parameters, world.node().chain[0]->checkpoint};
    StoredState memory = new_state(network, keyring, KeyAge::used);
    world.wallet = std::make_unique<LightWallet>(std::move(memory), std::move(keyring));
    world.use(ada);
    world.settle();
    EXPECT_EQ(world.balance().spendable, bezants(3));
}

TEST(Following, AReorganisationOfAnyDepthIsFollowed) {
    for (const std::uint32_t fork : {2'003U, 1'995U, 1'100U, 700U}) {
        SCOPED_TRACE(fork);
        LightWorld world;
        world.node().mine_to(1'200);
        world.join(KeyAge::fresh, 1'200);
        world.node().mine_to(2'003);
        const TransactionId undone = world.node().pay(mine_at(0), bezants(1));
        world.node().mine(mine_at(1));
        world.run_for(seconds(3));
        world.restart();
        world.node().cut(fork);
        world.node().pay(mine_at(2), bezants(2));
        world.node().mine_to(2'005);
        world.settle();
        world.expect_recount();
        EXPECT_EQ(world.balance(), only_spendable(bezants(2)));
        EXPECT_EQ(world.status_of(undone), PaymentStatus::lost);
        EXPECT_EQ(world.state(), WalletState::up_to_date);
    }
}

/// Returns a wallet that has forgotten the hash of block 500, and has yet to find a payment there.
void forget_the_block_of_a_payment(LightWorld& world) {
    world.node().mine_to(499);
    world.node().pay(mine_at(small_gap), bezants(1));
    world.node().mine_to(1'010);
    world.join(KeyAge::used);
    world.settle();
    ASSERT_TRUE(world.confirmed().empty());
    world.node().pay(mine_at(0), bezants(1));
    world.node().mine();
}

TEST(Following, AForkThatTakesOverKnowsTheOldBlocksThatWereProvedMeanwhile) {
    LightWorld world;
    forget_the_block_of_a_payment(world);
    Host& slow = world.add_host(eve);
    slow.node.cut(1'005);
    slow.node.mine_to(1'020);
    slow.ignores = [](const Question& asked) { return std::holds_alternative<GetHeaders>(asked); };
    world.restart();
    world.use(eve);
    world.run_for(seconds(5));
    ASSERT_EQ(world.confirmed().size(), 2U);
    world.wallet->source().remove_server(ada);
    // It would prove the payment once more, so only the wallet's own knowledge is left.
    slow.ignores = [](const Question& asked) { return std::holds_alternative<GetPayments>(asked); };
    world.run_for(seconds(5));
    ASSERT_EQ(world.wallet->stored().chain.tip().name(), slow.node.tip().name());
    EXPECT_EQ(world.balance().spendable, bezants(1));
}

TEST(Following, AServerWhoseChainChangesBetweenTwoRequestsIsNoLiar) {
    LightWorld world;
    world.node().mine_to(9);
    world.node().pay(mine_at(small_gap), bezants(1));
    world.node().mine_to(20);
    world.join(KeyAge::used);
    world.settle();
    world.node().pay(mine_at(0), bezants(1));
    world.node().mine();
    world.restart();
    world.hosts.at(ada).lie = [&](const Question&, Reply& reply) {
        const auto* sent = std::get_if<Payments>(&reply);
        if (sent == nullptr || sent->payments.empty() || sent->payments[0].height != Height{10} ||
            world.node().height() > 21)
            return;
        world.node().cut(15);
        world.node().mine_to(30);
    };
    world.settle();
    EXPECT_EQ(world.node().height(), 30U);
    EXPECT_EQ(world.problems(), Names{});
    world.expect_recount();
}

TEST(Following, ANewBlockChangesNeitherStateNorSumAndStopsNoPayment) {
    for (std::uint64_t seed = 0; seed < 8; ++seed) {
        LightWorld world{local_network(60, {{bezants(50), mine_at(0)}}), seed};
        world.add_host(eve);
        world.join(KeyAge::used);
        if (seed % 2 == 1) world.use(eve);
        world.settle();
        for (std::uint32_t round = 1; round < 4; ++round) {
            ASSERT_TRUE(world.wallet->pay(order_of(bezants(1)), world.now));
            world.node().pay(mine_at(round), Amount{100'000});
            world.node(eve).hear(world.node());
            world.turn();
            world.run_for(seconds(3));
            const auto sum = [&] {
                const WalletBalance all = world.balance();
                return all.spendable.value + all.waiting_change.value + all.waiting_incoming.value;
            };
            world.watch = [&, before = sum()] {
                EXPECT_EQ(world.state(), WalletState::up_to_date);
                EXPECT_EQ(world.problems(), Names{});
                EXPECT_EQ(sum(), before);
                EXPECT_TRUE(world.wallet->at(world.now).quote(order_of(bezants(20))));
            };
            world.node().mine();
            world.run_for(milliseconds(world.random.between(0, 200)));
            world.node(eve).hear(world.node());
            world.run_for(seconds(3));
            world.watch = {};
            world.expect_recount();
        }
    }
}

TEST(Following, ItSettlesThoughABlockComesWithEachRequest) {
    LightWorld world;
    world.node().mine();
    world.hosts.at(ada).lie = [&](const Question&, Reply&) { world.node().mine(); };
    world.join(KeyAge::used);
    world.settle();
    EXPECT_EQ(world.state(), WalletState::up_to_date);
}

TEST(Following, AfterASleepItIsNotUpToDateUntilItHasAskedAgain) {
    for (int steps = 0; steps < 8; ++steps) {
        LightWorld world;
        world.join(KeyAge::used);
        world.settle();
        world.node().mine();
        for (int i = 0; i < steps / 2; ++i) world.step();  // a reply may be on its way
        world.node().pay(mine_at(0), bezants(1));
        world.node().mine_to(10);
        world.now = world.now + seconds(3'600);
        if (steps % 2 == 1) world.wallet->source().wake();
        world.watch = [&] {
            if (world.state() == WalletState::up_to_date) world.expect_recount();
        };
        world.settle();
        EXPECT_EQ(world.state(), WalletState::up_to_date);
    }
}

TEST(Following, AReplyThatLayThereDuringASleepSaysNothingOfNow) {
    LightWorld world;
    world.join(KeyAge::used);
    world.settle();
    world.node().pay(mine_at(0), bezants(1));
    world.step();  // the server answers the request that waits
    world.node().mine_to(10);
    world.now = world.now + seconds(3'600);
    world.step();
    EXPECT_EQ(world.balance().waiting_incoming, bezants(1));
    EXPECT_EQ(world.state(), WalletState::catching_up);
    world.settle();
    world.expect_recount();
}

TEST(Following, AServerThatAnswersAtOnceIsAskedOnceASecond) {
    LightWorld world;
    world.hosts.at(ada).can_wait = false;
    world.join(KeyAge::used);
    world.run_for(seconds(20));
    EXPECT_LE(world.request_count, 22U);
}

TEST(Following, AServerThatCannotHoldRequestsIsPolled) {
    LightWorld world;
    world.hosts.at(ada).can_wait = false;
    world.hosts.at(ada).lie = [](const Question& asked, Reply& reply) {
        const auto* status = std::get_if<GetStatus>(&asked);
        if (status != nullptr && status->seen) reply = Refusal{Refusal::Why::busy};
    };
    world.join(KeyAge::used);
    world.settle();
    world.watch = [&] { EXPECT_EQ(world.state(), WalletState::up_to_date); };
    world.node().pay(mine_at(0), bezants(1));
    world.node().mine();
    world.run_for(seconds(60));
    world.expect_recount();
    EXPECT_LT(world.request_count, 30U);
}

TEST(Following, WithoutAServerOrNewBlocksItSaysSo) {
    LightWorld world{scheduled_network(TargetSchedule::asert)};
    world.join(KeyAge::used);
    world.settle();
    EXPECT_EQ(world.state(), WalletState::unsure);
    EXPECT_EQ(world.problems(), Names{"old_tip"});
    world.wallet->source().remove_server(ada);
    EXPECT_EQ(world.state(), WalletState::unsure);
    EXPECT_EQ(world.problems(), Names{"no_server"});
    EXPECT_FALSE(world.wallet->source().add_server({.server = "Ada/"}));
}

TEST(Following, ItsInvitationIsOneThatAServerConfirms) {
    LightWorld world;
    world.node().mine_to(2'050);
    world.join(KeyAge::used);
    world.settle();
    EXPECT_EQ(world.wallet->source().invitation(ada), world.node().invitation(ada, 1'000));
}

}  // namespace
}  // namespace bezant::light
