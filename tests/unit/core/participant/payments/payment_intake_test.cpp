// SPDX-License-Identifier: Apache-2.0
// What is requested, checked, reported and announced when payments come and go.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "core/participant/limits.hpp"
#include "core/participant/payments/payment_fetch.hpp"
#include "core/participant/payments/payment_relay.hpp"
#include "tests/support/second_signature.hpp"
#include "tests/unit/core/participant/with_a_peer.hpp"

namespace bezant::test {
namespace {

class PaymentArrival : public WithAPeer {
protected:
    explicit PaymentArrival(TestNetwork::Settings settings = {}) : WithAPeer(std::move(settings)) {
        network.witness = [this](std::size_t, const Event& event, Time) {
            if (const auto* timer = std::get_if<TimerFired>(&event)) fired.push_back(timer->timer);
        };
    }

    template <class Kind>
    static std::vector<TransactionIndex> named_in(const Stranger& stranger) {
        std::vector<TransactionIndex> all;
        for (const Kind& message : stranger.heard<Kind>())
            all.insert(all.end(), message.payments.begin(), message.payments.end());
        return all;
    }

    Transaction paying(const Spend& spend, std::uint64_t fee) {
        return make_payment(std::array{spend},
                            {{Amount{spend.coin.amount.value - fee}, self.owner}},
                            network.archive().parameters());
    }

    std::ptrdiff_t timers_fired(TimerKind kind, const Stranger& of) {
        return std::ranges::count(fired, Timer{.kind = kind, .peer = of.seen_as});
    }

