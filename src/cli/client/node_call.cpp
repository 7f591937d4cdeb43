// SPDX-License-Identifier: Apache-2.0
#include "cli/client/node_call.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <chrono>
#include <filesystem>
#include <set>
#include <thread>

#include <tuple>
#include <utility>
#include "cli/common/flag_values.hpp"
#include "cli/network/chosen_network.hpp"
#include "cli/network/club_folder.hpp"
#include "cli/network/known_network.hpp"
#include "core/text/shell_word.hpp"
#include "node/rpc/client/address_file.hpp"
#include "node/rpc/client/command_line.hpp"
#include "node/rpc/http/cookie.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

namespace {

std::filesystem::path data_folder(const NodeLocation& location, const ChosenNetwork& network) {
    return location.data.empty() ? network.data_folder() : std::filesystem::path{location.data};
}

/// The node's address: from the flags, otherwise from the file that the node writes to its folder.
rpc::CallTarget target_of(const NodeLocation& location, const ChosenNetwork& network,
                          const std::string& cookie) {
    rpc::CallTarget target{.host = "127.0.0.1", .port = network.call_port(), .cookie = cookie};
    if (const auto written = rpc::AddressFile::read(data_folder(location, network))) {
        target.host = to_text(written->host);
        target.port = written->port;
    }
    if (!location.host.empty()) target.host = location.host;
    if (location.port != 0) target.port = location.port;
    return target;
}

/// The kind of an error that a node answers with.
ErrorKind kind_of(rpc::ErrorCode code) {
    using enum rpc::ErrorCode;
    switch (code) {
        case verify_error:
        case verify_rejected:
        case already_in_chain:
            return ErrorKind::check;
        case method_not_found:
        case invalid_params:
        case type_error:
            return ErrorKind::usage;
        case internal_error:
            return ErrorKind::environment;
        default:
            return ErrorKind::input;
    }
}

/// What to do about an error of a node whose own message says only what is wrong.
std::string_view advice_on(rpc::ErrorCode code) {
    using enum rpc::ErrorCode;
    switch (code) {
        case invalid_address_or_key:
            return "copy the whole address or id again";
        case wallet_passphrase_incorrect:
            return advice_on_password;
        case wallet_insufficient_funds:
            return "'bezant wallet balance' shows what can be spent";
        default:
            return {};
    }
}

unexpected<Error> environment(std::string what, std::string advice) {
    return unexpected{environment_error(std::move(what), std::move(advice))};
}

Result<rpc::HttpClient> connect(const NodeLocation& location, const ChosenNetwork& network) {
    const auto cookie = rpc::read_cookie(data_folder(location, network));
    if (const std::filesystem::path folder = data_folder(location, network);
        (system::is_taken(folder / club_wallet_name) ||
         system::is_taken(folder / club_settings_name)) &&
        !rpc::AddressFile::read(folder))
        return environment("the club's node does not run",
                           "start it: bezant club " + shell_word(folder.string()));
    if (!cookie) {
        return environment(
            cookie.error().what,
            "check that the node is running, and name its --network, or its folder with --data");
    }
    auto node =
        rpc::HttpClient::connect(target_of(location, network, *cookie), location.answer_wait_max);
    if (!node)
        return environment(node.error().what,
                           "check that the node is running, and name its port with --rpc-port");
    // A killed node leaves its cookie behind, and the next one replaces it before it listens.
    const auto present = rpc::read_cookie(data_folder(location, network));
    return present && *present != *cookie ? connect(location, network) : std::move(node);
}

bool names_no_node(const NodeLocation& location) {
    return location.data.empty() && location.network.empty() && location.host.empty() &&
           location.port == 0;
}

/// Returns the default folders in which a node runs, or was killed.
std::vector<std::filesystem::path> folders_in_use() {
    std::vector<std::filesystem::path> folders = default_folders();
    std::erase_if(folders, [](const auto& folder) { return !rpc::AddressFile::read(folder); });
    return folders;
}

/// Returns the folder of the node that a command without flags means, or an empty text for that of
/// the network local. A script for that network must not reach another node while its own is down
/// or starts, and none reaches real money by chance.
std::string folder_of_only_node(const NodeLocation& location, const ChosenNetwork& local) {
    if (location.wait != 0 || system::is_taken(local.data_folder())) return {};
    const std::vector<std::filesystem::path> running = folders_in_use();
    if (running.size() != 1 || running.front().filename() == "main") return {};
    fmt::print(stderr, "calling the node in {}\n", running.front().string());
    return running.front();
}

/// Explains the failure of a command without flags, if the user may have meant a node of another
/// network. She must choose that herself, because it has another wallet.
void point_to_other_nodes(Error& failure, const ChosenNetwork& local) {
    std::vector<std::string> flags;
    for (const std::filesystem::path& folder : folders_in_use())
        if (folder != local.data_folder()) flags.push_back("--data " + shell_word(folder.string()));
    if (flags.empty()) return;
    failure.what = "without flags this calls the node of the network local: " + failure.what;
    failure.advice = fmt::format("to call another node, add {}", fmt::join(flags, " or "));
}

Result<rpc::ReadableAnswer> answer_to(rpc::HttpClient& node, const std::string& request,
                                      ErrorCodes codes) {
    const auto reply = node.post(request);
    if (!reply) {
        return environment(reply.error().what,
                           "the node may have carried out the call: check before you repeat it");
    }
    if (reply->status == 401)
        return environment("the node refused the cookie",
                           "name the folder of this node with --data");
    auto answer = rpc::readable(reply->body);
    if (!answer)
        return environment(
            fmt::format("the server that answered is not a node (HTTP status {})", reply->status),
            "name the node's address with --host and --rpc-port");
    static std::set<std::string> told;  // a command that polls gets the same ones again and again
    if (!reply->warning.empty() && told.insert(reply->warning).second)
        print_warning(reply->warning);
    if (!answer->error) return *std::move(answer);
    const auto& [code, message] = std::tie(answer->error->code, answer->error->message);
    const bool shows_code = codes == ErrorCodes::shown;
    return unexpected{Error{
        .what = shows_code ? fmt::format("{} ({})", message, static_cast<int>(code)) : message,
        .advice =
            std::string{shows_code
                            ? "'bezant rpc help METHOD' explains the arguments and the error codes"
                            : advice_on(code)},
        .kind = kind_of(code)}};
}

}  // namespace

