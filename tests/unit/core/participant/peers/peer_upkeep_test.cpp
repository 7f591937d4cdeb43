// SPDX-License-Identifier: Apache-2.0
// Dials, pings, credit and clocks of peers, with each event at a moment that the test chooses.
#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

#include "core/participant/event_handling.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/clock_comparison.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"
#include "tests/support/network_addresses.hpp"
#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

/// One participant. No timer fires and no dial ends by itself.
class PeerUpkeep : public testing::Test {
protected:
    void begin(const ParticipantOptions& options = {}) {
        self = std::make_unique<ParticipantState>(
            facts.archive(), std::make_unique<SigningKey>(TestNetwork::person(0).key), options,
            Random{1}, std::nullopt);
        dialled.clear();
    }
    /// With one slot, which a dial keeps, and a feeler at every occasion. One address can be tried.
    void begin_with_feelers() {
        begin({.outbound_slots = 1,
               .feeler_interval = ParticipantOptions{}.dial_interval,
               .address_book = {.tried_buckets = 1, .bucket_places = 1}});
        give(first);
    }
    template <class Kind>
    void happen(const Kind& event) {
        Turn turn{*self, now, effects};
        on_event(turn, event);
        remove_dropped_peers(turn);
    }
    void give(const NetworkAddress& address) { happen(AddressesGiven{{address}}); }
    void tend_after(Duration span) {
        now = now + span;
        happen(TimerFired{{.kind = TimerKind::tend_peers, .peer = {}}});
    }
    void says(PeerId peer, Message message) { happen(MessageArrived{peer, std::move(message)}); }
    /// Connects a peer: the one dialled at this address, or else an inbound one.
    PeerId connect(std::optional<NetworkAddress> address = std::nullopt) {
        const PeerId peer{--last_id};
        happen(PeerConnected{.peer = peer, .outbound = address.has_value(), .address = address});
        return peer;
    }
    PeerId greet(std::optional<NetworkAddress> address = std::nullopt) {
        const PeerId peer = connect(address);
        says(peer, facts.hello());
        says(peer, Headers{});
        return peer;
    }
    /// Writes into the book that the address has just answered.
    void has_answered(const NetworkAddress& address) {
        self->addresses.add({.address = address, .heard_at = seconds_of(now)}, address, {}, now,
                            self->address_random);
        self->addresses.succeeded(address, now);
    }
    void time_out(PeerId peer) {
        now = now + self->options.request_timeout;
        happen(TimerFired{{.kind = TimerKind::request_timeout, .peer = peer}});
    }
    void pong(PeerId peer) { says(peer, Pong{.nonce = sent.heard<Ping>().back().nonce}); }
    [[nodiscard]] bool is_connected(PeerId peer) const { return self->peers.find(peer) != nullptr; }
    /// The peer answers that its clock is so many seconds ahead of ours.
    void shows_clock(PeerId peer, std::int64_t ahead) {
        using enum ClockMessage::Role;
        for (const auto role : {statement, answer})
            says(peer, ClockMessage{now + seconds(ahead), role});
    }

    const NetworkAddress first = address_in(1, 1);
    const NetworkAddress second = address_in(2, 1);
    const NetworkAddress third = address_in(3, 1);
    TestNetwork facts{1};
    Time now = facts.now();
    std::uint32_t last_id = 100;  ///< ids descend, so that their order is not that of age
    Stranger sent;                ///< has the messages to all peers
    std::vector<TimerKind> timers;
    std::vector<NetworkAddress> dialled;
    RecordedEffects effects{
        facts.archive(),
        {.send = [this](PeerId, const Message& message) { sent.inbox.push_back(message); },
         .disconnect = [](PeerId) {},
         .set_timer = [this](Timer timer, Time) { timers.push_back(timer.kind); },
         .dial = [this](const NetworkAddress& address) { dialled.push_back(address); }}};
    std::unique_ptr<ParticipantState> self;
};

TEST_F(PeerUpkeep, DialsAnAnchorThatIsNotInTheBook) {
    begin({.outbound_slots = 1});
    self->outbound.anchors = {first};
    happen(Started{});
    EXPECT_EQ(dialled, std::vector{first});
}

TEST_F(PeerUpkeep, LetsAnAddressRestForExactlyAMinute) {
    begin({.outbound_slots = 4});
    give(first);
    happen(DialFailed{first});
    tend_after({});
    tend_after(seconds(59));
    EXPECT_EQ(dialled.size(), 1U);
    tend_after(seconds(1));
    EXPECT_EQ(dialled.size(), 2U);
}

