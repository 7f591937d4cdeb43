// SPDX-License-Identifier: Apache-2.0
// What a network reports through its hooks, and what is left of it when it stops.
#include <gmock/gmock.h>

#include <utility>

#include "tests/unit/node/peers/network_sides.hpp"

namespace bezant::node {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

class NetworkReportsTest : public NetworkTest {
protected:
    /// A second attempt to connect does not come within a test.
    static NetworkLimits slow_to_redial() {
        NetworkLimits limits = default_limits();
        limits.redial = {.first = seconds(3'600), .longest = seconds(3'600)};
        return limits;
    }
    /// An address that alice cannot reach, because she has banned its host.
    NetworkAddress out_of_reach() {
        alice_.banned = any_port.host;
        return bob_.listen();
    }

    Side alice_{loop_, "alice", slow_to_redial()};
    Side bob_{loop_, "bob"};
};

TEST_F(NetworkReportsTest, APeerIsOpenedThenAcceptedWithItsSecondMessageThenDropped) {
    ASSERT_TRUE(connect(alice_, bob_));
    const PeerId peer = bob_.only_peer();
    EXPECT_THAT(bob_.opened, ElementsAre(peer));
    for (std::size_t sent = 1; sent <= 3; ++sent) {
        alice_.network->send(alice_.only_peer(), Bytes(1));
        ASSERT_TRUE(until([&] { return bob_.messages.size() == sent; }));
        EXPECT_THAT(bob_.accepted, SizeIs(sent == 1 ? 0U : 1U));
    }
    bob_.network->disconnect(peer, Misconduct::flooding);
    bob_.network->disconnect(peer, Misconduct::silent);  // it is gone already
    EXPECT_THAT(bob_.dropped, ElementsAre(Misconduct::flooding));
}

TEST_F(NetworkReportsTest, AnUnreachablePeerIsTriedAndReportedOnce) {
    alice_.network->dial_once(out_of_reach());
    ASSERT_TRUE(until([&] { return !alice_.unreachable.empty(); }));
    EXPECT_THAT(alice_.unreachable, ElementsAre("its host is banned"));
    EXPECT_THAT(alice_.refusals, ElementsAre("its host is banned"));
}

TEST_F(NetworkReportsTest, TheNodeItselfIsNotCalledUnreachable) {
    alice_.network->dial_once(alice_.listen());
    ASSERT_TRUE(until([&] { return alice_.refusals.size() == 2; }));
    catch_up();
    EXPECT_THAT(alice_.unreachable, IsEmpty());
}

TEST_F(NetworkReportsTest, ASecondConnectionReplacesTheFirstWhicheverKeyIsSmaller) {
    for (const auto& names : {std::pair{"carol", "dave"}, std::pair{"dave", "carol"}}) {
        Side dialler{loop_, names.first};
        Side dialled{loop_, names.second};
        ASSERT_TRUE(connect(dialler, dialled));
        dialler.network->dial_once(dialled.network->listens_at().front());
        ASSERT_TRUE(until([&] { return dialled.opened.size() + dialled.refusals.size() == 2; }));
        EXPECT_THAT(dialled.refusals, IsEmpty());
    }
}

TEST_F(NetworkReportsTest, NothingIsQueuedForAPeerThatWasFoundTooSlow) {
    ASSERT_TRUE(greet(alice_, bob_));
    const PeerId peer = alice_.only_peer();
    for (int i = 0; i < 2; ++i) alice_.network->send(peer, Bytes(message_bytes));
    const PeerReport before = *alice_.network->find(peer);
    alice_.network->send(peer, Bytes(1));
    EXPECT_EQ(alice_.network->find(peer)->messages_sent, before.messages_sent);
    EXPECT_EQ(alice_.network->find(peer)->bytes_waiting, before.bytes_waiting);
}

TEST_F(NetworkReportsTest, ClosingLeavesNothingAndReportsNothing) {
    alice_.listen();
    alice_.network->keep_dialling(bob_.listen());
    ASSERT_TRUE(until([&] { return !alice_.opened.empty() && !bob_.opened.empty(); }));
    catch_up();
    for (Side* side : {&alice_, &bob_}) {
        side->network->close();
        EXPECT_THAT(side->network->listens_at(), IsEmpty());
        EXPECT_THAT(side->network->peers(), IsEmpty());
        EXPECT_THAT(side->network->dialled(), IsEmpty());
    }
    EXPECT_TRUE(runs_out_of_work());
    EXPECT_THAT(alice_.reasons, IsEmpty());
}

TEST_F(NetworkReportsTest, ADestroyedNetworkClosesItsConnections) {
    ASSERT_TRUE(greet(alice_, bob_));
    bob_.network.reset();
    EXPECT_TRUE(until([&] { return !alice_.lost.empty(); }));
}

TEST_F(NetworkReportsTest, AnInboundHandshakeThatEndsAfterClosingIsNotReported) {
    const NetworkAddress at_bob = bob_.listen();
    boost::asio::ip::tcp::socket mute{loop_};
    mute.connect({boost::asio::ip::address_v4::loopback(), at_bob.port});
    catch_up();
    bob_.network->close();
    mute.close();
    EXPECT_TRUE(runs_out_of_work());
    EXPECT_THAT(bob_.refusals, IsEmpty());
}

TEST_F(NetworkReportsTest, AnOutboundHandshakeThatEndsAfterClosingIsNotReported) {
    boost::asio::ip::tcp::acceptor mute{loop_, {boost::asio::ip::address_v4::loopback(), 0}};
    alice_.network->dial({.host = any_port.host, .port = mute.local_endpoint().port()});
    catch_up();
    alice_.network->close();
    mute.close();
    EXPECT_TRUE(runs_out_of_work());
    EXPECT_THAT(alice_.refusals, IsEmpty());
    EXPECT_THAT(alice_.failed, IsEmpty());
}

TEST_F(NetworkReportsTest, OneStopEndsTheWaitToRedialHoweverOftenThePeerWasNamed) {
    const NetworkAddress address = out_of_reach();
    for (int i = 0; i < 2; ++i) alice_.network->keep_dialling(address);
    catch_up();
    EXPECT_THAT(alice_.unreachable, SizeIs(1));
    EXPECT_TRUE(alice_.network->stop_dialling(address));
    bob_.network->close();
    EXPECT_TRUE(runs_out_of_work());
}

TEST_F(NetworkReportsTest, AStopDuringAnAttemptLeavesNoWaitToRedial) {
    boost::asio::ip::tcp::acceptor mute{loop_, {boost::asio::ip::address_v4::loopback(), 0}};
    const NetworkAddress address{.host = any_port.host, .port = mute.local_endpoint().port()};
    alice_.network->keep_dialling(address);
    catch_up();
    EXPECT_TRUE(alice_.network->stop_dialling(address));
    mute.close();
    EXPECT_TRUE(runs_out_of_work());
}

TEST_F(NetworkReportsTest, APeerIsNotRedialledWhileItIsConnected) {
    bob_.network->keep_dialling(alice_.listen());
    ASSERT_TRUE(until([&] { return !alice_.opened.empty() && !bob_.opened.empty(); }));
    alice_.banned = bob_.banned = any_port.host;  // another attempt would be refused at once
    loop_.run_for(std::chrono::milliseconds(20));
    catch_up();
    EXPECT_THAT(bob_.refusals, IsEmpty());
}

}  // namespace
}  // namespace bezant::node
