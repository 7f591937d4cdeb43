// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "cli/network/network_file.hpp"

namespace bezant::cli {

/// The environment variable that names a node's folder if --data does not.
inline constexpr const char* data_variable = "BEZANT_DATA";

/// The network that a flag --network names.
struct ChosenNetwork {
    Parameters parameters;
    std::optional<NetworkFile> file{};

    /// Where its nodes listen for peers, calls and mining programs by default.
    [[nodiscard]] std::uint16_t peer_port() const;
    [[nodiscard]] std::uint16_t call_port() const {
        return static_cast<std::uint16_t>(peer_port() - 1);
    }
    [[nodiscard]] std::uint16_t mining_port() const {
        return static_cast<std::uint16_t>(peer_port() - 2);
    }

    /// The default folder of its node, in ~/.bezant.
    [[nodiscard]] std::filesystem::path data_folder() const;
};

/// Reads a built-in network, a network file, or a ledger file, which must be whole.
[[nodiscard]] Result<ChosenNetwork> network_named(const std::string& name);

/// Checks the value of --network without reading a file. Returns the error, or an empty text.
[[nodiscard]] std::string no_such_network(const std::string& name);

}  // namespace bezant::cli
