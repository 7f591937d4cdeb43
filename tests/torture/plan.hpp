// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/random.hpp"
#include "core/ledger/parameters.hpp"
#include "tests/support/block_builder.hpp"
#include "wallet/keys/wallet_file.hpp"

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

/// The public address of all hosts behind the NAT of a term.
inline constexpr std::uint32_t address_of_nat = 0x0c00'0001;

struct NodePlan {
    std::uint32_t address = 0;
    bool is_behind_nat = false;
    bool has_small_pool = false;
    bool has_shopkeeper = false;  ///< who alone uses its wallet; see shopkeeper.hpp
    std::optional<WalletPlan> wallet{};
    std::optional<std::filesystem::path> sample{};  ///< the released data on which it starts
    std::vector<std::size_t> dials{};
    bool finds_peers = false;
    bool has_index = false;
    bool has_mining_thread = false;
    bool serves_wallets = false;  ///< in those of its lives in which it has its index
    bool keeps_index = false;     ///< in all its lives
};

/// A light wallet.
struct PhonePlan {
    const keys::WalletSecret* secret = nullptr;
    const keys::Keyring* keyring = nullptr;  ///< as the words give it
    std::vector<std::size_t> servers{};      ///< numbers of the nodes that its owner knows
};

/// What a seed draws before the run begins.
struct Plan {
    bool is_term = false;  ///< see term.hpp
    double hash_rate = 0;  ///< that the network of a term expects
    Parameters parameters;
    std::vector<NodePlan> nodes;
    std::vector<PhonePlan> phones;
    std::vector<test::Spend> loose_coins;  ///< of the outsider, who has no wallet
    std::vector<test::Spend> coins_to_fill_pools;
    std::optional<test::Spend> coin_of_customer;  ///< of the shopkeeper
    Duration length;                              ///< of the time with faults
    // Mean times between two of each
    Duration block_gap;
    Duration payment_gap;
    Duration fault_gap;
};

[[nodiscard]] const test::Person& outsider();
/// Returns the key whose seed is 32 times this byte.
[[nodiscard]] SigningKey signing_key(std::size_t number);

/// Derives the keys that all seeds share, which takes longer than some seeds.
void prepare_keys();
[[nodiscard]] Plan draw_plan(Random random);
/// Draws the plan of a term, and lets `bezant network create` write its file.
[[nodiscard]] Plan draw_term(Random random, const std::filesystem::path& file);
/// Lets some nodes of one plan in three serve light wallets.
void draw_phones(Plan& plan, Random random);

/// Draws an owner whose key nobody has.
[[nodiscard]] PublicKeyHash draw_stranger();
/// Draws a number from `low` to `high`, small ones as often as large ones by their digits.
[[nodiscard]] std::int64_t draw_size(Random& random, std::int64_t low, std::int64_t high);

}  // namespace bezant::torture
