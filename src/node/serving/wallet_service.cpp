// SPDX-License-Identifier: Apache-2.0
#include "node/serving/wallet_service.hpp"

#include <algorithm>
#include <cstring>

#include "system/os/machine.hpp"

namespace bezant::serving {

namespace {

/// Each kind of question has a line, and one more is for files and all that is malformed.
constexpr std::size_t other_line = std::variant_size_v<light::Question>;
/// Those who have just paid or been paid wait neither for the crowd nor for readers of history.
constexpr std::size_t concerned_line = other_line + 1;

std::size_t line_of(const light::Question& question, const NewsWatch& news) {
    return news.is_of_concerned(question) ? concerned_line : question.index();
}

constexpr Duration index_poll_interval = milliseconds(100);

/// Estimates the time in which the thread reads a request and writes its answer.
Duration transfer_time(std::size_t bytes) {
    constexpr std::size_t bytes_per_microsecond = 500;
    return microseconds(60 + static_cast<std::int64_t>(bytes / bytes_per_microsecond));
}

std::string_view path_in(const system::RequestHead& head) {
    return head.target.substr(0, head.target.find('?'));
}

std::string body_of(const light::Reply& reply) {
    const Bytes bytes = encoded(reply);
    return {bytes.begin(), bytes.end()};
}

light::Refusal refusal_of(const DecodeError& error) {
    // A transaction has a version, too, but not in the first byte.
    const bool is_version = error.reason == DecodeReason::bad_version && error.offset == 0;
    return {is_version ? light::Refusal::Why::unknown_version : light::Refusal::Why::malformed};
}

}  // namespace

Host client_of(const system::RequestHead& head, std::uint64_t request) {
    const bool may_be_proxy = is_loopback(head.client) && head.client.bytes.back() == 1;
    Host client = may_be_proxy ? head.forwarded_for.value_or(Host{}) : head.client;
    if (may_be_proxy && !head.forwarded_for) {
        std::memcpy(&client.bytes.at(Host::size_bytes / 2), &request, sizeof(request));
        return client;
    }
    if (!is_ipv4(client) && reach_of(client) == Reach::everybody)
        std::ranges::fill(std::span{client.bytes}.last(Host::size_bytes / 2), Byte{});
    return client;
}

/// A request that can be abandoned as long as this object exists.
class WalletService::Visit {
public:
    Visit(WalletService& service, const system::RequestHead& head)
        : service_(service),
          head_(head),
          number_(++service.visit_count_),
          pause_(service.executor_) {
        service_.visits_.emplace(&head_, &pause_);
    }
    Visit(const Visit&) = delete;
    Visit& operator=(const Visit&) = delete;
    ~Visit() { service_.visits_.erase(&head_); }

