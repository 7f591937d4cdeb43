// SPDX-License-Identifier: Apache-2.0
#include "cli/client/web_client.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "core/rules/server_notice.hpp"
#include "node/peers/peer_name.hpp"
#include "node/rpc/client/http_transfer.hpp"

namespace bezant::cli {

struct WebClient::State {
    using Clock = std::chrono::steady_clock;
    /// An open request. libcurl works on it for as long as it lives.
    struct Request {
        Request(CURLM* all, std::uint64_t its_number, const rpc::HttpTransfer::Options& options,
                ByteView body)
            : transfers(all), number(its_number), transfer(options) {
            transfer.begin({reinterpret_cast<const char*>(body.data()), body.size()});
            curl_multi_add_handle(transfers, transfer.handle());
        }
        Request(const Request&) = delete;
        Request& operator=(const Request&) = delete;
        ~Request() { curl_multi_remove_handle(transfers, transfer.handle()); }

        CURLM* transfers;
        std::uint64_t number;
        rpc::HttpTransfer transfer;
        Clock::time_point begun = Clock::now();
    };

    /// Lets libcurl do what needs no waiting, and removes the requests that have ended.
    std::vector<Ended> advance() {
        std::vector<Ended> ended;
        int count = 0;
        curl_multi_perform(transfers.get(), &count);
        while (const CURLMsg* const message = curl_multi_info_read(transfers.get(), &count)) {
            const auto found =
                std::ranges::find(requests, message->easy_handle,
                                  [](const auto& each) { return each.second.transfer.handle(); });
            const auto reply = found->second.transfer.end(message->data.result);
            Ended& end =
                ended.emplace_back(found->second.number, Bytes{}, reply ? reply->status : 0);
            if (end.status == 200)
                end.reply->assign(reply->body.begin(), reply->body.end());
            else
                end.reply =
                    unexpected{reply ? fmt::format("HTTP status {}", end.status) : reply.error()};
            requests.erase(found);
        }
        return ended;
    }

    std::size_t reply_bytes_max = 0;
    bool keeps_connections = true;
    std::unique_ptr<CURLM, decltype(&curl_multi_cleanup)> transfers{curl_multi_init(),
                                                                    curl_multi_cleanup};
    std::map<std::string, Request> requests;  ///< by their URLs
};

WebClient::WebClient(std::size_t reply_bytes_max, Connections connections)
    : state_(std::make_unique<State>()) {
    state_->reply_bytes_max = reply_bytes_max;
    state_->keeps_connections = connections == Connections::kept;
}

WebClient::~WebClient() = default;

void WebClient::post(std::uint64_t number, const std::string& url, ByteView body) {
    // libcurl would also take hosts such as 2130706433, which our rules do not know as loopback. It
    // refuses an empty URL.
    const bool has_host =
        node::PeerName::from_text(std::string{host_of_url(url)} + ":1").has_value();
    const rpc::HttpTransfer::Options options{.url = has_host ? url : "",
                                             .headers = {"Content-Type: application/octet-stream"},
                                             .reply_bytes_max = state_->reply_bytes_max,
                                             .may_repeat = true};
    state_->requests.erase(url);
    const auto added =
        state_->requests.try_emplace(url, state_->transfers.get(), number, options, body);
    CURL* const handle = added.first->second.transfer.handle();
    if (state_->keeps_connections) return;
    curl_easy_setopt(handle, CURLOPT_FORBID_REUSE, 1L);
    curl_easy_setopt(handle, CURLOPT_DNS_CACHE_TIMEOUT, 0L);
    curl_easy_setopt(handle, CURLOPT_SSL_SESSIONID_CACHE, 0L);
}

std::vector<WebClient::Ended> WebClient::wait(Patience patience,
                                              std::chrono::milliseconds longest) {
    using Clock = State::Clock;
    const auto end = Clock::now() + longest;
    std::vector<Ended> ended = state_->advance();
    while (ended.empty() && Clock::now() < end) {
        const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - Clock::now());
        curl_multi_poll(state_->transfers.get(), nullptr, 0,
                        std::max(0, static_cast<int>(left.count())), nullptr);
        ended = state_->advance();
    }
    std::erase_if(state_->requests, [&](const auto& each) {
        const State::Request& request = each.second;
        const bool is_silent = Clock::now() - request.transfer.heard() > patience.silence;
        if (!is_silent && Clock::now() - request.begun <= patience.total) return false;
        ended.push_back(
            {request.number,
             unexpected{is_silent
                            ? fmt::format("silent for {} s", patience.silence.count())
                            : fmt::format("no whole reply in {} s", patience.total.count())}});
        return true;
    });
    return ended;
}

bool WebClient::is_idle() const { return state_->requests.empty(); }

}  // namespace bezant::cli
