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

// How a wallet first meets its servers.

/// For a server on which the wallet depends.
inline constexpr WebClient::Patience patience_with_only_server{std::chrono::seconds{10},
                                                               std::chrono::seconds{60}};

/// For the other servers, once one has told all.
inline constexpr WebClient::Patience patience_with_further_server{std::chrono::seconds{2},
                                                                  std::chrono::seconds{20}};

/// Refuses a word without scheme and port, which would otherwise be looked up as a host.
[[nodiscard]] ValueCheck allow_server();

CLI::Option* add_server_flag(CLI::App& app, std::vector<std::string>& servers, const char* help);

/// Reads the values of --server. Invitations among them must be to one network.
[[nodiscard]] Result<std::vector<light::Link>> links_of(const std::vector<std::string>& servers);

/// Asks all servers for their network, and returns the first answer that fits: that has the
/// checkpoint of the first invitation, if there is one, and this genesis block, if it is given.
/// While they fail or are silent, it asks the further servers of the invitations, in their order.
/// Asks again for so many seconds if none does.
[[nodiscard]] Result<light::Network> network_of_servers(std::span<const light::Link> links,
                                                        const std::optional<BlockHash>& genesis,
                                                        std::uint32_t wait_seconds);

/// Adds the further server that has told the network, because the wallet needs one that runs.
void add_stand_in(std::vector<light::Link>& links, const light::Network& network);

/// Returns the stored state of a wallet that meets these servers. Used keys have all headers
/// checked, so the work of the checkpoint counts for them only if an invitation vouches for it.
[[nodiscard]] light::StoredState first_state(light::Network network,
                                             std::span<const light::Link> links,
                                             const keys::Keyring& keyring, light::KeyAge age);

/// Says on standard error what a wallet trusts a new server with.
void explain_trust(const std::string& server);
/// Says there which servers the wallet has added by itself.
void explain_signers_servers(const std::vector<std::string>& servers);
/// Says there which servers the owner could add.
void explain_offers(const std::vector<std::string>& servers);

}  // namespace bezant::cli
