// SPDX-License-Identifier: Apache-2.0
// One connection without a network, to a peer that neither reads nor writes.
#include "node/peers/connection.hpp"

#include <gtest/gtest.h>

#include <boost/asio/ip/address_v4.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <memory>
#include <optional>
#include <utility>

#include "node/peers/handshake.hpp"
#include "tests/unit/node/keys.hpp"
#include "tests/unit/node/loop.hpp"

namespace bezant::node {
namespace {

class LoneConnectionTest : public testing::Test, public Connection::Owner {
protected:
    void SetUp() override {
        spawn(loop_.get_executor(), [this]() -> Task<> {
            auto socket = co_await acceptor_.async_accept(boost::asio::use_awaitable);
            ours_.emplace(co_await shake_hands(alice_, std::move(socket), false, seconds(50)));
        });
        spawn(loop_.get_executor(), [this]() -> Task<> {
            theirs_.emplace(
                co_await dial(bob_, acceptor_.local_endpoint(), seconds(50), seconds(50)));
        });
        ASSERT_TRUE(test::run_until(loop_, [&] { return ours_ && theirs_; }));
        ASSERT_TRUE(*ours_ && *theirs_);
    }
    std::shared_ptr<Connection> started(const ConnectionLimits& bounds) {
        auto connection =
            std::make_shared<Connection>(std::move((*ours_)->stream), PeerReport{}, bounds, *this);
        connection->start();
        return connection;
    }
    void catch_up() {
        loop_.restart();
        loop_.poll();
    }

    void arrived(Connection& /*connection*/, ByteView /*message*/) override {}
    void ended(Connection& /*connection*/, const CloseReason& /*why*/) override { ++ends_; }
    Bytes block_message(BlockIndex /*block*/) override { return {}; }
    Bytes payment_message(const FullTransactionId& /*payment*/) override { return {}; }

    TlsContext alice_{test::seed_of("alice"), std::nullopt};
    TlsContext bob_{test::seed_of("bob"), std::nullopt};
    boost::asio::io_context loop_;
    boost::asio::ip::tcp::acceptor acceptor_{loop_, {boost::asio::ip::address_v4::loopback(), 0}};
    std::optional<Handshake> ours_;
    std::optional<Handshake> theirs_;
    int ends_ = 0;
};

TEST_F(LoneConnectionTest, EndsWhenAWriteFailsEvenIfReadingGoesOn) {
    (*ours_)->stream.next_layer().shutdown(boost::asio::socket_base::shutdown_send);
    const auto connection = started({.message_bytes_max = 100});
    connection->send(Bytes(1));
    ASSERT_TRUE(test::run_until(loop_, [&] { return ends_ > 0; }));
    catch_up();
    EXPECT_EQ(ends_, 1);
    EXPECT_EQ(connection->about().bytes_sent, 0U);
}

TEST_F(LoneConnectionTest, LetsTheSystemWatchForALostHost) {
    const int socket = (*ours_)->stream.next_layer().native_handle();
    const auto connection =
        started({.unacknowledged_time_max = seconds(7), .message_bytes_max = 100});
    const auto option = [&](int level, int name) {
        int value = 0;
        socklen_t size = sizeof(value);
        EXPECT_EQ(::getsockopt(socket, level, name, &value, &size), 0);
        return value;
    };
    EXPECT_EQ(option(SOL_SOCKET, SO_KEEPALIVE), 1);
    EXPECT_EQ(option(IPPROTO_TCP, TCP_USER_TIMEOUT), 7'000);
    connection->close();
}

// Timers expire in their order, however late the loop runs.
TEST_F(LoneConnectionTest, IsGoneAsSoonAsItsTimeToLeaveIsOver) {
    const Duration time = milliseconds(100);
    const std::weak_ptr<Connection> connection =
        started({.message_bytes_max = 100, .leave_time_max = time});
    loop_.restart();
    loop_.run_for(std::chrono::milliseconds(30));
    connection.lock()->leave();
    catch_up();
    bool is_over = false;
    boost::asio::steady_timer timer{loop_, real(time)};
    timer.async_wait([&](const boost::system::error_code&) { is_over = true; });
    ASSERT_TRUE(test::run_until(loop_, [&] { return is_over; }));
    catch_up();
    EXPECT_TRUE(connection.expired());
    EXPECT_EQ(ends_, 0);
}

}  // namespace
}  // namespace bezant::node
