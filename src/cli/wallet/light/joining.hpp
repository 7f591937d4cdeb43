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

// Joins a light wallet to servers. A command parses --server (`links_of`), asks the servers which
// network they serve (`network_of_servers`), and builds the wallet's light file (`first_state`).

/// The idle timeout and the total timeout for a server on which the wallet depends.
inline constexpr WebClient::Patience patience_with_only_server{std::chrono::seconds{10},
                                                               std::chrono::seconds{60}};

/// The timeouts for the other servers, once one is synced.
inline constexpr WebClient::Patience patience_with_further_server{std::chrono::seconds{2},
                                                                  std::chrono::seconds{20}};

/// Refuses a --server with neither scheme nor port, which would otherwise be looked up as a host.
[[nodiscard]] ValueCheck allow_server();

CLI::Option* add_server_flag(CLI::App& app, std::vector<std::string>& servers, const char* help);

/// Parses the values of --server: URLs or invitations. An invitation may also name a checkpoint,
/// and fallback servers. All invitations must be to one network.
[[nodiscard]] Result<std::vector<light::Link>> links_of(const std::vector<std::string>& servers);

/// Returns the first network that a server reports and that matches the invitations and `genesis`.
/// If the links' servers fail or are slow, it asks the fallback servers, in their order. While the
/// servers cannot be reached, it retries for `wait_seconds`.
[[nodiscard]] Result<light::Network> network_of_servers(std::span<const light::Link> links,
                                                        const std::optional<BlockHash>& genesis,
                                                        std::uint32_t wait_seconds);

/// If a fallback server supplied `network`, adds it to `links`, so the wallet has a working server.
void add_stand_in(std::vector<light::Link>& links, const light::Network& network);

/// Returns the content of a new light file. A wallet with fresh keys starts at the network's
/// checkpoint. One with used keys starts at the genesis block, and takes only the minimum chain
/// work from the checkpoint, provided that a link names one.
[[nodiscard]] light::StoredState first_state(light::Network network,
                                             std::span<const light::Link> links,
                                             const keys::Keyring& keyring, light::KeyAge age);

/// Says on standard error that a new server learns the addresses, and can withhold payments.
void explain_trust(const std::string& server);
/// Says on standard error which servers the wallet has added by itself.
void explain_signers_servers(const std::vector<std::string>& servers);
/// Says on standard error which servers the owner could add.
void explain_offers(const std::vector<std::string>& servers);

}  // namespace bezant::cli