TEST_F(PeerUpkeep, CountsAFailureOnlyWithTwoPeersOrAllOtherSlotsFilled) {
    for (const std::size_t slots : {1U, 2U, 3U, 4U}) {
        begin({.outbound_slots = slots, .feeler_interval = {}});
        for (std::uint32_t reached = 0; reached < slots; ++reached) {
            const NetworkAddress address = address_in(reached, 1);
            give(address);
            const bool counts = reached >= 2 || reached + 1 == slots;
            EXPECT_EQ(self->addresses.find(address)->failures, counts ? 1U : 0U)
                << reached << " of " << slots;
            greet(address);
        }
    }
}

TEST_F(PeerUpkeep, SendsNoFeelerWithoutSlots) {
    begin({.feeler_interval = ParticipantOptions{}.dial_interval});
    give(first);
    EXPECT_TRUE(dialled.empty());
}

TEST_F(PeerUpkeep, SendsOneFeelerAtATime) {
    begin_with_feelers();
    give(second);
    give(third);
    EXPECT_EQ(dialled, (std::vector{first, second}));
    const PeerId feeler = connect(second);
    tend_after(seconds(5));
    EXPECT_EQ(dialled.size(), 2U);
    says(feeler, facts.hello());
    tend_after(seconds(5));
    EXPECT_EQ(dialled, (std::vector{first, second, third}));
}

TEST_F(PeerUpkeep, SetsNoTimerForAFeelerThatHasAnswered) {
    begin_with_feelers();
    give(second);
    const PeerId feeler = connect(second);
    timers.clear();
    says(feeler, facts.hello());
    EXPECT_FALSE(is_connected(feeler));
    EXPECT_TRUE(timers.empty());
}

TEST_F(PeerUpkeep, SetsNoTimerForAPeerThatItRefuses) {
    begin({.inbound_slots = 1});
    EXPECT_TRUE(is_connected(connect()));
    timers.clear();
    EXPECT_FALSE(is_connected(connect()));
    EXPECT_TRUE(timers.empty());
}

TEST_F(PeerUpkeep, AsksForUnrequestedCompactBlocksOnlyIfBothSidesReadThem) {
    for (const BlockRelay relay : {BlockRelay::headers, BlockRelay::compact}) {
        for (const bool reads : {false, true}) {
            begin({.block_relay = relay});
            const PeerId peer = greet();
            if (reads) says(peer, SendCompact{.unasked = false});
            const BlockIndex block = facts.block_on(genesis_index);
            says(peer, Headers{.headers = {block}});
            sent.inbox.clear();
            says(peer, BlockMessage{.block = block});
            ASSERT_EQ(self->chain.tip(), block);
            EXPECT_EQ(sent.heard<SendCompact>().size(),
                      relay == BlockRelay::compact && reads ? 1U : 0U);
        }
    }
}

TEST_F(PeerUpkeep, SendsNoEmptyInventoryToAPeerThatWantsNoneOfThePayments) {
    begin({.announce_interval = {}});
    says(greet(), FeeFloor{.fee_per_kilobyte = bezants(1)});
    const TransactionIndex payment =
        facts.archive().add_transaction(facts.payment(0, 0, TestNetwork::person(1).owner));
    happen(PaymentSubmitted{payment});
    ASSERT_TRUE(self->pool.contains(payment));
    EXPECT_TRUE(sent.heard<Inventory>().empty());
}

TEST_F(PeerUpkeep, WaitsAMinuteForTheHelloOfDialledPeersOnly) {
    begin_with_feelers();
    give(second);
    const std::vector peers{connect(first), connect(second)};
    const PeerId inbound = connect();
    tend_after(hello_wait_max);
    for (const PeerId peer : peers) EXPECT_TRUE(is_connected(peer));
    tend_after(microseconds(1));
    for (const PeerId peer : peers) EXPECT_FALSE(is_connected(peer));
    EXPECT_TRUE(is_connected(inbound));
}

