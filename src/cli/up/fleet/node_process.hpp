// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <chrono>
#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/participant/addresses/network_address.hpp"
#include "node/rpc/client/command_line.hpp"
#include "node/rpc/client/http_client.hpp"
#include "system/os/process.hpp"

namespace bezant::fleet {

/// The arguments with which `bezant node` is started.
struct NodeLaunch {
    std::filesystem::path program;
    std::filesystem::path folder;   ///< the node's own data folder
    std::filesystem::path network;  ///< ledger file that defines its network
    std::filesystem::path wallet;
    double hashes_per_second = 0;         ///< limit on its mining; 0: the default
    std::filesystem::path signing_key{};  ///< empty unless it is a signer
    bool has_own_clock = false;           ///< see node_clock.hpp
};

/// A `bezant node` process that listens on loopback, at free ports.
class NodeProcess {
public:
    /// Starts the process, and returns before the node answers. All errors of this class are
    /// sentences that name the node.
    [[nodiscard]] static Result<NodeProcess> start(const NodeLaunch& launch);

    /// Returns whether the node answers calls yet. Until then, call nothing but this and the
    /// methods that end it.
    [[nodiscard]] Result<bool> answers();

    /// Calls a method of the node, and returns its result or its refusal. Fails only if the node
    /// does.
    [[nodiscard]] Result<rpc::ReadableAnswer> ask(std::string_view method,
                                                  std::span<const std::string> words);

    /// Calls a method of the node and returns its result: a string as it is, anything else as JSON.
    /// `words` are parsed as by `bezant rpc`.
    [[nodiscard]] Result<std::string> call(std::string_view method,
                                           std::span<const std::string> words = {});

    [[nodiscard]] int process_id() const { return process_.id(); }
    [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
    /// The address at which it answers calls.
    [[nodiscard]] const rpc::CallTarget& answers_at() const { return target_; }

    /// Returns nothing while the process runs; otherwise a sentence that says that it has ended,
    /// with its last output.
    [[nodiscard]] std::optional<std::string> end();
    void ask_to_end() { process_.ask_to_end(); }
    [[nodiscard]] bool has_ended() const { return process_.end().has_value(); }

private:
    NodeProcess(system::Process process, std::filesystem::path folder)
        : process_(std::move(process)), folder_(std::move(folder)) {}

    [[nodiscard]] Result<rpc::CallReply> post(const std::string& request);

    system::Process process_;
    std::filesystem::path folder_;
    rpc::CallTarget target_;
    std::optional<rpc::HttpClient> client_;
};

}  // namespace bezant::fleet
