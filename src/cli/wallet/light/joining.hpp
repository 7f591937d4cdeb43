// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <span>
#include <string>
#include <vector>

#include "cli/client/web_client.hpp"
#include "cli/common/flag_values.hpp"
#include "wallet/light/link.hpp"
#include "wallet/light/stored_state.hpp"

namespace bezant::cli {

// How a command reads --server, learns the network from new servers, and tells the user of them.

/// The timeouts (without a byte, and in all) for a server on which the wallet depends.
inline constexpr WebClient::Patience patience_with_only_server{std::chrono::seconds{10},
                                                               std::chrono::seconds{60}};

/// The timeouts for the other servers, once one is synced.
inline constexpr WebClient::Patience patience_with_further_server{std::chrono::seconds{2},
                                                                  std::chrono::seconds{20}};

/// Refuses a --server with neither scheme nor port, which would otherwise be looked up as a host.
[[nodiscard]] ValueCheck allow_server();

CLI::Option* add_server_flag(CLI::App& app, std::vector<std::string>& servers, const char* help);

/// Reads the values of --server: URLs, or *invitations*, which also name a network, and may name a
/// checkpoint and *further servers*. All invitations must be to one network.
[[nodiscard]] Result<std::vector<light::Link>> links_of(const std::vector<std::string>& servers);

/// Asks the links' servers for their network, and returns the first answer that fits the
/// invitations and, if given, `genesis`. While these servers fail or are silent, it asks the
/// invitations' further servers, in their order. If none fits, it tries again for `wait_seconds`.
[[nodiscard]] Result<light::Network> network_of_servers(std::span<const light::Link> links,
                                                        const std::optional<BlockHash>& genesis,
                                                        std::uint32_t wait_seconds);

/// If `network` came from a further server, adds that server to `links`, so that one of them runs.
void add_stand_in(std::vector<light::Link>& links, const light::Network& network);

/// Returns a wallet's first stored state. If its keys may have been used, it checks all headers.
/// The network's checkpoint then only sets the minimum chain work, and only if a link names one.
[[nodiscard]] light::StoredState first_state(light::Network network,
                                             std::span<const light::Link> links,
                                             const keys::Keyring& keyring, light::KeyAge age);

/// Says on standard error what a wallet trusts a new server with.
void explain_trust(const std::string& server);
/// Says on standard error which servers the wallet has added by itself.
void explain_signers_servers(const std::vector<std::string>& servers);
/// Says on standard error which servers the owner could add.
void explain_offers(const std::vector<std::string>& servers);

}  // namespace bezant::cli
