// SPDX-License-Identifier: Apache-2.0
// Peers that break the protocol: what they may send, and how long they may stay.
#include <gmock/gmock.h>

#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>

#include "tests/unit/node/peers/network_sides.hpp"

namespace bezant::node {
namespace {

using test::seed_of;
using testing::ElementsAre;
using testing::IsEmpty;

/// A peer with a key that sends arbitrary bytes after the handshake.
class Stranger {
public:
    Stranger(boost::asio::io_context& loop, const NetworkAddress& address) {
        spawn(loop.get_executor(), [this, &loop, address]() -> Task<> {
            boost::asio::ip::tcp::endpoint at{boost::asio::ip::address_v4::loopback(),
                                              address.port};
            auto dialled = co_await dial(tls_, at, seconds(50), seconds(50));
            EXPECT_TRUE(dialled);
            if (dialled) stream_.emplace(std::move(dialled->stream));
            (void)loop;
        });
    }
    [[nodiscard]] bool is_there() const { return stream_.has_value(); }
    void say(const Bytes& bytes) {
        boost::system::error_code ignored;
        boost::asio::write(*stream_, boost::asio::buffer(bytes), ignored);
    }
    /// Ends the connection with a reset.
    void break_off() {
        stream_->next_layer().set_option(boost::asio::socket_base::linger{true, 0});
        stream_->next_layer().close();
    }

private:
    TlsContext tls_{seed_of("stranger"), std::nullopt};
    std::optional<TlsStream> stream_;
};

class StrangeFramesTest : public NetworkTest {
protected:
    bool greet() {
        return until([&] { return stranger_.is_there() && bob_.connections.size() == 1; });
    }
    static NetworkLimits limits() {
        NetworkLimits limits = default_limits();
        limits.connection.message_time_max = milliseconds(50);
        return limits;
    }

