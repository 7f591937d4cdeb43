// SPDX-License-Identifier: Apache-2.0
#include "node/stratum/stratum_client.hpp"

#include <algorithm>
#include <boost/asio.hpp>
#include <chrono>
#include <utility>

#include "node/spawn.hpp"
#include "node/stratum/limits.hpp"
#include "system/http/as_result.hpp"

namespace bezant::stratum {

namespace asio = boost::asio;

namespace {

using system::as_result;

constexpr std::chrono::nanoseconds line_interval =
    std::chrono::nanoseconds{std::chrono::seconds{1}} / lines_per_second_max;

}  // namespace

StratumClient::StratumClient(Socket socket, StratumContext& context, std::uint32_t number,
                             Timeouts timeouts)
    : socket_(std::move(socket)),
      signal_(socket_.get_executor(), asio::steady_timer::time_point::max()),
      sent_(socket_.get_executor(), asio::steady_timer::time_point::max()),
      context_(context),
      session_(context, number),
      timeouts_(timeouts) {
    boost::system::error_code ignored;
    socket_.set_option(asio::ip::tcp::no_delay(true), ignored);
    socket_.set_option(asio::socket_base::keep_alive(true), ignored);
}

asio::awaitable<void> StratumClient::run() {
    node::spawn(socket_.get_executor(), [self = shared_from_this()] { return self->write(); });
    while (!is_ending_) {
        const bool has_line = co_await read_line();
        if (!has_line || is_ending_) break;
        const bool is_free = answer_lines();
        if (!is_free) co_await limit_rate();
        co_await wait_for_reader();
    }
    is_ending_ = true;
    signal_.cancel();
}

/// Reads up to the end of a line. Returns false if the line does not arrive in time or is too long.
asio::awaitable<bool> StratumClient::read_line() {
    const node::Deadline<Socket> deadline{socket_,
                                          session_.is_ready() ? timeouts_.idle : timeouts_.setup};
    const auto [error, bytes] = co_await asio::async_read_until(
        socket_, asio::dynamic_buffer(received_, line_bytes_max), '\n', as_result);
    line_bytes_ = bytes;
    co_return !error;
}

/// Answers the first line, and those behind it that have arrived too, as long as they are free.
/// Returns whether all were. Thousands of shares for an old job can arrive at once, and a turn of
/// the event loop for each costs more than to answer it.
bool StratumClient::answer_lines() {
    while (!is_ending_ && answer_line()) {
        const std::size_t end = received_.find('\n');
        if (end == std::string::npos) return true;
        line_bytes_ = end + 1;
    }
    return false;
}

/// Answers the first line. Returns whether it does not count towards the program's rate.
bool StratumClient::answer_line() {
    const std::string line = received_.substr(0, line_bytes_ - 1);
    received_.erase(0, line_bytes_);
    const StratumSession::Reply reply = session_.answer(line);
    send(reply.text);
    is_ending_ = is_ending_ || reply.must_disconnect;
    if (!is_ending_ && session_.is_flooding()) send_job(context_.works.current(), false);
    return reply.is_free;
}

/// Waits until the program has read most of what was sent to it. It does not lose its connection
/// because it submits shares faster than it reads the answers.
asio::awaitable<void> StratumClient::wait_for_reader() {
    while (!is_ending_ && unsent_.size() > unsent_bytes_max / 2)
        co_await sent_.async_wait(as_result);
}

/// Delays reading from a program that sends too many lines. They wait in its socket.
asio::awaitable<void> StratumClient::limit_rate() {
    const auto now = asio::steady_timer::clock_type::now();
    next_line_at_ =
        std::max(next_line_at_ + line_interval, now - line_interval * lines_at_once_max);
    if (next_line_at_ <= now) co_return;
    asio::steady_timer timer{socket_.get_executor(), next_line_at_};
    co_await timer.async_wait(as_result);
}

void StratumClient::send_job(const WorkSource::Issued& issued, bool clean) {
    if (!is_ending_ && session_.is_ready()) send(session_.job(issued, clean));
}

void StratumClient::send(std::string_view text) {
    unsent_ += text;
    if (unsent_.size() > unsent_bytes_max) return disconnect();
    signal_.cancel();
}

void StratumClient::disconnect() {
    is_ending_ = true;
    boost::system::error_code ignored;
    socket_.close(ignored);
    signal_.cancel();
    sent_.cancel();
}

/// Writes until the connection ends, and then what is still unsent, as far as the program accepts
/// it.
asio::awaitable<void> StratumClient::write() {
    while (true) {
        if (unsent_.empty()) {
            if (is_ending_) break;
            co_await signal_.async_wait(as_result);
            continue;
        }
        const std::string text = std::exchange(unsent_, {});
        sent_.cancel();
        const node::Deadline<Socket> deadline{socket_, timeouts_.setup};
        const auto [error, bytes] =
            co_await asio::async_write(socket_, asio::buffer(text), as_result);
        if (error) break;
    }
    disconnect();
}

}  // namespace bezant::stratum
