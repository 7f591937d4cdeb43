// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/http/event_session.hpp"

#include <poll.h>

#include <boost/asio.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/websocket.hpp>
#include <chrono>
#include <deque>
#include <string_view>
#include <utility>

#include "node/rpc/limits.hpp"
#include "system/http/as_result.hpp"

namespace bezant::rpc {

namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace websocket = beast::websocket;

using system::as_result;

/// A WebSocket frame that closes the connection with code 1001: the server is going away (RFC 6455,
/// sections 5.5.1 and 7.4.1).
constexpr std::string_view going_away{"\x88\x02\x03\xe9"};

/// One WebSocket. Of its two coroutines, one reads, to notice when the other end closes the
/// connection, and one sends events. The object exists until both have ended.
class EventSession final : public EventFeed::Subscriber,
                           public std::enable_shared_from_this<EventSession> {
public:
    EventSession(beast::tcp_stream stream, EventSource source)
        : stream_(std::move(stream)),
          signal_(stream_.get_executor(), asio::steady_timer::time_point::max()),
          source_(std::move(source)) {
        source_.connections->add(tcp_stream());
        source_.connections->set_authorized(tcp_stream());
        tcp_stream().expires_never();
        stream_.read_message_max(event_message_bytes_max);
        stream_.set_option(websocket::stream_base::timeout::suggested(beast::role_type::server));
    }
    EventSession(const EventSession&) = delete;
    EventSession& operator=(const EventSession&) = delete;
    ~EventSession() override {
        source_.feed->remove(*this);
        source_.connections->remove(tcp_stream());
    }

    bool push(const EventFeed::Text& event) override {
        queue_.push_back(event);
        is_too_slow_ = has_fallen_behind();
        if (is_too_slow_) queue_.clear();
        signal_.cancel();
        return !is_too_slow_;
    }

    asio::awaitable<void> run(system::UpgradeRequest request) {
        const auto [error] = co_await stream_.async_accept(request, as_result);
        if (error) co_return;
        source_.connections->set_farewell(tcp_stream(), going_away);
        source_.feed->add(*this);
        asio::co_spawn(
            stream_.get_executor(), [self = shared_from_this()] { return self->read(); },
            asio::detached);
        co_await send_events();
    }

private:
    using Clock = std::chrono::steady_clock;

    /// A node that catches up has thousands of events at one moment, and sends them one by one. So
    /// a long queue alone does not mean that the subscriber is slow: the system must also have no
    /// room for more bytes.
    bool has_fallen_behind() {
        const auto now = Clock::now();
        if (queue_.size() <= source_.events_waiting_max) kept_up_at_ = now;
        const std::chrono::microseconds behind_max{source_.events_behind_max.microseconds};
        return now - kept_up_at_ > behind_max && !can_send();
    }

    /// Whether the system's send buffer has room. If not, the other end has not read what it was
    /// sent.
    bool can_send() {
        pollfd socket{.fd = tcp_stream().socket().native_handle(), .events = POLLOUT, .revents = 0};
        return ::poll(&socket, 1, 0) == 1;
    }

    beast::tcp_stream& tcp_stream() { return beast::get_lowest_layer(stream_); }

    /// Ignores all messages from the other end, but answers pings and notices when the connection
    /// ends.
    asio::awaitable<void> read() {
        while (!is_closed_) {
            beast::flat_buffer ignored;
            const auto [error, bytes] = co_await stream_.async_read(ignored, as_result);
            is_closed_ = static_cast<bool>(error);
        }
        signal_.cancel();
    }

    asio::awaitable<void> send_events() {
        while (!is_closed_ && !is_too_slow_) {
            if (queue_.empty()) {
                co_await signal_.async_wait(as_result);
                continue;
            }
            const EventFeed::Text event = std::move(queue_.front());
            queue_.pop_front();
            // No other frame may be sent in the middle of this one.
            source_.connections->set_farewell(tcp_stream(), {});
            const auto [error, bytes] =
                co_await stream_.async_write(asio::buffer(*event), as_result);
            if (error) co_return;
            source_.connections->set_farewell(tcp_stream(), going_away);
        }
        source_.connections->set_farewell(tcp_stream(), {});
        if (is_closed_) co_return;
        const websocket::close_reason reason{websocket::close_code::try_again_later,
                                             "events are not read as fast as they happen"};
        co_await stream_.async_close(reason, as_result);
    }

    websocket::stream<beast::tcp_stream> stream_;
    asio::steady_timer signal_;  ///< never expires; it is cancelled to wake the sender
    EventSource source_;
    std::deque<EventFeed::Text> queue_;
    Clock::time_point kept_up_at_;  ///< when the queue was last short enough
    bool is_too_slow_ = false;
    bool is_closed_ = false;
};

}  // namespace

asio::awaitable<void> serve_events(beast::tcp_stream stream, system::UpgradeRequest request,
                                   EventSource source) {
    const auto session = std::make_shared<EventSession>(std::move(stream), std::move(source));
    co_await session->run(std::move(request));
}

}  // namespace bezant::rpc
