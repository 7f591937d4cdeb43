// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/random.hpp"
#include "core/keys/wallet_file.hpp"
#include "core/ledger/parameters.hpp"
#include "tests/support/block_builder.hpp"

namespace bezant::torture {

/// Shortly after the samples of released formats were made, so that their payments still wait.
inline constexpr Time start_of_runs = from_unix_seconds(1'798'300'000);
inline constexpr std::string_view password = "correct horse";

/// A node's wallet.
struct WalletPlan {
    keys::WalletFile file;
    std::set<PublicKeyHash> owners;  ///< of all keys in the file
    PublicKeyHash first_owner;       ///< of a key for change, which no shop hands out
};

struct NodePlan {
    std::optional<WalletPlan> wallet{};
    std::optional<std::filesystem::path> sample{};  ///< the released data on which it starts
    std::vector<std::size_t> dials{};
    bool finds_peers = false;
    bool has_index = false;
    bool has_mining_thread = false;
};

/// What a seed draws before the run begins.
struct Plan {
    Parameters parameters;
    std::vector<NodePlan> nodes;
    std::vector<test::Spend> loose_coins;  ///< of the outsider, who has no wallet
    Duration length;                       ///< of the time with faults
    // Mean times between two of each
    Duration block_gap;
    Duration payment_gap;
    Duration fault_gap;
};

[[nodiscard]] const test::Person& outsider();

/// Derives the keys that all seeds share, which takes longer than some seeds.
void prepare_keys();
[[nodiscard]] Plan draw_plan(Random random);

/// Draws a number from `low` to `high`, small ones as often as large ones by their digits.
[[nodiscard]] std::int64_t draw_size(Random& random, std::int64_t low, std::int64_t high);

}  // namespace bezant::torture
