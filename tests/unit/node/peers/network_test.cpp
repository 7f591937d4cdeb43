// SPDX-License-Identifier: Apache-2.0
// Connections without a ledger: two or more networks in one event loop, on loopback sockets.
#include "node/peers/network.hpp"

#include <gmock/gmock.h>

#include "tests/unit/node/peers/network_sides.hpp"

namespace bezant::node {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

TEST_F(NetworkTest, CarriesMessagesBothWaysInOrder) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    bob.echoes = true;
    ASSERT_TRUE(connect(alice, bob));
    EXPECT_TRUE(alice.connections.front().outbound);
    EXPECT_FALSE(bob.connections.front().outbound);
    EXPECT_EQ(alice.network->peers().front().identity, bob.key());
    std::vector<Bytes> sent;
    for (std::size_t i = 0; i < 2'000; ++i) {
        sent.emplace_back(1 + i * i % 1'000, static_cast<Byte>(i));
        alice.network->send(alice.only_peer(), sent.back());
    }
    ASSERT_TRUE(until([&] { return alice.messages.size() == sent.size(); }));
    EXPECT_EQ(bob.messages, sent);
    EXPECT_EQ(alice.messages, sent);
    const PeerReport about = alice.network->peers().front();
    EXPECT_EQ(about.messages_sent, sent.size());
    EXPECT_EQ(about.messages_received, sent.size());
    EXPECT_EQ(about.bytes_sent, about.bytes_received);
    EXPECT_EQ(about.bytes_waiting, 0U);
}

TEST_F(NetworkTest, ReportsTheEndOfAConnectionOnce) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    ASSERT_TRUE(connect(alice, bob));
    const PeerId peer = bob.only_peer();
    alice.network->disconnect(alice.only_peer(), Misconduct::flooding);
    ASSERT_TRUE(until([&] { return !bob.lost.empty(); }));
    EXPECT_THAT(bob.lost, ElementsAre(peer));
    EXPECT_THAT(bob.network->peers(), IsEmpty());
    EXPECT_THAT(alice.lost, IsEmpty());
    EXPECT_THAT(alice.reasons, ElementsAre(std::string{to_text(Misconduct::flooding)}));
}

TEST_F(NetworkTest, ReportsAFailedAttemptToConnect) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    const NetworkAddress address = bob.listen();
    bob.network->close();
    alice.network->dial(address);
    ASSERT_TRUE(until([&] { return !alice.failed.empty(); }));
    EXPECT_THAT(alice.failed, ElementsAre(address));
}

TEST_F(NetworkTest, SendsLargeBlocksOneAfterTheOther) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    ASSERT_TRUE(greet(alice, bob));
    const PeerId peer = alice.only_peer();
    for (std::uint32_t i = 0; i < 100; ++i) alice.network->send_block(peer, BlockIndex{i});
    EXPECT_LT(alice.network->find(peer)->bytes_waiting, 10'000U);
    EXPECT_THAT(alice.blocks_asked, IsEmpty());
    ASSERT_TRUE(until([&] { return bob.messages.size() == 10; }));
    // Only the system's buffers and the current write hold bytes; this is far less than the rest.
    EXPECT_LT(alice.blocks_asked.size(), 20U);
}

/// Payments that together are larger than the limit for queued bytes.
TEST_F(NetworkTest, SendsManyLargePaymentsAndBlocksBeforeThem) {
    constexpr std::size_t payments = 500;
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    ASSERT_TRUE(greet(alice, bob));
    const PeerId peer = alice.only_peer();
    for (std::size_t i = 0; i < payments; ++i) alice.network->send_payment(peer, {});
    EXPECT_LT(alice.network->find(peer)->bytes_waiting, 100 * payments);
    alice.network->send_block(peer, BlockIndex{7});
    alice.network->send_pong(peer, Bytes(9));
    ASSERT_TRUE(until([&] { return bob.messages.size() == payments + 2; }));
    EXPECT_THAT(alice.lost, IsEmpty());
    EXPECT_THAT(bob.messages.front(), SizeIs(4'000'000));
    EXPECT_THAT(bob.messages.back(), SizeIs(9));
}

