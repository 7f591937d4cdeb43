// SPDX-License-Identifier: Apache-2.0
#include "cli/view/run_process.hpp"

#include <fmt/format.h>

#include <array>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <chrono>
#include <cstring>
#include <utility>

#include "study/report/text_style.hpp"
#include "system/http/as_result.hpp"

namespace bezant::cli {

namespace {

namespace asio = boost::asio;

/// How many requests may wait for one run, and how often each looks whether it is its turn.
constexpr std::size_t waiting_requests_max = 16;
constexpr std::chrono::milliseconds turn_interval{5};
/// How often a request looks for its reply.
constexpr std::chrono::milliseconds reply_interval{2};

web::Reply reply_without_process(int error) {
    return web::failure_reply(
        503, environment_error(fmt::format("the run cannot start: {}", std::strerror(error)),
                               "end other programs, and try again"));
}

web::Reply reply_after_loss(system::ProcessEnd end) {
    if (!end.is_by_signal && end.number == web::host_out_of_memory) {
        return web::failure_reply(
            400,
            input_error(
                fmt::format("this run needs more than the {} MB of memory that the page allows",
                            report::grouped(run_memory_bytes_max / 1'000'000)),
                "choose a smaller run, or simulate it without --view"));
    }
    return web::failure_reply(
        500, environment_error("this run has ended unexpectedly",
                               "the program's output in the terminal may say why"));
}

/// Returns nothing until the bytes are a whole reply.
std::optional<web::Reply> whole_reply_in(std::string_view bytes) {
    ReplyHead head;
    if (bytes.size() < sizeof head) return std::nullopt;
    std::memcpy(&head, bytes.data(), sizeof head);
    bytes.remove_prefix(sizeof head);
    if (bytes.size() < head.body_bytes) return std::nullopt;
    web::Reply reply{.status = static_cast<unsigned>(head.status),
                     .form = static_cast<web::Reply::Form>(head.form)};
    reply.body = bytes;
    return reply;
}

}  // namespace

RunProcess::RunProcess(const RunOrder& order) {
    auto started = system::Process::start({.command = order.command, .shares_errors = true});
    if (started) {
        process_.emplace(*std::move(started)).write(message_to_worker(order.briefing));
    } else {
        last_word_ = reply_without_process(started.error());
    }
}

asio::awaitable<web::Reply> RunProcess::ask(std::string_view target, std::string_view body) {
    if (requests_ - replies_ >= waiting_requests_max) {
        const Error busy =
            environment_error("this run is busy with other requests", "try again later");
        co_return web::failure_reply(503, busy);
    }
    const std::size_t turn = requests_++;
    asio::steady_timer timer{co_await asio::this_coro::executor};
    while (replies_ < turn) {
        timer.expires_after(turn_interval);
        co_await timer.async_wait(system::as_result);
    }
    if (process_)
        process_->write(message_to_worker(std::array{std::string{target}, std::string{body}}));
    web::Reply reply = co_await receive_reply();
    ++replies_;
    co_return reply;
}

// While bytes flow, this waits for the pipes. Otherwise it leaves the loop to other requests.
asio::awaitable<web::Reply> RunProcess::receive_reply() {
    asio::steady_timer timer{co_await asio::this_coro::executor};
    std::string received;
    for (bool is_flowing = true; process_;) {
        is_flowing = process_->wait(is_flowing ? reply_interval : std::chrono::milliseconds{0});
        const std::optional<system::ProcessEnd> end = process_->end();
        const std::string piece = process_->read_output();
        received += piece;
        if (auto reply = whole_reply_in(received)) co_return *std::move(reply);
        if (end && piece.empty()) end_with(reply_after_loss(*end));
        if (is_flowing) continue;
        timer.expires_after(reply_interval);
        co_await timer.async_wait(system::as_result);
    }
    co_return last_word_;
}

void RunProcess::cancel() {
    if (process_)
        end_with(web::failure_reply(410, input_error("this run was cancelled", "reload the page")));
}

void RunProcess::end_with(web::Reply last_word) {
    process_.reset();
    last_word_ = std::move(last_word);
}

}  // namespace bezant::cli