    std::vector<Timer> fired;
};

TEST_F(PaymentArrival, SetsOneTimerForEachPeerButItsSender) {
    const auto listener = new_peer();
    bring(payment(0));
    bring(payment(1));
    network.run_for(seconds(10));
    EXPECT_EQ(timers_fired(TimerKind::announce_payments, *listener), 1);
    EXPECT_EQ(timers_fired(TimerKind::announce_payments, *peer), 0);
}

TEST_F(PaymentArrival, OfAPaymentInThePoolCostsNoWork) {
    says(Inventory{.payments = {known(payment(0))}});
    const TransactionIndex held = submit(payment(0));
    const auto checked = network.effects(0).charged.bytes;
    says(PaymentMessage{.payment = held});
    EXPECT_EQ(network.effects(0).charged.bytes, checked);
}

TEST_F(PaymentArrival, OfAnOrphanCostsItsSignatureOnlyWhenItIsAdopted) {
    const Transaction parent = paying(network.coin(0, 0), 1'000);
    bring(paying(coin_of(parent, 0, self), 1'000));
    EXPECT_EQ(network.effects(0).charged.signatures, 0U);
    bring(parent);
    EXPECT_EQ(network.effects(0).charged.signatures, 2U);
}

TEST_F(PaymentArrival, OfAnOrphanIsNotReportedWhenABlockConfirmsIt) {
    const Transaction parent = paying(network.coin(0, 0), 1'000);
    const Spend spend = coin_of(parent, 0, self);
    const Transaction child = paying(spend, 1'000);
    bring(child);
    bring(signed_anew(child, spend, "person 0", network.archive().parameters()));
    says(BlockMessage{.block = network.block_on(genesis_index, {parent, child})});
    EXPECT_EQ(network[0].chain().height(), Height{1});
    EXPECT_EQ(last("data_refused"), "");
}

TEST_F(PaymentArrival, ThatIsRefusedForAnotherReasonIsNoDoubleSpend) {
    submit(payment(0));
    network.mine(0);
    bring(make_payment(std::array{network.coin(0, 0)}, {{Amount{1}, other.owner}},
                       network.archive().parameters(), Height{100}));
    EXPECT_EQ(last("payment_refused"), "locked");
    EXPECT_TRUE(network.effects(0).of_kind("double_spend").empty());
}

TEST_F(PaymentArrival, ThatSpendsACoinOfAForgottenBlockIsRefusedWithoutARival) {
    const Transaction late = paying(network.coin(0, 0), 1'000);
    known(late);
    submit(payment(0));
    for (int i = 0; i < 3; ++i) network.mine(0);
    network.archive().forget_settled(network.tip(0), {});
    bring(late);
    EXPECT_EQ(last("payment_refused"), "coin_already_spent");
    EXPECT_TRUE(network.effects(0).of_kind("double_spend").empty());
}

TEST_F(PaymentArrival, InABlockTakesTheOutputsOfItsRivalOutOfTheWallet) {
    submit(paying(network.coin(0, 0), 1'000));
    says(BlockMessage{.block = network.block_on(genesis_index, {payment(0)})});
    EXPECT_EQ(network[0].wallet().coin_count(), 9U);
}

TEST_F(PaymentArrival, FromADisconnectedBlockIsIncomingAgain) {
    submit(paying(network.coin(0, 0), 0));
    network.happen(0, BlockSetAside{.block = network.mine(0), .is_aside = true});
    EXPECT_EQ(network[0].balance().incoming, bezants(1));
}

TEST_F(PaymentArrival, IsAwaitedFromTheNextAnnouncerThatHasRoom) {
    const Inventory news{.payments = {known(payment(0))}};
    const auto full = new_peer();
    const auto idle = new_peer();
    for (const auto& announcer : {peer, full, idle}) network.says(*announcer, news);
    for (std::size_t id = 0; id < waiting_payments_of_stranger_max + inventory_per_message_max;) {
        Inventory more;
        while (more.payments.size() < inventory_per_message_max) {
            const FullTransactionId name{sha256(as_bytes(std::to_string(id++))).bytes};
            more.payments.push_back(network.archive().name_transaction(name));
        }
        network.says(*full, more);
    }
    ASSERT_TRUE(full->connected);
    says(NotFound{.payments = news.payments, .blocks = {}});
    EXPECT_EQ(named_in<GetData>(*idle), news.payments);
}

TEST(OwnPayment, IsNotVerifiedWhileItsOrderWaits) {
    struct Counting final : DirectVerifier {
        void expect_valid(const PublicKey&, const Hash256&, const Signature&) override { ++later; }
        int later = 0;
    } verifier;
    TestNetwork model{1};
    Archive archive{model.archive().parameters(), verifier};
    Participant participant{archive, TestNetwork::person(0).key, {}, Random{1}};
    RecordedEffects effects{archive, {}};
    const PayOrder order{.order = 1, .to = {}, .amount = Amount{1}, .fee = {}};
    participant.handle(PaymentOrdered{order}, model.now(), effects);
    EXPECT_EQ(participant.mempool().size(), 1U);
    EXPECT_EQ(verifier.later, 1);
}

TEST(ExpectedPaymentSize, FallsByASixteenthOfTheDifferenceRoundedUp) {
    for (const auto& [sent, expected] :
         {std::pair{2'000U, 2'000U}, {1'699U, 1'699U}, {100U, 1'600U}, {99U, 1'599U}}) {
        Peer peer;
        peer.payment_bytes_expected = 1'700;
        update_expected_size(peer, sent);
        EXPECT_EQ(peer.payment_bytes_expected, expected);
    }
}

class TwoPaymentsInFlight : public PaymentArrival {
protected:
    TwoPaymentsInFlight() : PaymentArrival({.options = {.payments_in_flight_per_peer_max = 2}}) {
        for (std::size_t coin = 0; coin < 4; ++coin) all.push_back(known(payment(coin)));
        peer->answers_pings = false;
        says(Inventory{.payments = all});
    }

    /// The peer answers the first two requests after they were given up.
    void answer_late() {
        network.run_for(network.options().request_timeout + seconds(1));
        peer->inbox.clear();
        for (const TransactionIndex each : {all[0], all[1]}) says(PaymentMessage{.payment = each});
    }

    std::vector<TransactionIndex> all;
};

TEST_F(TwoPaymentsInFlight, CauseNoEmptyRequest) {
    says(Inventory{.payments = all});
    EXPECT_EQ(peer->heard<GetData>().size(), 1U);
}

TEST_F(TwoPaymentsInFlight, ThatComeLateAreFollowedByThoseThatNoOtherPeerHas) {
    const auto staying = new_peer();
    const auto leaving = new_peer();
    network.says(*staying, Inventory{.payments = {all[2]}});
    network.says(*leaving, Inventory{.payments = {all[3]}});
    network.hang_up(*leaving);
    answer_late();
    EXPECT_EQ(named_in<GetData>(*staying), std::vector{all[2]});
    EXPECT_EQ(named_in<GetData>(*peer), std::vector{all[3]});
}

/// A pool for two payments of 182 bytes, whose least fee rate has few bits, so it is not rounded.
class PoolOfTwo : public PaymentArrival {
protected:
    explicit PoolOfTwo(Duration interval = seconds(600))
        : PaymentArrival({.options = {.mempool = {.bytes_max = 2 * 182,
                                                  .fee_per_kilobyte_min = Amount{3 * 2'048}},
                                      .fee_floor_interval = interval}}) {}

    /// Raises the floor to the rate of this fee.
    void overfill(std::uint64_t fee) {
        for (std::size_t coin = 0; coin < 3; ++coin)
            submit(paying(network.coin(0, coin), fee + coin));
    }
};

TEST_F(PoolOfTwo, AnnouncesNoEvictedPayment) {
    overfill(2'000);
    network.run_for(seconds(10));
    EXPECT_EQ(named_in<Inventory>(*peer), network[0].mempool().payments());
}

TEST_F(PoolOfTwo, FetchesAnOrphanAgainThatWasEvictedWithItsParent) {
    for (std::size_t coin = 1; coin < 3; ++coin) submit(paying(network.coin(0, coin), 9'000));
    const Transaction parent = paying(network.coin(0, 0), 2'000);
    const TransactionIndex child = bring(paying(coin_of(parent, 0, self), 2'000));
    bring(parent);
    peer->inbox.clear();
    says(Inventory{.payments = {child}});
    EXPECT_EQ(named_in<GetData>(*peer), std::vector{child});
}

// A change that is sent soon always comes within half of the interval; others come later, too.
TEST_F(PoolOfTwo, IsInNoHurryToTellARiseByAThirdButTellsOfRoomAtOnce) {
    std::vector<std::shared_ptr<Stranger>> peers;
    while (peers.size() < 20) peers.push_back(new_peer());
    const auto told_soon = [&](Amount floor) {
        const auto count = [&] {
            return std::ranges::count_if(peers, [&](const std::shared_ptr<Stranger>& each) {
                return each->heard<FeeFloor>() == std::vector{FeeFloor{floor}};
            });
        };
        network.run_for(seconds(300));
        const auto soon = count();
        network.run_for(seconds(10'000));
        EXPECT_EQ(count(), 20);
        for (const auto& each : peers) each->inbox.clear();
        return soon;
    };
    overfill(1'500);
    EXPECT_LT(told_soon(Amount{4 * 2'048}), 20);
    network.mine(0);
    EXPECT_EQ(told_soon(Amount{3 * 2'048}), 20);
}

TEST_F(PoolOfTwo, SetsNoTimerForAChangeOfItsFloorThatRoundingHides) {
    overfill(1'130);
    ASSERT_GT(network[0].mempool().fee_floor(), Amount{3 * 2'048});
    network.run_for(seconds(10'000));
    EXPECT_EQ(timers_fired(TimerKind::fee_floor, *peer), 0);
}

class PoolOfTwoThatTellsNoFloor : public PoolOfTwo {
protected:
    PoolOfTwoThatTellsNoFloor() : PoolOfTwo(Duration{}) {}
};

TEST_F(PoolOfTwoThatTellsNoFloor, SetsNoTimerWhenItsFloorRises) {
    overfill(9'000);
    network.run_for(seconds(60));
    EXPECT_EQ(timers_fired(TimerKind::fee_floor, *peer), 0);
}

class AnnouncingAgain : public PaymentArrival {
protected:
    AnnouncingAgain() : PaymentArrival({.coins_each = 50}) {}

    void run_until_repeated() { network.run_for(network.options().ping_interval * 2 + seconds(1)); }
};

TEST_F(AnnouncingAgain, AllowsThePeerOneMoreRequest) {
    const GetData request{.payments = {submit(payment(0))}, .blocks = {}};
    run_until_repeated();
    ASSERT_EQ(peer->heard<Inventory>().size(), 2U);
    for (std::uint64_t i = 0; i < service_slack + 2; ++i) says(request);
    EXPECT_TRUE(peer->connected);
    says(request);
    EXPECT_FALSE(peer->connected);
}

TEST_F(AnnouncingAgain, EndsWithThePaymentThatCompletesHalfAMegabyte) {
    constexpr std::size_t count = 20;
    std::size_t left = 500'000;
    for (std::size_t coin = 0; coin < count; ++coin) {
        std::vector outputs(600, Output{Amount{1}, other.owner});
        while (coin == count - 1 && encoded_size_of_transaction(1, outputs.size()) < left)
            outputs.push_back({Amount{1}, other.owner});
        left -= encoded_size_of_transaction(1, outputs.size());
        submit(make_payment(std::array{network.coin(0, coin)}, outputs,
                            network.archive().parameters()));
    }
    ASSERT_EQ(left, 0U);
    submit(payment(count));
    run_until_repeated();
    ASSERT_EQ(peer->heard<Inventory>().size(), 2U);
    EXPECT_EQ(peer->heard<Inventory>().back().payments.size(), count);
}

TEST(MemoryOfThePaymentRelay, DoesNotGrowWithPaymentsThatHaveLeft) {
    PaymentRelay relay;
    const auto memory_after = [&](int times) {
        for (int i = 0; i < times; ++i) {
            relay.add(TransactionIndex{1});
            relay.remove(TransactionIndex{1});
        }
        return relay.memory_bytes();
    };
    const std::size_t before = memory_after(10);
    EXPECT_EQ(memory_after(1'000), before);
}

}  // namespace
}  // namespace bezant::test
