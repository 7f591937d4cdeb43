// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/node_process.hpp"

#include <fmt/format.h>

#include <cstring>
#include <fstream>
#include <string>

#include "cli/up/fleet/node_clock.hpp"
#include "node/rpc/client/address_file.hpp"
#include "node/rpc/client/command_line.hpp"
#include "node/rpc/http/cookie.hpp"

namespace bezant::fleet {

namespace {

constexpr Duration answer_wait_max = seconds(60);

std::filesystem::path output_in(const std::filesystem::path& folder) {
    return folder / "node.output";
}

std::string last_line_of(const std::filesystem::path& path) {
    std::ifstream file{path};
    std::string last;
    for (std::string line; std::getline(file, line);) {
        if (!line.empty()) last = line;
    }
    return last.empty() ? "it printed nothing" : last;
}

}  // namespace

Result<NodeProcess> NodeProcess::start(const NodeLaunch& launch) {
    std::vector<std::string> words{launch.program,
                                   "node",
                                   "--network",
                                   launch.network,
                                   "--data",
                                   launch.folder,
                                   "--listen",
                                   "127.0.0.1:0",
                                   "--rpc-listen",
                                   "127.0.0.1:0",
                                   "--outbound",
                                   "0",
                                   "--wallet",
                                   launch.wallet,
                                   "--log-file",
                                   launch.folder / "node.log",
                                   "--until-input-ends"};
    if (!launch.signing_key.empty()) words.insert(words.end(), {"--sign", launch.signing_key});
    if (launch.hashes_per_second > 0) {
        words.emplace_back("--hash-rate");
        words.push_back(fmt::format("{}", launch.hashes_per_second));
    }
    if (launch.has_own_clock) {
        const std::vector<std::string> before = own_clock_words(launch.folder);
        words.insert(words.begin(), before.begin(), before.end());
    }
    rpc::AddressFile::remove(launch.folder);  // another node may have that port by now
    auto process =
        system::Process::start({.command = words, .output_file = output_in(launch.folder)});
    if (!process) {
        return unexpected{environment_error(
            fmt::format("cannot start {}: {}", words.front(), std::strerror(process.error())))};
    }
    return NodeProcess{*std::move(process), launch.folder};
}

Result<bool> NodeProcess::answers() {
    if (client_) return true;
    if (const auto ended = end()) return unexpected{environment_error(*ended)};
    const auto address = rpc::AddressFile::read(folder_);
    const auto cookie = rpc::read_cookie(folder_);
    if (!address || !cookie) return false;
    target_ = {.host = to_text(address->host), .port = address->port, .cookie = *cookie};
    auto client = rpc::HttpClient::connect(target_, answer_wait_max);
    if (client) client_ = *std::move(client);
    return client_.has_value();
}

Result<rpc::CallReply> NodeProcess::post(const std::string& request) {
    if (!client_) {
        auto client = rpc::HttpClient::connect(target_, answer_wait_max);
        if (!client) return unexpected{client.error()};
        client_ = *std::move(client);
    }
    auto reply = client_->post(request);
    if (!reply) client_.reset();
    return reply;
}

Result<rpc::ReadableAnswer> NodeProcess::ask(std::string_view method,
                                             std::span<const std::string> words) {
    const auto reply = post(rpc::request_of_words(method, words));
    if (!reply) {
        if (const auto ended = end()) return unexpected{environment_error(*ended)};
        return unexpected{reply.error()};
    }
    const auto answer = rpc::readable(reply->body);
    if (!answer) {
        return unexpected{environment_error(fmt::format(
            "{}: {} got HTTP status {}", folder_.filename().string(), method, reply->status))};
    }
    return *answer;
}

Result<std::string> NodeProcess::call(std::string_view method, std::span<const std::string> words) {
    const auto answer = ask(method, words);
    if (!answer) return unexpected{answer.error()};
    if (answer->error) {
        return unexpected{environment_error(fmt::format("{}: {}: {}", folder_.filename().string(),
                                                        method, answer->error->message))};
    }
    return answer->text();
}

std::optional<std::string> NodeProcess::end() {
    if (!has_ended()) return std::nullopt;
    return fmt::format("the process of {} has ended: {}", folder_.filename().string(),
                       last_line_of(output_in(folder_)));
}

}  // namespace bezant::fleet
