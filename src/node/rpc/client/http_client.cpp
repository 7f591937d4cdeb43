// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/client/http_client.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "node/rpc/client/http_transfer.hpp"
#include "system/http/access.hpp"

namespace bezant::rpc {

namespace {

/// Large enough for a whole block in JSON.
constexpr std::size_t received_bytes_max = std::size_t{1} << 30U;

std::shared_ptr<HttpTransfer> transfer_to(const CallTarget& target, Duration wait_max) {
    const bool needs_brackets = target.host.contains(':') && !target.host.starts_with('[');
    const std::string host = needs_brackets ? '[' + target.host + ']' : target.host;
    // These signs would give the cookie to another host or port. libcurl refuses an empty URL.
    const bool is_host = host.find_first_of("/@?#\\") == std::string::npos;
    auto transfer = std::make_shared<HttpTransfer>(HttpTransfer::Options{
        .url = is_host ? fmt::format("http://{}:{}/", host, target.port) : "",
        .headers = {"Authorization: " + system::basic_authorization(target.cookie),
                    fmt::format("Host: {}:{}", host, target.port),
                    "Content-Type: application/json"},
        .reply_bytes_max = received_bytes_max});
    curl_easy_setopt(
        transfer->handle(), CURLOPT_TIMEOUT_MS,
        static_cast<long>(std::min<std::int64_t>(wait_max.microseconds / 1'000, INT32_MAX)));
    return transfer;
}

}  // namespace

std::string host_and_port(const CallTarget& target) {
    return fmt::format("{}:{}", target.host, target.port);
}

// libcurl connects with the first request, so a connection of its own tells whether a node listens.
Result<HttpClient> HttpClient::connect(const CallTarget& target, Duration wait_max) {
    const auto trial = transfer_to(target, wait_max);
    curl_easy_setopt(trial->handle(), CURLOPT_CONNECT_ONLY, 1L);
    const auto connected = trial->end(curl_easy_perform(trial->handle()));
    if (connected) return HttpClient{host_and_port(target), transfer_to(target, wait_max)};
    return unexpected{environment_error(
        fmt::format("cannot reach a node at {}: {}", host_and_port(target), connected.error()))};
}

Result<CallReply> HttpClient::post(std::string_view body) {
    transfer_->begin(body);
    auto reply = transfer_->end(curl_easy_perform(transfer_->handle()));
    if (reply) return *std::move(reply);
    return unexpected{
        environment_error(fmt::format("the node at {} does not answer: {}", name_, reply.error()))};
}

}  // namespace bezant::rpc
