// SPDX-License-Identifier: Apache-2.0
#include "node/peers/connection.hpp"

#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/buffer.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl/error.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <utility>

#include "system/wall_clock.hpp"

namespace bezant::node {

namespace {

CloseReason reason_of(const boost::system::error_code& failure) {
    if (failure == boost::asio::ssl::error::stream_truncated || failure == boost::asio::error::eof)
        return {"closed by the peer"};
    return refusal_in(failure).value_or(CloseReason{failure.message()});
}

using boost::asio::as_tuple;
using boost::asio::buffer;
using boost::asio::use_awaitable;
using Signal = boost::asio::steady_timer;

/// Small messages are combined up to this size and written together.
constexpr std::size_t gathered_bytes = 65'536;
constexpr Duration watch_interval_max = seconds(5);

std::string text_of(FrameError error) {
    return error == FrameError::empty ? "it sent an empty message"
                                      : "it sent a message that is too long";
}

/// Lets the system end a connection on which the peer's host acknowledges nothing for so long, as
/// when a laptop has a new address. Pings allow a busy node twenty minutes.
void watch_for_lost_host(int socket, [[maybe_unused]] Duration limit) {
    const auto set = [&](int level, int name, std::int64_t value) {
        const int number = static_cast<int>(value);
        (void)::setsockopt(socket, level, name, &number, sizeof(number));
    };
    set(SOL_SOCKET, SO_KEEPALIVE, 1);
#ifdef TCP_USER_TIMEOUT
    set(IPPROTO_TCP, TCP_KEEPIDLE, 30);
    set(IPPROTO_TCP, TCP_KEEPINTVL, 10);
    set(IPPROTO_TCP, TCP_USER_TIMEOUT, limit.microseconds / 1'000);
#endif
}

/// Waits until the timer is cancelled.
Task<> wait_for(Signal& signal) {
    signal.expires_at(Signal::time_point::max());
    co_await signal.async_wait(as_tuple(use_awaitable));
}

}  // namespace

Connection::Connection(TlsStream stream, const PeerReport& about, const ConnectionLimits& limits,
                       Owner& owner)
    : stream_(std::move(stream)),
      about_(about),
      limits_(limits),
      owner_(&owner),
      reader_(limits.message_bytes_max),
      write_signal_(stream_.get_executor()),
      watch_timer_(stream_.get_executor()) {}

void Connection::start() {
    watch_for_lost_host(stream_.next_layer().native_handle(), limits_.unacknowledged_time_max);
    spawn(executor(), [self = shared_from_this()] { return self->read_all(); });
    spawn(executor(), [self = shared_from_this()] { return self->write_all(); });
    spawn(executor(), [self = shared_from_this()] { return self->watch(); });
}

void Connection::send(ByteView message) {
    queue([&] { waiting_.add_message(message); });
}
void Connection::send_block(BlockIndex block) {
    queue([&] { waiting_.add_block(block); });
}
void Connection::send_payment(const FullTransactionId& payment) {
    queue([&] { waiting_.add_payment(payment); });
}
void Connection::send_pong(ByteView message) {
    queue([&] { waiting_.add_pong(message); });
}

void Connection::queue(const std::function<void()>& add) {
    if (!is_open() || is_too_slow_) return;
    add();
    ++about_.messages_sent;
    if (is_overfull()) {
        is_too_slow_ = true;
        waiting_.clear();
        // Later, since the owner is still in its call of this method.
        boost::asio::post(executor(),
                          [self = shared_from_this()] { self->end({"it reads too slowly"}); });
    }
    count_waiting();
    write_signal_.cancel();
}

// Closing a socket with unread data resets the connection, and then the peer may lose what was on
// its way to it (RFC 1122, section 4.2.2.13). So wait until the peer closes its end.
void Connection::leave() {
    owner_ = nullptr;
    leave_by_ = Clock::now() + real(limits_.leave_time_max);
    waiting_.drop_data();
    write_signal_.cancel();
    watch_timer_.cancel();
}

void Connection::close() {
    owner_ = nullptr;
    leave_by_.reset();
    boost::system::error_code ignored;
    stream_.next_layer().close(ignored);
    write_signal_.cancel();
    watch_timer_.cancel();
}

void Connection::end(const CloseReason& why) {
    Owner* const owner = std::exchange(owner_, nullptr);
    close();
    if (owner != nullptr) owner->ended(*this, why);
}

Task<> Connection::read_all() {
    while (is_open()) {
        const auto room = reader_.room();
        const auto [failure, count] = co_await stream_.async_read_some(
            buffer(room.data(), room.size()), as_tuple(use_awaitable));
        if (failure) co_return end(reason_of(failure));
        reader_.filled(count);
        about_.bytes_received += count;
        about_.last_received_at = system::time_of_day();
        deliver_messages();
    }
    co_await discard_until_closed();
}

/// Reads and discards what an evicted peer sends, until it closes its end.
Task<> Connection::discard_until_closed() {
    std::array<Byte, 1'024> unread{};
    for (std::size_t said = 0; is_leaving();) {
        const auto [failure, count] =
            co_await stream_.async_read_some(buffer(unread), as_tuple(use_awaitable));
        said += count;
        if (failure || said > limits_.leave_bytes_max) close();
    }
}

/// Passes all complete messages to the owner.
void Connection::deliver_messages() {
    while (is_open()) {
        const auto message = reader_.next();
        if (!message) return end({text_of(message.error())});
        if (!*message) break;
        message_began_.reset();
        ++about_.messages_received;
        owner_->arrived(*this, **message);
    }
    if (!reader_.is_waiting())
        message_began_.reset();
    else if (!message_began_)
        message_began_ = Clock::now();
}

Task<> Connection::write_all() {
    while (!is_over()) {
        if (waiting_.empty() && is_leaving()) {
            boost::system::error_code ignored;
            stream_.next_layer().shutdown(boost::asio::socket_base::shutdown_send, ignored);
            co_return;
        }
        if (waiting_.empty()) {
            co_await wait_for(write_signal_);
            continue;
        }
        waiting_.write_to(writing_, gathered_bytes, owner_);
        count_waiting();
        // A large block may take minutes on a slow link, so each piece has the whole time.
        const auto next_piece = [this](const boost::system::error_code& failed, std::size_t) {
            write_began_ = Clock::now();
            return failed ? 0 : gathered_bytes;
        };
        const auto [failure, count] = co_await boost::asio::async_write(
            stream_, buffer(writing_), next_piece, as_tuple(use_awaitable));
        write_began_.reset();
        if (failure) co_return end(reason_of(failure));
        about_.bytes_sent += count;
        about_.last_sent_at = system::time_of_day();
        writing_.clear();
        if (writing_.capacity() > 2 * gathered_bytes) Bytes{}.swap(writing_);
        count_waiting();
    }
}

/// Ends the connection when a time limit is exceeded, even if nothing else happens on it.
Task<> Connection::watch() {
    const Duration interval = std::min({watch_interval_max, limits_.message_time_max,
                                        limits_.write_time_max, limits_.leave_time_max});
    while (!is_over()) {
        watch_timer_.expires_after(real(interval));
        co_await watch_timer_.async_wait(as_tuple(use_awaitable));
        if (const auto why = overdue(Clock::now()); !why.empty()) co_return end({std::string{why}});
    }
}

/// Returns which time limit was exceeded, or an empty string if none was.
std::string_view Connection::overdue(Clock::time_point now) const {
    if (is_leaving()) return now >= *leave_by_ ? "it did not close the connection" : "";
    if (is_reading_too_slow(now)) return "it took too long to send a message";
    if (write_began_ && now - *write_began_ > real(limits_.write_time_max))
        return "it reads nothing";
    return {};
}

bool Connection::is_reading_too_slow(Clock::time_point now) const {
    if (!message_began_) return false;
    const auto allowance =
        seconds(static_cast<std::int64_t>(reader_.announced() / limits_.slowest_bytes));
    return now - *message_began_ > real(limits_.message_time_max + allowance);
}

}  // namespace bezant::node