Result<rpc::HttpClient> connect_to_node(NodeLocation location) {
    const auto network = network_named(location.network.empty() ? "local" : location.network);
    if (!network) return unexpected{network.error()};
    if (names_no_node(location)) location.data = usual_club_folder().string();
    if (names_no_node(location)) location.data = folder_of_only_node(location, *network);
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds{location.wait};
    auto node = connect(location, *network);
    while (!node && std::chrono::steady_clock::now() < end) {
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
        node = connect(location, *network);
    }
    if (!node && names_no_node(location)) point_to_other_nodes(node.error(), *network);
    return node;
}

Result<std::string> send_request(rpc::HttpClient& node, const std::string& request,
                                 ErrorCodes codes) {
    const auto answer = answer_to(node, request, codes);
    if (!answer) return unexpected{answer.error()};
    return answer->text();
}

Result<std::string> call(rpc::HttpClient& node, std::string_view method,
                         std::span<const std::string> words) {
    return send_request(node, rpc::request_of_words(method, words), ErrorCodes::hidden);
}

Result<json::value> call_json(rpc::HttpClient& node, std::string_view method,
                              json::value arguments) {
    auto answer =
        answer_to(node, rpc::request_text(method, std::move(arguments)), ErrorCodes::hidden);
    if (!answer) return unexpected{answer.error()};
    return std::move(answer->result);
}

}  // namespace bezant::cli
