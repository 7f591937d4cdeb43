// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/exercise/key_guesses.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "core/base/suggestion.hpp"

namespace bezant::sim {

namespace {

/// Keys, and the other words that people use for them.
constexpr auto synonyms = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"network.subsidy", " reward block_reward mining_reward coinbase "},
    {"difficulty", " zeros zeroes leading_zeros target "},
    {"neighbours", " neighbors adjacency adjacency_list graph edges links peers connections "},
    {"balances", " balance initial_balance initial_balances starting_balance starting_balances "},
    {"participants", " nodes users people "},
    {"payments", " transactions "},
    {"mining.hash_rate", " hashrate "},
    {"network.block_interval_seconds", " block_time block_interval "},
    {"network.block_bytes_max", " block_size "},
    {"link.bandwidth_bps", " bandwidth "},
    {"workload.fee_max", " fee fees "},
    {"round.payments", " pay payment transactions "},
    {"round.miner", " mine miners "},
    {"action.participant", " from payer sender miner who "},
    {"action.payee", " to receiver recipient "},
    {"action.at", " time "},
});

std::string_view table_of(std::string_view key) { return key.substr(0, key.rfind('.') + 1); }
std::string_view last_word(std::string_view key) { return key.substr(key.rfind('.') + 1); }

}  // namespace

std::string guessed_key(std::string_view key, std::span<const std::string> known) {
    std::vector<std::string_view> fitting;
    for (const std::string& each : known)
        if (last_word(each) == last_word(key)) fitting.emplace_back(each);
    for (const auto& [meant, words] : synonyms)
        if (words.contains(fmt::format(" {} ", last_word(key)))) fitting.push_back(meant);
    if (const auto beside = std::ranges::find(fitting, table_of(key), table_of);
        beside != fitting.end())
        return std::string{*beside};
    const auto near = nearest(key, std::vector<std::string_view>(known.begin(), known.end()));
    if (near && (fitting.empty() || edit_distance(key, *near) == 1)) return std::string{*near};
    return fitting.empty() ? "" : std::string{fitting.front()};
}

}  // namespace bezant::sim