    Side bob_{loop_, "bob", limits()};
    Stranger stranger_{loop_, bob_.listen()};
};

TEST_F(StrangeFramesTest, TooLongEndTheConnection) {
    ASSERT_TRUE(greet());
    stranger_.say({0, 5, 0, 0});  // a length of 1,280 bytes for the first message
    ASSERT_TRUE(until([&] { return bob_.lost.size() == 1; }));
    EXPECT_THAT(bob_.reasons, ElementsAre("it sent a message that is too long"));
    EXPECT_THAT(bob_.messages, IsEmpty());
}

TEST_F(NetworkTest, DisconnectsAPeerThatReadsNothing) {
    NetworkLimits limits = default_limits();
    limits.connection.write_time_max = milliseconds(50);
    Side bob{loop_, "bob", limits};
    const Stranger stranger{loop_, bob.listen()};
    ASSERT_TRUE(until([&] { return stranger.is_there() && bob.connections.size() == 1; }));
    // More than the system's buffers hold.
    for (std::uint32_t i = 0; i < 50; ++i) bob.network->send_block(bob.only_peer(), BlockIndex{i});
    ASSERT_TRUE(until([&] { return bob.lost.size() == 1; }));
    EXPECT_THAT(bob.reasons, ElementsAre("it reads nothing"));
}

TEST_F(NetworkTest, WaitsLongerForALongMessage) {
    NetworkLimits limits = default_limits();
    limits.connection.message_time_max = milliseconds(10);
    limits.connection.slowest_bytes = 1;  // allows 1,000 seconds for 1,000 bytes
    Side bob{loop_, "bob", limits};
    Stranger stranger{loop_, bob.listen()};
    ASSERT_TRUE(until([&] { return stranger.is_there() && bob.connections.size() == 1; }));
    Bytes frame;
    append_frame(frame, Bytes(1'000));
    stranger.say({frame.begin(), frame.begin() + 500});
    loop_.restart();
    loop_.run_for(
        std::chrono::milliseconds(100));  // the time limit was checked several times by then
    stranger.say({frame.begin() + 500, frame.end()});
    ASSERT_TRUE(until([&] { return !bob.messages.empty() || !bob.lost.empty(); }));
    EXPECT_THAT(bob.messages, ElementsAre(Bytes(1'000)));
}

// The system accepts the connection, but nobody answers.
TEST_F(NetworkTest, TimesOutIfTheHandshakeIsNotAnswered) {
    NetworkLimits limits = default_limits();
    limits.handshake_time_max = milliseconds(50);
    Side alice{loop_, "alice", limits};
    const boost::asio::ip::tcp::acceptor mute{loop_, {boost::asio::ip::address_v4::loopback(), 0}};
    const NetworkAddress address{.host = any_port.host, .port = mute.local_endpoint().port()};
    alice.network->dial(address);
    ASSERT_TRUE(until([&] { return !alice.failed.empty(); }));
    EXPECT_THAT(alice.failed, ElementsAre(address));
}

/// An evicted peer that does not close its end of the connection.
class LingererTest : public NetworkTest {
protected:
    bool evict(const NetworkLimits& limits) {
        bob_ = std::make_unique<Side>(loop_, "bob", limits);
        bob_->drops_at_once = true;
        at_bob_ = bob_->listen();
        stranger_ = std::make_unique<Stranger>(loop_, at_bob_);
        return until([&] { return stranger_->is_there() && bob_->connections.size() == 1; });
    }
    /// Returns whether another peer can connect.
    bool takes_alice() {
        alice_->network->dial(at_bob_);
        const std::size_t dials = bob_->connections.size() + bob_->refusals.size();
        EXPECT_TRUE(
            until([&] { return bob_->connections.size() + bob_->refusals.size() > dials; }));
        return bob_->connections.size() > 1;
    }
    static NetworkLimits room_for_one() {
        NetworkLimits limits = default_limits();
        limits.inbound.inbound_max = 1;
        return limits;
    }

    std::unique_ptr<Side> bob_;
    NetworkAddress at_bob_;
    std::unique_ptr<Stranger> stranger_;
    std::unique_ptr<Side> alice_ = std::make_unique<Side>(loop_, "alice");
};

TEST_F(LingererTest, CountsUntilItIsGone) {
    ASSERT_TRUE(evict(room_for_one()));
    EXPECT_FALSE(takes_alice());
    EXPECT_THAT(bob_->refusals, ElementsAre(refusals::no_room.for_operator));
    stranger_.reset();
    EXPECT_TRUE(until([&] { return takes_alice(); }));
}

TEST_F(LingererTest, IsDisconnectedAfterATimeLimit) {
    NetworkLimits limits = room_for_one();
    limits.connection.leave_time_max = milliseconds(100);
    ASSERT_TRUE(evict(limits));
    EXPECT_TRUE(until([&] { return takes_alice(); }));
}

TEST_F(LingererTest, IsDisconnectedAfterTooManyBytes) {
    NetworkLimits limits = room_for_one();
    limits.connection.leave_time_max = seconds(3'600);
    ASSERT_TRUE(evict(limits));
    stranger_->say(Bytes(limits.connection.leave_bytes_max / 2));
    EXPECT_FALSE(takes_alice());
    stranger_->say(Bytes(limits.connection.leave_bytes_max));
    EXPECT_TRUE(until([&] { return takes_alice(); }));
}

TEST_F(StrangeFramesTest, EmptyEndTheConnection) {
    ASSERT_TRUE(greet());
    stranger_.say({1, 0, 0, 0, 7, 0, 0, 0, 0});
    ASSERT_TRUE(until([&] { return bob_.lost.size() == 1; }));
    EXPECT_THAT(bob_.reasons, ElementsAre("it sent an empty message"));
    EXPECT_THAT(bob_.messages, ElementsAre(Bytes{7}));
}

TEST_F(StrangeFramesTest, IncompleteEndTheConnection) {
    ASSERT_TRUE(greet());
    stranger_.say({9, 0, 0, 0, 1, 2});
    ASSERT_TRUE(until([&] { return bob_.lost.size() == 1; }));
    EXPECT_THAT(bob_.reasons, ElementsAre("it took too long to send a message"));
}

TEST_F(StrangeFramesTest, AResetIsNotCalledAnOrderlyEnd) {
    ASSERT_TRUE(greet());
    stranger_.break_off();
    ASSERT_TRUE(until([&] { return bob_.lost.size() == 1; }));
    const boost::system::error_code reset{boost::asio::error::connection_reset};
    EXPECT_THAT(bob_.reasons, ElementsAre(reset.message()));
}

TEST_F(LingererTest, MaySendExactlyAsManyBytesAsTheLimit) {
    NetworkLimits limits = room_for_one();
    limits.connection.leave_time_max = seconds(3'600);
    limits.connection.leave_bytes_max = 3'000;
    bob_ = std::make_unique<Side>(loop_, "bob", limits);
    at_bob_ = bob_->listen();
    stranger_ = std::make_unique<Stranger>(loop_, at_bob_);
    ASSERT_TRUE(until([&] { return stranger_->is_there() && bob_->connections.size() == 1; }));
    catch_up();
    bob_->network->disconnect(bob_->only_peer(), Misconduct::no_room);
    stranger_->say(Bytes(1));  // ends the read that began before the eviction, which does not count
    stranger_->say(Bytes(3'000));
    catch_up();
    EXPECT_FALSE(takes_alice());
    stranger_->say(Bytes(1));
    EXPECT_TRUE(until([&] { return takes_alice(); }));
}

TEST_F(LingererTest, IsDisconnectedWhenTheNetworkCloses) {
    NetworkLimits limits = default_limits();
    limits.connection.leave_time_max = seconds(3'600);
    ASSERT_TRUE(evict(limits));
    catch_up();
    bob_->network->close();
    EXPECT_TRUE(runs_out_of_work());
}

TEST_F(NetworkTest, KeepsAPeerWhileAWriteIsWithinItsTimeAndCountsItsBytesAsWaiting) {
    NetworkLimits limits = default_limits();
    limits.connection.write_time_max = seconds(3'600);
    limits.connection.leave_time_max = milliseconds(1);  // the limits are checked this often
    Side bob{loop_, "bob", limits};
    const Stranger stranger{loop_, bob.listen()};
    ASSERT_TRUE(until([&] { return stranger.is_there() && bob.connections.size() == 1; }));
    for (std::uint32_t i = 0; i < 50; ++i) bob.network->send_block(bob.only_peer(), BlockIndex{i});
    ASSERT_TRUE(until([&] { return !bob.blocks_asked.empty(); }));
    loop_.run_for(std::chrono::milliseconds(20));
    ASSERT_THAT(bob.lost, IsEmpty());
    EXPECT_GT(bob.network->peers().front().bytes_waiting, 4'000'000U);
}

TEST_F(NetworkTest, KeepsASilentPeerAfterAWriteIsComplete) {
    NetworkLimits limits = default_limits();
    limits.connection.write_time_max = milliseconds(250);
    Side bob{loop_, "bob", limits};
    bob.says = {Bytes(1)};
    const Stranger stranger{loop_, bob.listen()};
    ASSERT_TRUE(until([&] { return stranger.is_there() && bob.connections.size() == 1; }));
    loop_.run_for(std::chrono::milliseconds(600));
    EXPECT_THAT(bob.reasons, IsEmpty());
}

TEST_F(NetworkTest, GivesEachMessageItsOwnTime) {
    NetworkLimits limits = default_limits();
    limits.connection.message_time_max = milliseconds(50);
    limits.connection.slowest_bytes = 1;                 // allows 1,000 seconds for 1,000 bytes
    limits.connection.leave_time_max = milliseconds(1);  // the limits are checked this often
    Side bob{loop_, "bob", limits};
    Stranger stranger{loop_, bob.listen()};
    ASSERT_TRUE(until([&] { return stranger.is_there() && bob.connections.size() == 1; }));
    Bytes frames;
    append_frame(frames, Bytes(1'000));
    frames.push_back(1);  // the first byte of the next frame
    stranger.say({frames.begin(), frames.begin() + 500});
    loop_.run_for(std::chrono::milliseconds(50));
    const auto began = std::chrono::steady_clock::now();
    stranger.say({frames.begin() + 500, frames.end()});
    ASSERT_TRUE(until([&] { return !bob.lost.empty(); }));
    EXPECT_GE(passed(std::chrono::steady_clock::now() - began), milliseconds(50));
}

}  // namespace
}  // namespace bezant::node
