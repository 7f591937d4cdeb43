// SPDX-License-Identifier: Apache-2.0
#include "cli/class/phone_socket.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket.hpp>

#include "class/class_rules.hpp"
#include "system/http/as_result.hpp"
#include "system/http/connections.hpp"

namespace bezant::cli {

namespace {

using PhoneClock = std::chrono::steady_clock;

/// A phone may send 500 kB or 500 frames a second, and four seconds' worth at once.
constexpr std::chrono::microseconds time_per_byte{2};
constexpr std::chrono::milliseconds time_per_frame{2};
constexpr std::chrono::seconds read_ahead{4};
/// Of frames that wait for a phone. A whole ledger on its way to a late student is much less.
constexpr std::size_t waiting_bytes_max = 8'000'000;
constexpr std::chrono::seconds closing_wait{2};

}  // namespace

PhoneSocket::PhoneSocket(boost::beast::tcp_stream stream,
                         std::shared_ptr<system::Connections> connections)
    : stream_(std::move(stream)),
      connections_(std::move(connections)),
      signal_(stream_.get_executor(), PhoneClock::time_point::max()),
      deadline_(stream_.get_executor()) {
    connections_->add(tcp());
    stream_.read_message_max(web::frame_bytes_max);
    stream_.auto_fragment(false);
}

PhoneSocket::~PhoneSocket() { connections_->remove(tcp()); }

boost::asio::awaitable<bool> PhoneSocket::accept(system::UpgradeRequest request) {
    const auto [error] = co_await stream_.async_accept(request, system::as_result);
    if (error) co_return false;
    tcp().expires_never();
    boost::asio::co_spawn(
        stream_.get_executor(), [self = shared_from_this()] { return self->write(); },
        boost::asio::detached);
    co_return true;
}

boost::asio::awaitable<void> PhoneSocket::read(std::function<bool(std::string_view)> take) {
    boost::asio::steady_timer brake{stream_.get_executor()};
    PhoneClock::time_point used_until;
    bool is_seated = false;
    while (true) {
        boost::beast::flat_buffer frame;
        const auto [error, bytes] = co_await stream_.async_read(frame, system::as_result);
        if (error) co_return;
        const bool has_seat = take({static_cast<const char*>(frame.cdata().data()), bytes});
        if (has_seat && !std::exchange(is_seated, true)) connections_->set_authorized(tcp());
        const auto now = PhoneClock::now();
        used_until = std::max(used_until, now - read_ahead) + time_per_frame +
                     time_per_byte * static_cast<std::int64_t>(bytes);
        if (used_until <= now) continue;
        brake.expires_at(used_until);
        co_await brake.async_wait(system::as_result);
    }
}

void PhoneSocket::send(std::string frame) {
    waiting_bytes_ += frame.size();
    if (waiting_bytes_ > waiting_bytes_max) return tcp().close();
    frames_.push_back(std::move(frame));
    signal_.cancel();
}

void PhoneSocket::close() {
    if (std::exchange(is_closing_, true)) return;
    signal_.cancel();
    deadline_.expires_after(closing_wait);
    deadline_.async_wait([weak = weak_from_this()](const boost::system::error_code& /*error*/) {
        if (const auto self = weak.lock()) self->tcp().close();
    });
}

boost::asio::awaitable<void> PhoneSocket::write() {
    while (!is_closing_ || !frames_.empty()) {
        if (frames_.empty()) {
            co_await signal_.async_wait(system::as_result);
            continue;
        }
        const std::string frame = std::move(frames_.front());
        frames_.pop_front();
        const auto [error, bytes] =
            co_await stream_.async_write(boost::asio::buffer(frame), system::as_result);
        if (error) co_return;
        waiting_bytes_ -= frame.size();
    }
    co_await stream_.async_close(boost::beast::websocket::close_code::normal, system::as_result);
}

}  // namespace bezant::cli