    [[nodiscard]] Pause& pause() { return pause_; }
    [[nodiscard]] Host client() const { return client_of(head_, number_); }

private:
    WalletService& service_;
    const system::RequestHead& head_;
    std::uint64_t number_;
    Pause pause_;
};

/// The outcome of a turn: a reply, or what to wait for before the next turn.
struct WalletService::Draft {
    std::optional<std::string> reply{};
    const light::GetStatus* awaits_news = nullptr;  ///< null: it waits for the index
    std::vector<TransactionId> told{};
    Hold hold{};
};

WalletService::WalletService(const boost::asio::any_io_executor& executor, node::RunningNode& node,
                             const WalletFiles& files)
    : executor_(executor),
      node_(node),
      news_(executor, node),
      answers_(node, news_.pool_index()),
      status_(node, answers_),
      site_(files),
      share_(executor, concerned_line + 1),
      own_trial_query_(trial_query(node.participant().public_key())) {}

std::optional<system::HttpResponse> WalletService::refuse(const system::RequestHead& head) const {
    const std::string_view path = path_in(head);
    if (clients_ != PlainClients::all &&
        reach_of_url(to_text(NetworkAddress{head.client, 0})) == UrlReach::internet) {
        if (clients_ == PlainClients::with_private_address)
            return system::HttpResponse{.status = 403, .body = "use this club's https address\n"};
        if (!system::is_in_own_subnet(head.client.bytes)) {
            return system::HttpResponse{
                .status = 403,
                .body =
                    "this club serves only its own network; its founder can change that with "
                    "--public NAME, or without encryption with --set plain-http=all\n"};
        }
    }
    if (const std::string_view query = head.target.substr(path.size());
        path == light::request_path && query.starts_with(trial_query_start) &&
        query != own_trial_query_)
        return system::HttpResponse{.status = 421, .body = "this is another node\n"};
    const std::string_view allowed =
        path == light::request_path || path == joining_path || path == status_path ? "POST" : "GET";
    if (head.method == allowed) return std::nullopt;
    return system::HttpResponse{
        .status = 405,
        .body = "this port serves only wallets: POST /light, or GET their page\n",
        .allow = allowed};
}

node::Task<system::HttpResponse> WalletService::answer(const system::RequestHead& head,
                                                       std::string_view body) {
    Visit visit{*this, head};
    if (path_in(head) != light::request_path) co_return co_await answer_file(head, body, visit);
    if (head.target == light::request_path && !is_loopback(head.client)) is_used_directly_ = true;
    system::HttpResponse response{.content_type = "application/octet-stream",
                                  .more_headers = {{"Access-Control-Allow-Origin", "*"}}};
    response.body = co_await answer_request(body, visit);
    co_return response;
}

node::Task<bool> WalletService::take_turn(std::size_t line, const ThreadShare::Job& job,
                                          Visit& visit) {
    const Host client = visit.client();
    const bool is_done = co_await share_.run(line, client, job, visit.pause());
    if (visit.pause().is_abandoned()) co_return is_done;
    ++(is_done ? counts_.answered : counts_.busy);
    if (!is_done) node_.note_overload();
    co_return is_done;
}

node::Task<system::HttpResponse> WalletService::answer_file(const system::RequestHead& head,
                                                            std::string_view body, Visit& visit) {
    system::HttpResponse response{.status = 503, .body = "this node is busy: try again later\n"};
    const ThreadShare::Job job = [&] {
        response =
            path_in(head) == status_path ? status_.answer(as_bytes(body)) : site_.answer(head);
        return transfer_time(response.body.size());
    };
    co_await take_turn(other_line, job, visit);
    co_return response;
}

node::Task<std::string> WalletService::answer_request(std::string_view body, Visit& visit) {
    const auto asked_at = Clock::now();
    const auto request = light::request_from_bytes(as_bytes(body));
    NewsTiming timing{asked_at};
    Draft draft;
    std::optional<NewsWatch::Waiter> waiter;
    const ThreadShare::Job job = [&] {
        waiter.reset();
        draft = request ? draft_for(*request, asked_at, timing)
                        : Draft{body_of(refusal_of(request.error()))};
        if (draft.awaits_news != nullptr)
            waiter.emplace(news_, draft.awaits_news->owners, std::move(draft.told), draft.hold);
        return transfer_time(body.size() + (draft.reply ? draft.reply->size() : 0));
    };
    while (true) {
        const std::size_t line = request ? line_of(request->question, news_) : other_line;
        const bool is_done = co_await take_turn(line, job, visit);
        if (!is_done) co_return body_of(light::Refusal{light::Refusal::Why::busy});
        if (draft.reply) co_return *std::move(draft.reply);
        if (waiter) {
            co_await waiter->wait(visit.pause());
        } else {
            co_await visit.pause().until(Clock::now() + node::real(index_poll_interval));
        }
    }
}

WalletService::Draft WalletService::draft_for(const light::Request& request,
                                              Clock::time_point asked_at, NewsTiming& timing) {
    const light::Reply reply = answers_.answer(request);
    const auto now = Clock::now();
    const auto* refusal = std::get_if<light::Refusal>(&reply);
    if (refusal != nullptr && refusal->why == light::Refusal::Why::not_ready &&
        !answers_.is_catching_up() && node::passed(now - asked_at) < index_wait_max)
        return {};
    const auto* question = std::get_if<light::GetStatus>(&request.question);
    const auto* status = std::get_if<light::Status>(&reply);
    if (question == nullptr || status == nullptr) return {.reply = body_of(reply)};
    std::vector<TransactionId> told;
    told.reserve(status->waiting.size());
    for (const Transaction& payment : status->waiting) told.push_back(transaction_id(payment));
    const Hold hold = timing.hold(*question, *status, told, news_.recent(), now);
    if (hold.end <= now || !news_.has_room(question->owners.size()))
        return {.reply = body_of(answers_.with_blocks(*question, *status))};
    return {.awaits_news = question, .told = std::move(told), .hold = hold};
}

void WalletService::hung_up(const system::RequestHead& head) {
    if (const auto found = visits_.find(&head); found != visits_.end()) found->second->abandon();
}

void WalletService::close() {
    news_.close();
    for (const auto& [head, pause] : visits_) pause->abandon();
}

rpc::ServedWallets::Counts WalletService::counts() const {
    rpc::ServedWallets::Counts counts = counts_;
    counts.waiting = news_.waiting();
    return counts;
}

}  // namespace bezant::serving