// Both sides send more than the system's buffers hold, and receive while most of it is still
// queued.
TEST_F(NetworkTest, ReadsWhileBothSidesSendMuch) {
    constexpr std::size_t count = 40;
    NetworkLimits limits = default_limits();
    limits.connection.waiting_bytes_max = 2 * count * 1'000'000;
    Side alice{loop_, "alice", limits};
    Side bob{loop_, "bob", limits};
    ASSERT_TRUE(greet(alice, bob));
    for (std::size_t i = 0; i < count; ++i) {
        alice.network->send(alice.only_peer(), Bytes(1'000'000));
        bob.network->send(bob.only_peer(), Bytes(1'000'000));
    }
    EXPECT_TRUE(until([&] { return alice.messages.size() + bob.messages.size() == 2 * count; }));
    EXPECT_THAT(alice.lost, IsEmpty());
}

TEST_F(NetworkTest, DisconnectsAPeerThatReadsTooSlowly) {
    NetworkLimits limits = default_limits();
    limits.connection.waiting_bytes_max = 1'000'000;
    Side alice{loop_, "alice", limits};
    Side bob{loop_, "bob"};
    ASSERT_TRUE(greet(alice, bob));
    const auto waiting = [&] { return alice.network->peers().front().bytes_waiting; };
    // One message of maximum length, and others.
    alice.network->send(alice.only_peer(), Bytes(message_bytes));
    alice.network->send(alice.only_peer(), Bytes(900'000));
    EXPECT_GT(waiting(), message_bytes + 900'000);
    for (std::size_t i = 0; i < 10; ++i) alice.network->send(alice.only_peer(), Bytes(900'000));
    EXPECT_LE(waiting(), message_bytes + 1'000'000);
    EXPECT_THAT(alice.lost, IsEmpty()) << "the event must not come from within the call";
    ASSERT_TRUE(until([&] { return !alice.lost.empty(); }));
    EXPECT_THAT(alice.reasons, ElementsAre("it reads too slowly"));
}

TEST_F(NetworkTest, DisconnectsAPeerThatRequestsTooMuch) {
    NetworkLimits limits = default_limits();
    limits.connection.waiting_bytes_max = 1'000'000;
    Side alice{loop_, "alice", limits};
    Side bob{loop_, "bob"};
    ASSERT_TRUE(greet(alice, bob));
    for (std::size_t i = 0; i < 200'000; ++i) {
        alice.network->send_payment(alice.only_peer(), {});
        ASSERT_LE(alice.network->peers().front().bytes_waiting, message_bytes + 1'000'000);
    }
    ASSERT_TRUE(until([&] { return !alice.lost.empty(); }));
    EXPECT_THAT(alice.reasons, ElementsAre("it reads too slowly"));
}

TEST_F(NetworkTest, KeepsOneConnectionBetweenTwoNodes) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    const NetworkAddress at_alice = alice.listen();
    const NetworkAddress at_bob = bob.listen();
    alice.network->keep_dialling(at_bob);
    bob.network->keep_dialling(at_alice);
    Side& less = alice.key() < bob.key() ? alice : bob;
    // Whatever the order of attempts, the connection that remains was opened by the node with the
    // smaller key.
    const auto settled = [&] {
        return alice.network->peers().size() == 1 && bob.network->peers().size() == 1 &&
               less.network->peers().front().outbound;
    };
    ASSERT_TRUE(until(settled));
    const std::size_t refusals = alice.refusals.size() + bob.refusals.size();
    ASSERT_TRUE(until([&] { return alice.refusals.size() + bob.refusals.size() > refusals + 3; }));
    EXPECT_TRUE(settled());
}

TEST_F(NetworkTest, KeepsTheNewerOfTwoConnectionsFromTheSameSide) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    const NetworkAddress at_bob = bob.listen();
    alice.network->dial(at_bob);
    ASSERT_TRUE(until([&] { return bob.connections.size() == 1; }));
    const PeerId first = bob.only_peer();
    alice.network->dial(at_bob);
    ASSERT_TRUE(until([&] { return !alice.failed.empty(); })) << "only an operator dials it again";
    alice.network->dial_once(at_bob);
    ASSERT_TRUE(until([&] { return bob.connections.size() == 2; }));
    EXPECT_THAT(bob.lost, ElementsAre(first));
    EXPECT_THAT(bob.network->peers(), SizeIs(1));
}

TEST_F(NetworkTest, ReconnectsUntilItIsStopped) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    const NetworkAddress at_bob = bob.listen();
    alice.network->keep_dialling(at_bob);
    for (std::size_t i = 1; i <= 4; ++i) {
        ASSERT_TRUE(until([&] {
            return bob.connections.size() == i && !bob.network->peers().empty();
        })) << i;
        bob.network->close_connection(bob.only_peer(), {"a test"});
    }
    EXPECT_THAT(alice.network->dialled(), ElementsAre(at_bob));
    EXPECT_TRUE(alice.network->stop_dialling(at_bob));
    EXPECT_FALSE(alice.network->stop_dialling(at_bob));
    EXPECT_THAT(alice.network->dialled(), IsEmpty());
    // If alice still dialled bob, it would have connected again by the time carol was connected
    // this often.
    Side carol{loop_, "carol"};
    alice.network->keep_dialling(carol.listen());
    for (std::size_t i = 1; i <= 8; ++i) {
        ASSERT_TRUE(until([&] { return carol.connections.size() == i; }));
        carol.network->close_connection(carol.connections.back().peer, {"a test"});
    }
    EXPECT_EQ(bob.connections.size(), 4U);
}

// If the delay kept doubling, the last dials would come after minutes.
TEST_F(NetworkTest, ReconnectsAtOnceAfterALastingConnection) {
    NetworkLimits limits = default_limits();
    limits.redial = {.first = milliseconds(1), .longest = seconds(3'600), .lasting = Duration{}};
    Side alice{loop_, "alice", limits};
    Side bob{loop_, "bob"};
    alice.network->keep_dialling(bob.listen());
    for (std::size_t i = 1; i <= 18; ++i) {
        ASSERT_TRUE(until([&] {
            return bob.connections.size() == i && !bob.network->peers().empty();
        })) << i;
        bob.network->close_connection(bob.only_peer(), {"a test"});
    }
}

TEST_F(NetworkTest, ConnectsOnlyOnceIfAsked) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    const NetworkAddress at_bob = bob.listen();
    alice.network->dial_once(at_bob);
    ASSERT_TRUE(until([&] { return bob.connections.size() == 1; }));
    EXPECT_THAT(alice.network->dialled(), IsEmpty());
    bob.network->close_connection(bob.only_peer(), {"a test"});
    ASSERT_TRUE(until([&] { return alice.lost.size() == 1; }));
    // If alice dialled bob again, it would have done so by the time that carol is connected.
    Side carol{loop_, "carol"};
    alice.network->dial(carol.listen());
    ASSERT_TRUE(until([&] { return carol.connections.size() == 1; }));
    EXPECT_EQ(bob.connections.size(), 1U);
}

TEST_F(NetworkTest, RetriesAfterAFailedAttempt) {
    Side alice{loop_, "alice"};
    NetworkAddress at_bob;
    {
        Side bob{loop_, "bob"};
        at_bob = bob.listen();
    }
    alice.network->keep_dialling(at_bob);
    ASSERT_TRUE(until([&] { return alice.refusals.size() >= 2; }));
    Side bob{loop_, "bob"};
    ASSERT_TRUE(bob.network->listen({at_bob}));
    EXPECT_TRUE(until([&] { return bob.connections.size() == 1; }));
}

TEST_F(NetworkTest, ADialToABannedHostFailsOnlyAfterTheCallHasReturned) {
    Side alice{loop_, "alice"};
    alice.banned = any_port.host;
    boost::asio::post(loop_, [&] {
        alice.network->dial(any_port);
        EXPECT_TRUE(alice.failed.empty());
    });
    EXPECT_TRUE(until([&] { return !alice.failed.empty(); }));
}

TEST_F(NetworkTest, RefusesABannedHost) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    bob.banned = any_port.host;
    const NetworkAddress at_bob = bob.listen();
    alice.network->dial(at_bob);
    ASSERT_TRUE(until([&] { return !alice.failed.empty(); }));
    EXPECT_THAT(bob.refusals, ElementsAre(refusals::banned.for_operator));
    bob.network->dial(alice.listen());
    ASSERT_TRUE(until([&] { return !bob.failed.empty(); }));
    EXPECT_THAT(bob.connections, IsEmpty());
}

TEST_F(NetworkTest, ClosesAllConnectionsWithAHost) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    Side carol{loop_, "carol"};
    const NetworkAddress at_bob = bob.listen();
    for (Side* dialler : {&alice, &carol}) dialler->network->dial(at_bob);
    ASSERT_TRUE(until([&] { return bob.connections.size() == 2; }));
    bob.network->close_connections_with(any_port.host, {"a test"});
    EXPECT_THAT(bob.network->peers(), IsEmpty());
    EXPECT_THAT(bob.lost, SizeIs(2));
}

TEST_F(NetworkTest, LimitsInboundConnections) {
    NetworkLimits limits = default_limits();
    limits.inbound.inbound_max = 3;
    Side bob{loop_, "bob", limits};
    const NetworkAddress at_bob = bob.listen();
    std::vector<std::unique_ptr<Side>> diallers;
    for (const char* const name : {"1", "2", "3"}) {
        diallers.push_back(std::make_unique<Side>(loop_, name));
        diallers.back()->network->dial(at_bob);
    }
    ASSERT_TRUE(until([&] { return bob.connections.size() == 3; }));
    Side late{loop_, "late"};
    late.network->dial(at_bob);
    ASSERT_TRUE(until([&] { return !late.failed.empty(); }));
    EXPECT_THAT(bob.refusals, ElementsAre(refusals::no_room.for_operator));
}

TEST_F(NetworkTest, LimitsConcurrentHandshakes) {
    NetworkLimits limits = default_limits();
    limits.inbound.handshakes_max = 2;
    limits.handshake_time_max = milliseconds(200);
    Side bob{loop_, "bob", limits};
    const auto at_bob =
        bob.network->listen({any_port})
            ? boost::asio::ip::tcp::endpoint{boost::asio::ip::address_v4::loopback(),
                                             bob.network->listens_at()[0].port}
            : boost::asio::ip::tcp::endpoint{};
    std::vector<boost::asio::ip::tcp::socket> mute;
    for (int i = 0; i < 3; ++i) mute.emplace_back(loop_).connect(at_bob);
    ASSERT_TRUE(until([&] { return !bob.refusals.empty(); }));
    EXPECT_EQ(bob.refusals.front(), "too many handshakes in progress");
    // When the silent connections have timed out, others are accepted.
    ASSERT_TRUE(until([&] { return bob.refusals.size() == 3; }));
    Side alice{loop_, "alice"};
    // On a busy machine, her own handshake can time out, too.
    alice.network->keep_dialling(bob.network->listens_at()[0]);
    EXPECT_TRUE(until([&] { return bob.connections.size() == 1; }));
}

TEST_F(NetworkTest, AllowsADisconnectionWhileConnecting) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    bob.drops_at_once = true;
    alice.network->keep_dialling(bob.listen());
    EXPECT_TRUE(until([&] { return bob.connections.size() >= 3; }));
    EXPECT_THAT(bob.lost, IsEmpty());
}

