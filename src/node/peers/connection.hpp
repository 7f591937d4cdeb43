// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>

#include "node/peers/frame_reader.hpp"
#include "node/peers/send_queue.hpp"
#include "node/peers/tls_context.hpp"
#include "node/running_node.hpp"
#include "node/spawn.hpp"

namespace bezant::node {

/// Limits on the memory and time that one connection may cost.
struct ConnectionLimits {
    /// How long the peer's host may leave sent bytes unacknowledged.
    Duration unacknowledged_time_max = seconds(60);
    std::size_t message_bytes_max = 0;  ///< longest message that is accepted
    /// A peer is disconnected when more than this is queued for it, in addition to one message of
    /// the greatest length. An honest peer stays below: queued blocks and payments take only the
    /// size of their names, it requests the transactions of one compact block at a time, and the
    /// rest is what accumulates while it reads nothing (at most `write_time_max`).
    std::size_t waiting_bytes_max = 4'000'000;
    /// A message must be complete within this time plus one second for each `slowest_bytes` of its
    /// length.
    Duration message_time_max = seconds(60);
    std::size_t slowest_bytes = 16'384;
    /// A write must make progress within this time.
    Duration write_time_max = seconds(60);
    /// An evicted peer must have received what was sent to it, and closed the connection, within
    /// this time.
    Duration leave_time_max = seconds(10);
    /// Bytes from an evicted peer that are read and discarded; after that the connection is closed
    /// at once.
    std::size_t leave_bytes_max = 65'536;
};

/// A connection with a peer, after its handshake: reads messages from the stream, and sends
/// messages in the order that SendQueue defines. Reading never waits for writing; otherwise two
/// peers that both have much to send would wait for each other. Its coroutines keep it alive.
class Connection : public std::enable_shared_from_this<Connection> {
public:
    /// Receives the connection's events. It must live until `close` has been called or `ended` was
    /// received.
    class Owner : public MessageSource {
    public:
        virtual void arrived(Connection& connection, ByteView message) = 0;
        /// The connection has ended; no further call follows.
        virtual void ended(Connection& connection, const CloseReason& why) = 0;
    };

    /// `about` is what is known of the peer so far.
    Connection(TlsStream stream, const PeerReport& about, const ConnectionLimits& limits,
               Owner& owner);

    /// Starts to read and write.
    void start();

    // These add to the SendQueue.
    void send(ByteView message);
    void send_block(BlockIndex block);
    void send_payment(const FullTransactionId& payment);
    void send_pong(ByteView message);

    /// Closes the connection at once. Unsent messages are lost. The owner is not notified.
    void close();
    /// Closes the connection gracefully: sends what is queued, except blocks, payments and pongs,
    /// and waits for the peer to close it, within leave_time_max and leave_bytes_max. The owner is
    /// not notified.
    void leave();

    [[nodiscard]] const PeerReport& about() const { return about_; }
    void note_acceptance() { about_.has_accepted = true; }
    /// Notes that another run of the peer has connected. Returns whether this one has sent anything
    /// since that happened last, so that both are running.
    bool note_other_run() {
        return std::exchange(received_at_other_run_, about_.bytes_received).value_or(UINT64_MAX) <
               about_.bytes_received;
    }

private:
    using Clock = std::chrono::steady_clock;

    [[nodiscard]] boost::asio::any_io_executor executor() { return stream_.get_executor(); }
    [[nodiscard]] bool is_open() const { return owner_ != nullptr; }
    [[nodiscard]] bool is_leaving() const { return leave_by_.has_value(); }
    [[nodiscard]] bool is_over() const { return !is_open() && !is_leaving(); }
    [[nodiscard]] bool is_overfull() const {
        return waiting_.bytes() > limits_.message_bytes_max + limits_.waiting_bytes_max;
    }
    void end(const CloseReason& why);
    void queue(const std::function<void()>& add);
    void count_waiting() { about_.bytes_waiting = waiting_.bytes() + writing_.size(); }

    Task<> read_all();
    void deliver_messages();
    Task<> discard_until_closed();
    Task<> write_all();
    Task<> watch();
    [[nodiscard]] std::string_view overdue(Clock::time_point now) const;
    [[nodiscard]] bool is_reading_too_slow(Clock::time_point now) const;

    TlsStream stream_;
    PeerReport about_;
    ConnectionLimits limits_;
    Owner* owner_;

    std::optional<std::uint64_t> received_at_other_run_;
    FrameReader reader_;
    std::optional<Clock::time_point> message_began_;

    SendQueue waiting_;
    bool is_too_slow_ = false;  ///< the queue is overfull, and the connection is about to end
    Bytes writing_;
    std::optional<Clock::time_point> write_began_;
    std::optional<Clock::time_point> leave_by_;
    boost::asio::steady_timer write_signal_;  ///< cancelled when there is something to write
    boost::asio::steady_timer watch_timer_;   ///< cancelled when the connection ends
};

}  // namespace bezant::node
