// SPDX-License-Identifier: Apache-2.0
// Live events over a WebSocket, whose frames (RFC 6455, section 5.2) are looked at byte by byte.
#include <gtest/gtest.h>
#include <sys/socket.h>

#include <boost/json.hpp>
#include <string>

#include "node/rpc/http/event_session.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/wallet/wallet_notice.hpp"
#include "system/http/access.hpp"
#include "tests/unit/node/rpc/server_test.hpp"

namespace bezant::test {
namespace {

namespace json = boost::json;
using rpc::shown_hash;

class Events : public ServerTest {
protected:
    static std::string upgrade(const std::string& cookie = "__cookie__:5ec7e7",
                               const std::string& more = "") {
        return "GET /events HTTP/1.1\r\nHost: localhost\r\nAuthorization: " +
               system::basic_authorization(cookie) + "\r\n" + more +
               "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
               "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";
    }
    /// A connection that has been upgraded to a WebSocket for events.
    std::unique_ptr<Line> subscriber() {
        auto client = std::make_unique<Line>(loop, server->addresses().front().port);
        client->say(upgrade());
        const std::string heard = client->hear_until("\r\n\r\n");
        EXPECT_TRUE(heard.starts_with("HTTP/1.1 101 Switching Protocols\r\n")) << heard;
        loop.poll();
        return client;
    }
    /// Reads the next event. It is a text frame, which ends where its JSON ends.
    static json::object event(Line& client) {
        const std::string frame = client.hear_until("}");
        EXPECT_EQ(frame.at(0), '\x81') << frame;
        const std::size_t length_bytes = frame.at(1) == 126 ? 3 : 1;
        return json::parse(frame.substr(1 + length_bytes)).as_object();
    }
    [[nodiscard]] std::string hash_of(BlockIndex block) {
        return shown_hash(node.archive().blocks()[block].hash);
    }
};

TEST_F(Events, ReportBlocks) {
    start();
    const auto client = subscriber();
    const BlockIndex first = node.extend();
    json::object told = event(*client);
    EXPECT_EQ(told.at("event"), "block_connected");
    EXPECT_EQ(told.at("hash").as_string(), hash_of(first));
    EXPECT_EQ(told.at("height"), 1);
    EXPECT_EQ(told.at("time"), unix_seconds(node.now()));
    EXPECT_EQ(told.at("time_us"), node.now().microseconds);
    const BlockIndex rival = node.extend(genesis_index);
    const BlockIndex winner = node.extend(rival);
    told = event(*client);
    EXPECT_EQ(told.at("event"), "block_left_stale");
    EXPECT_EQ(told.at("hash").as_string(), hash_of(rival));
    told = event(*client);
    EXPECT_EQ(told.at("event"), "block_disconnected");
    EXPECT_EQ(told.at("hash").as_string(), hash_of(first));
    EXPECT_EQ(event(*client).at("hash").as_string(), hash_of(rival));
    EXPECT_EQ(event(*client).at("hash").as_string(), hash_of(winner));
}

TEST_F(Events, ReportPaymentsAndDoubleSpends) {
    start();
    const auto client = subscriber();
    const Transaction payment = node.payment(node.coin(0), Person{"bob"});
    const Transaction rival = node.payment(node.coin(0), node.miner);
    for (const Transaction& each : {payment, rival})
        node.handle(PaymentSubmitted{node.add_transaction(each)});
    json::object told = event(*client);
    EXPECT_EQ(told.at("event"), "payment_accepted");
    EXPECT_EQ(told.at("txid").as_string(), shown_hash(transaction_id(payment)));
    told = event(*client);
    EXPECT_EQ(told.at("event"), "double_spend_attempted");
    EXPECT_EQ(told.at("held").as_string(), shown_hash(transaction_id(payment)));
    EXPECT_EQ(told.at("offered").as_string(), shown_hash(transaction_id(rival)));
    EXPECT_EQ(told.at("pays_us"), false);
}

TEST_F(Events, ReportPeersToEverySubscriber) {
    start();
    const auto first = subscriber();
    const auto second = subscriber();
    const node::PeerReport& peer = node.neighbour(5, free_port);
    for (node::NodeListener* each : node.listeners) each->peer_connected(peer);
    for (node::NodeListener* each : node.listeners) each->peer_gone(peer);
    for (Line* client : {first.get(), second.get()}) {
        const json::object told = event(*client);
        EXPECT_EQ(told.at("event"), "peer_connected");
        EXPECT_EQ(told.at("id"), 5);
        EXPECT_EQ(told.at("inbound"), true);
        EXPECT_EQ(event(*client).at("event"), "peer_gone");
    }
}

TEST_F(Events, NeedTheCookieAndRefuseOtherOrigins) {
    start();
    EXPECT_TRUE(answer(upgrade("__cookie__:wrong")).starts_with("HTTP/1.1 401"));
    EXPECT_TRUE(answer(upgrade("__cookie__:5ec7e7", "Origin: http://evil.example\r\n"))
                    .starts_with("HTTP/1.1 403"));
    EXPECT_TRUE(answer("GET /events HTTP/1.1\r\nHost: localhost\r\nAuthorization: " +
                       system::basic_authorization("__cookie__:5ec7e7") + "\r\n\r\n")
                    .starts_with("HTTP/1.1 426"));
    EXPECT_TRUE(
        answer("POST /events HTTP/1.1\r\nHost: localhost\r\n\r\n").starts_with("HTTP/1.1 405"));
}

TEST_F(Events, AreAllSentEvenIfManyHappenAtOnce) {
    start();
    const auto client = subscriber();
    constexpr int blocks = 1'100;
    for (int i = 0; i < blocks; ++i) {
        node.wait(seconds(blocks));
        node.extend();
    }
    for (int height = 1; height <= blocks; ++height) ASSERT_EQ(event(*client).at("height"), height);
}

TEST_F(Events, ASubscriberThatDoesNotReadIsDisconnected) {
    rpc::HttpServerOptions options;
    options.events.waiting_max = 3;
    options.events.behind_max = {};
    start(options);
    const auto slow = subscriber();
    const node::PeerReport& peer = node.neighbour(5, free_port);
    // More than the system's send buffer can hold.
    for (int i = 0; i < 100'000; ++i) {
        for (node::NodeListener* each : node.listeners) each->peer_connected(peer);
        if (i % 1'000 == 0) loop.poll();
    }
    const auto quick = subscriber();
    const std::string close_1013{"\x03\xf5"};
    const std::string heard = slow->hear_until(close_1013);
    EXPECT_TRUE(heard.ends_with(close_1013));
    node.extend();
    EXPECT_EQ(event(*quick).at("height"), 1) << "others still get events";
}

TEST_F(Events, ASubscriberThatDisconnectsIsForgotten) {
    start();
    auto client = subscriber();
    EXPECT_EQ(server->connections(), 1U);
    client.reset();
    while (server->connections() != 0 && goes_on(loop)) continue;
    EXPECT_EQ(server->connections(), 0U);
    node.extend();
}

TEST_F(Events, CountAmongTheConnections) {
    rpc::HttpServerOptions options;
    options.connections_max = 1;
    start(options);
    const auto client = subscriber();
    EXPECT_TRUE(line().hear_all().starts_with("HTTP/1.1 503"));
}

TEST_F(Events, EndWithTheServer) {
    start();
    const auto client = subscriber();
    server.reset();
    EXPECT_TRUE(node.listeners.empty());
    node.extend();
    EXPECT_EQ(client->hear_all(), "\x88\x02\x03\xe9") << "a close frame with code 1001";
}

TEST_F(Events, ReportMinedAndRefusedBlocks) {
    start();
    const auto client = subscriber();
    const BlockIndex greedy = node.extend({}, Amount{1});
    const json::object refused = event(*client);
    EXPECT_EQ(refused.at("event"), "block_refused");
    EXPECT_EQ(refused.at("hash").as_string(), hash_of(greedy));
    EXPECT_TRUE(refused.contains("reason"));
    Block block = node.participant().next_block(node.now());
    mine(block.header);
    node.handle(BlockSubmitted{Boxed{block}});
    EXPECT_EQ(event(*client).at("event"), "block_mined");
}

TEST_F(Events, ReportOnlyChangesOfTheWalletsPayments) {
    using Kind = node::WalletNotice::Kind;
    start();
    const auto client = subscriber();
    const auto tell = [&](const node::WalletNotice& notice) {
        for (node::NodeListener* each : node.listeners) each->wallet_noticed(notice);
    };
    node::WalletNotice notice;
    notice.kind = Kind::stuck;
    notice.item.status = PaymentStatus::lost;
    tell(notice);
    notice.kind = Kind::changed;
    notice.item.status = PaymentStatus::confirmed;
    notice.before = PaymentStatus::waiting;
    notice.item.block = {.height = Height{7}, .block = node.archive().parameters().genesis_hash};
    tell(notice);
    node.extend();
    const json::object told = event(*client);
    EXPECT_EQ(told.at("event"), "wallet_payment");
    EXPECT_EQ(told.at("status"), "confirmed");
    EXPECT_EQ(told.at("before"), "waiting");
    EXPECT_EQ(told.at("hash").as_string(), hash_of(genesis_index));
    EXPECT_EQ(told.at("height"), 7);
}

TEST_F(Events, EndWithTheServerAfterAnEventToo) {
    start();
    const auto client = subscriber();
    node.extend();
    (void)event(*client);
    loop.poll();
    server.reset();
    EXPECT_EQ(client->hear_all(), "\x88\x02\x03\xe9") << "a close frame with code 1001";
}

TEST_F(Events, EndAfterAMessageThatIsTooLong) {
    start();
    const auto client = subscriber();
    // The head of a masked text frame of 4,097 bytes.
    client->say_at_last(std::string{"\x81\xfe\x10\x01mask"});
    EXPECT_EQ(client->hear_all(), "\x88\x02\x03\xf1") << "a close frame with code 1009";
}

TEST(AnEventFeed, StopsListeningWhenItIsDestroyed) {
    FakeNode node;
    {
        const rpc::EventFeed feed{node};
        EXPECT_EQ(node.listeners.size(), 1U);
    }
    EXPECT_TRUE(node.listeners.empty());
}

TEST(AnEventFeed, LeavesTheNodeAloneOnceItIsDetached) {
    FakeNode node;
    rpc::EventFeed feed{node};
    feed.detach();
    node.add_listener(feed);
    feed.detach();
    EXPECT_EQ(node.listeners.size(), 1U);
}

/// One subscriber without a server, whose socket the test can fill.
class EventBacklog : public testing::Test {
protected:
    void subscribe(std::size_t waiting_max, Duration behind_max, int buffer_bytes = 4'096) {
        tcp::socket socket = acceptor.accept();
        socket.set_option(tcp::socket::send_buffer_size{buffer_bytes});
        handle = socket.native_handle();
        boost::beast::tcp_stream stream{std::move(socket)};
        stream.expires_after(std::chrono::seconds{0});  // the time for the request is over
        system::UpgradeRequest request{boost::beast::http::verb::get, "/events", 11};
        request.set("Host", "localhost");
        request.set("Connection", "Upgrade");
        request.set("Upgrade", "websocket");
        request.set("Sec-WebSocket-Version", "13");
        request.set("Sec-WebSocket-Key", "dGhlIHNhbXBsZSBub25jZQ==");
        asio::co_spawn(loop,
                       rpc::serve_events(std::move(stream), std::move(request),
                                         {feed, connections, waiting_max, behind_max}),
                       asio::detached);
        ASSERT_TRUE(client.hear_until("\r\n\r\n").starts_with("HTTP/1.1 101"));
        loop.poll();
    }
    void fill_socket() const {
        const std::string filling(1'000, ' ');
        while (::send(handle, filling.data(), filling.size(), MSG_DONTWAIT) > 0) continue;
    }
    /// Lets this many events happen at once, and returns whether the last one arrives.
    bool gets_all_of(int events) {
        for (int i = 1; i < events; ++i) feed->peer_connected({});
        feed->peer_gone({});
        return client.hear_until("peer_gone").ends_with("peer_gone");
    }
    void TearDown() override {
        connections->close_all();
        loop.poll();
    }

    FakeNode node;
    asio::io_context loop;
    const std::shared_ptr<rpc::EventFeed> feed = std::make_shared<rpc::EventFeed>(node);
    const std::shared_ptr<system::Connections> connections =
        std::make_shared<system::Connections>();
    tcp::acceptor acceptor{loop, {asio::ip::address_v4::loopback(), 0}};
    Line client{loop, acceptor.local_endpoint().port()};
    int handle = -1;
};

TEST_F(EventBacklog, IsSentIfItIsNoLongerThanTheLimit) {
    ASSERT_NO_FATAL_FAILURE(subscribe(3, Duration{}));
    fill_socket();
    EXPECT_TRUE(gets_all_of(3));
}

TEST_F(EventBacklog, IsSentIfItHasNotWaitedForLong) {
    ASSERT_NO_FATAL_FAILURE(subscribe(3, seconds(3'600)));
    fill_socket();
    EXPECT_TRUE(gets_all_of(20));
}

TEST_F(EventBacklog, IsSentIfTheSocketHasRoom) {
    ASSERT_NO_FATAL_FAILURE(subscribe(3, Duration{}, 65'536));
    EXPECT_TRUE(gets_all_of(20));
}

TEST_F(EventBacklog, ThatEndsTheConnectionIsFollowedByOneCloseFrameOnly) {
    ASSERT_NO_FATAL_FAILURE(subscribe(3, Duration{}));
    for (int i = 0; i < 20; ++i) {
        fill_socket();
        feed->peer_connected({});
    }
    const std::string reason = "events are not read as fast as they happen";
    ASSERT_TRUE(client.hear_until(reason).ends_with("\x03\xf5" + reason));
    connections->close_all();
    EXPECT_EQ(client.hear_all(), "");
}

}  // namespace
}  // namespace bezant::test
