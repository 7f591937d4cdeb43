// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/node/node_options.hpp"
#include "node/serving/wallet_server.hpp"
#include "wallet/light/link.hpp"

namespace bezant::cli {

/// Sets the flags that --join stands for, unless the user has given them: network, folder, key,
/// index and the address for wallets. Returns the name of the invitation's epoch, which may be
/// empty.
///
/// The first time, it asks the invitation's server for the network file, which blocks, and writes
/// that file and a new key into the folder. Later it needs no server.
[[nodiscard]] Result<std::string> apply_invitation(const CLI::App& app, NodeFlags& flags);

/// Does only the first part of that: it puts the network file into the folder, or adds the
/// invitation's peers to the file that is there. Returns the file.
[[nodiscard]] Result<NetworkFile> join_into(const std::string& folder,
                                            const light::Link& invitation,
                                            std::vector<std::string> named_peers);

/// Prints the node's signing key, if it has one, and how that becomes a signer.
void print_signing_key(const node::RunningNode& node);

/// Whether an earlier --join has made a key in this folder.
[[nodiscard]] bool has_joined_key(const std::filesystem::path& folder);

/// Lets other nodes join through this server.
void admit_joining_nodes(serving::WalletServer& server, const node::RunningNode& node,
                         const node::NodeOptions& options, const ChosenNetwork& network);

}  // namespace bezant::cli