TEST_F(PeerUpkeep, TestsAContestedAddressAndReplacesItIfItFails) {
    begin_with_feelers();
    has_answered(second);
    now = now + seconds(5 * 3'600);
    has_answered(third);
    tend_after(seconds(5));
    EXPECT_EQ(dialled, (std::vector{first, second}));
    happen(DialFailed{second});
    tend_after(seconds(61));
    EXPECT_TRUE(self->addresses.find(third)->tried);
}

TEST_F(PeerUpkeep, AContestedAddressKeepsItsSlotWhileItIsConnected) {
    begin_with_feelers();
    greet(first);
    now = now + seconds(5 * 3'600);
    has_answered(second);
    tend_after(seconds(5));
    tend_after(seconds(3'600));
    EXPECT_TRUE(self->addresses.find(first)->tried);
    EXPECT_EQ(std::ranges::count(dialled, first), 1);
}

TEST_F(PeerUpkeep, TheAnchorsAreTheLongestConnectedPeers) {
    begin({.outbound_slots = 3});
    for (const NetworkAddress& address : {first, second, third}) {
        give(address);
        greet(address);
        now = now + seconds(1);
    }
    EXPECT_EQ(anchors_of(*self), (std::vector{first, second}));
}

TEST_F(PeerUpkeep, AsksALaggingPeerAfterTwentyMinutesForWhatFollowsTheParentOfTheTip) {
    begin({.outbound_slots = 1, .dial_interval = seconds(600), .feeler_interval = {}});
    give(first);
    greet(first);
    happen(BlockGranted{});
    const BlockIndex parent = self->chain.tip();
    happen(BlockGranted{});
    tend_after({});
    sent.inbox.clear();
    tend_after(seconds(600));
    EXPECT_TRUE(sent.heard<GetHeaders>().empty());
    tend_after(seconds(600));
    EXPECT_EQ(sent.heard<GetHeaders>().at(0).locator.at(0), parent);
}

TEST_F(PeerUpkeep, APongAtOnceGivesAPingTimeOfZero) {
    begin({.inbound_slots = 5});
    const PeerId peer = greet();
    pong(peer);
    EXPECT_EQ(self->peers.find(peer)->ping_time, Duration{});
}

TEST_F(PeerUpkeep, SetsNoTimerForRequestsWhenAllAreAnswered) {
    begin();
    const PeerId peer = greet();
    timers.clear();
    time_out(peer);
    EXPECT_TRUE(timers.empty());
}

TEST_F(PeerUpkeep, APongProvesThatAPaymentWasWithheldAndLetsRequestsGoOn) {
    begin();
    const PeerId peer = greet();
    const auto announce = [&](std::size_t coin) {
        const TransactionIndex payment =
            facts.archive().add_transaction(facts.payment(0, coin, TestNetwork::person(9).owner));
        says(peer, Inventory{.payments = {payment}});
        return payment;
    };
    announce(0);
    time_out(peer);
    const TransactionIndex later = announce(1);
    ASSERT_EQ(sent.heard<GetData>().size(), 1U);
    pong(peer);
    EXPECT_EQ(self->peers.find(peer)->score, conduct_score(Misconduct::withheld_data));
    EXPECT_EQ(sent.heard<GetData>().at(1).payments, std::vector{later});
}

TEST_F(PeerUpkeep, AsksForAWithheldBlockAgainAfterThePong) {
    begin();
    const PeerId peer = greet();
    const std::vector chain{facts.block_on(genesis_index)};
    says(peer, Headers{.headers = chain});
    time_out(peer);
    ASSERT_EQ(sent.heard<GetData>().size(), 1U);
    pong(peer);
    EXPECT_EQ(sent.heard<GetData>().at(1).blocks, chain);
}

TEST_F(PeerUpkeep, CreditForUselessMessagesReturnsOnceWithTime) {
    begin();
    Peer& peer = *self->peers.find(connect());
    const auto survives = [&](std::uint64_t messages) {
        Turn turn{*self, now, effects};
        charge_useless_message(turn, peer, messages);
        return !peer.dropped;
    };
    EXPECT_TRUE(survives(20'000));
    now = now + seconds(1);
    EXPECT_TRUE(survives(1'000));
    EXPECT_FALSE(survives(1));
}

TEST_F(PeerUpkeep, ToleratesAClockAsFarAheadAsABlockMayBe) {
    begin();
    const std::int64_t most = facts.archive().parameters().future_seconds_max;
    shows_clock(greet(), most);
    EXPECT_EQ(self->clock_difference, Duration{});
    begin();
    shows_clock(greet(), most + 1);
    EXPECT_EQ(self->clock_difference, seconds(most + 1));
}

TEST_F(PeerUpkeep, OneWrongClockOfThreeIsNotReportedWhicheverItIs) {
    for (std::size_t wrong = 0; wrong < 3; ++wrong) {
        begin();
        const std::vector peers{greet(), greet(), greet()};
        for (const PeerId peer : peers) shows_clock(peer, 0);
        shows_clock(peers[wrong], 86'400);
        EXPECT_EQ(self->clock_difference, Duration{}) << wrong;
    }
}

TEST_F(PeerUpkeep, ANewPeerGetsTheLowestFreeSlot) {
    begin();
    const std::vector peers{connect(), connect(), connect(), connect()};
    for (const std::size_t i : {2U, 0U, 3U, 1U}) happen(PeerDisconnected{peers[i]});
    for (std::uint32_t slot = 0; slot < 4; ++slot)
        EXPECT_EQ(self->peers.find(connect())->slot, slot);
}

}  // namespace
}  // namespace bezant::test