/// Two messages: ten bytes, since the first message must be short, and one as long as an answer may
/// be.
std::vector<Bytes> said_before_leaving() { return {Bytes(10, 1), Bytes(22'000, 2)}; }

TEST_F(NetworkTest, SendsQueuedMessagesToAnEvictedPeer) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    // Unread data at the end of a connection must not cost alice the messages on their way to it.
    alice.says = {Bytes(10, 3), Bytes(20'000, 4)};
    bob.says = said_before_leaving();
    bob.drops_at_once = true;
    alice.network->dial(bob.listen());
    ASSERT_TRUE(until([&] { return !alice.lost.empty(); }));
    EXPECT_EQ(alice.messages, said_before_leaving());
    EXPECT_THAT(bob.messages, IsEmpty()) << "an evicting node reads no more";
    EXPECT_THAT(bob.lost, IsEmpty());
    EXPECT_THAT(bob.network->peers(), IsEmpty());
}

TEST_F(NetworkTest, SendsNoBlocksToAnEvictedPeer) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    ASSERT_TRUE(greet(alice, bob));
    bob.network->send_block(bob.only_peer(), BlockIndex{7});
    bob.network->send(bob.only_peer(), Bytes(10));
    bob.network->disconnect(bob.only_peer(), Misconduct::no_room);
    ASSERT_TRUE(until([&] { return !alice.lost.empty(); }));
    EXPECT_THAT(alice.messages, ElementsAre(Bytes(10)));
    EXPECT_THAT(bob.blocks_asked, IsEmpty());
}

TEST_F(NetworkTest, SendsNothingMoreAfterMisconduct) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    bob.says = said_before_leaving();
    bob.drops_at_once = true;
    bob.drops_for = Misconduct::flooding;
    alice.network->dial(bob.listen());
    ASSERT_TRUE(until([&] { return !alice.lost.empty(); }));
    EXPECT_THAT(alice.messages, IsEmpty());
}

TEST_F(NetworkTest, NamesTheAddressWhereItCannotListen) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    const NetworkAddress taken = alice.listen();
    const auto listening = bob.network->listen({any_port, taken});
    ASSERT_FALSE(listening);
    EXPECT_NE(listening.error().what.find(to_text(taken)), std::string::npos);
    EXPECT_THAT(bob.network->listens_at(), IsEmpty());
}

TEST_F(NetworkTest, ListensAtIpv6) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    Host loopback;
    loopback.bytes.back() = 1;
    if (!bob.network->listen({{.host = loopback, .port = 0}})) GTEST_SKIP() << "no IPv6 here";
    alice.network->dial(bob.network->listens_at().front());
    EXPECT_TRUE(until([&] { return bob.connections.size() == 1; }));
    EXPECT_EQ(bob.connections.front().address->host, loopback);
}

TEST_F(NetworkTest, SaysWhyAConnectionEndedAndWhyNoneWasMade) {
    Side alice{loop_, "alice"};
    Side bob{loop_, "bob"};
    ASSERT_TRUE(greet(alice, bob));
    const PeerReport peer = alice.network->peers().front();
    EXPECT_GE(peer.last_received_at, peer.connected_at);
    EXPECT_GE(peer.last_sent_at, peer.connected_at);
    bob.network->close();
    ASSERT_TRUE(until([&] { return !alice.reasons.empty(); }));
    EXPECT_EQ(alice.reasons.front(), "closed by the peer");
    alice.network->dial(peer.address);
    ASSERT_TRUE(until([&] { return !alice.refusals.empty(); }));
    EXPECT_TRUE(alice.refusals.front().starts_with("nothing listens there"))
        << alice.refusals.front();
}

}  // namespace
}  // namespace bezant::node
