// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/ledger/parameters.hpp"
#include "sim/scenario.hpp"

namespace bezant::fleet {

/// The password of every wallet in a fleet. It protects nothing, and need not: the network is new
/// and its money is worthless, but a wallet must have a password.
inline constexpr std::string_view wallet_password = "classroom";

/// What a participant's node starts with: a folder with its own keys.
struct Member {
    std::filesystem::path folder;
    std::filesystem::path wallet;
    PublicKey miner;  ///< its key for blocks
                      /// Receives its share of the genesis block's coins, and its mining rewards.
    PublicKeyHash owner;
    std::filesystem::path signing_key{};  ///< of a signer; that key is its `miner`
};

/// What the nodes of a scenario start with.
struct Preparation {
    Parameters parameters;
    std::filesystem::path network;  ///< file with these parameters, for the nodes
    std::vector<Member> members;
};

/// Creates a folder with a wallet and a miner's key for each participant, and a network whose
/// genesis block gives each participant the coins that the scenario says, and these coins to
/// `others`. `names` are the names of the folders. An error is a sentence.
[[nodiscard]] Result<Preparation> prepare(const sim::Scenario& scenario,
                                          std::span<const std::string> names,
                                          const std::filesystem::path& folder,
                                          std::span<const Output> others = {});

}  // namespace bezant::fleet
