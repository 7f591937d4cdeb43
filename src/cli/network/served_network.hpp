// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <string>

#include "cli/client/web_client.hpp"
#include "cli/network/network_file.hpp"
#include "wallet/light/link.hpp"

namespace bezant::cli {

// What a server of wallets tells a node that joins (docs/spec/formats.md, "Joining nodes").

/// Returns a server's reply. `peers_at` is where its node accepts peers, if it does. An unspecified
/// host stands for that of the server's URL.
[[nodiscard]] std::string joining_reply(const std::optional<NetworkFile>& file,
                                        const std::optional<NetworkAddress>& peers_at);

/// Returns what an invitation to the network of this file has as its `network`.
[[nodiscard]] light::Fingerprint fingerprint_of(const NetworkFile& file);

struct NetworkRequest {
    std::span<const std::string> servers;  ///< URLs without a slash at their ends; at least one
    light::Fingerprint network;
    bool needs_peer = true;  ///< a server whose node accepts no peers is of no use
    WebClient::Patience patience;
};

/// Asks one server after the other, and returns the first file of that network, with the server's
/// node among its peers. Only its rules are checked: port, least fee and peers are the server's
/// word. An error names each server with its failure.
[[nodiscard]] Result<NetworkFile> fetch_network(const NetworkRequest& request);

}  // namespace bezant::cli
