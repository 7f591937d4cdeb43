// SPDX-License-Identifier: Apache-2.0
// Whether a participant notices that a peer is gone.
#include <gtest/gtest.h>

#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/liveness.hpp"
#include "core/participant/turn.hpp"
#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

class Liveness : public testing::Test {
protected:
    void SetUp() override { network.says(*stranger, Headers{}); }

    TestNetwork network{1};
    std::shared_ptr<Stranger> stranger = network.stranger(0);
};

TEST_F(Liveness, PingsAQuietPeer) {
    network.run_for(seconds(121));
    EXPECT_EQ(stranger->heard<Ping>().size(), 0U) << "it sent a message in the first interval";
    network.run_for(seconds(120));
    EXPECT_EQ(stranger->heard<Ping>().size(), 1U);
    network.run_for(seconds(3'000));
    EXPECT_TRUE(stranger->connected);
}

TEST_F(Liveness, DoesNotPingAnActivePeer) {
    for (int i = 0; i < 20; ++i) {
        network.run_for(seconds(60));
        network.says(*stranger, Ping{.nonce = 1});
    }
    EXPECT_EQ(stranger->heard<Ping>().size(), 0U);
}

TEST_F(Liveness, DisconnectsASilentPeer) {
    stranger->answers_pings = false;
    network.run_for(silence_max);
    EXPECT_TRUE(stranger->connected);
    network.run_for(seconds(300));
    EXPECT_FALSE(stranger->connected);
    EXPECT_EQ(network.effects(0).of_kind("peer_dropped").at(0).detail, "silent");
}

TEST_F(Liveness, SettingTheClockDisconnectsNoPeer) {
    network.run_for(seconds(200));
    network.set_clock_ahead(0, seconds(7'200));
    network.run_for(seconds(600));
    EXPECT_TRUE(stranger->connected);
    network.set_clock_ahead(0, seconds(-7'200));
    network.run_for(seconds(600));
    EXPECT_TRUE(stranger->connected);
}

TEST(RequestTimeout, BelowAMillisecondIsNotRoundedUp) {
    ParticipantOptions options;
    options.request_timeout = microseconds(300);
    TestNetwork network{1, {.options = options}};
    const auto silent = network.stranger(0);  // it is asked for headers
    network.run_for(microseconds(299));
    EXPECT_TRUE(silent->heard<Ping>().empty());
    network.run_for(microseconds(1));
    EXPECT_EQ(silent->heard<Ping>().size(), 1U);
}

TEST(Clock, SetBackDuringAPingGivesNoPingTime) {
    TestNetwork network{1};
    ParticipantState self{network.archive(),
                          std::make_unique<SigningKey>(TestNetwork::person(0).key),
                          {},
                          Random{1},
                          {}};
    RecordedEffects effects{network.archive(),
                            {.send = [](PeerId, const Message&) {},
                             .disconnect = [](PeerId) {},
                             .set_timer = [](Timer, Time) {}}};
    Peer& peer = self.peers.add(PeerId{1});
    const auto ping_time_at = [&](std::int64_t second) {
        peer.pinged_at = from_unix_seconds(100);
        Turn turn{self, from_unix_seconds(second), effects};
        process_pong(turn, peer);
        return peer.ping_time;
    };
    EXPECT_EQ(ping_time_at(99), std::nullopt);
    EXPECT_EQ(ping_time_at(103), seconds(3));
    EXPECT_EQ(ping_time_at(102), seconds(2));
    EXPECT_EQ(ping_time_at(109), seconds(2)) << "the shortest counts";
}

TEST(Clock, SetBackDoesNotHideAnOverdueAnswer) {
    TestNetwork network{1};
    const auto chain = network.chain_on(genesis_index, 1);
    const auto silent = network.stranger(0);
    network.says(*silent, Headers{.headers = chain});
    network.set_clock_ahead(0, seconds(-3'600));
    silent->answers_pings = false;
    const auto other = network.stranger(0);
    network.says(*other, Headers{.headers = chain});
    network.run_for(seconds(3'700));
    EXPECT_FALSE(other->heard<GetData>().empty());
}

}  // namespace
}  // namespace bezant::test
