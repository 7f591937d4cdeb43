// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/measure_words.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "sim/scenario/scenario_values.hpp"
#include "sim/scenario_file.hpp"

namespace bezant::sweep {

namespace {

struct WordsEntry {
    std::string_view name;
    std::string_view text;
    std::string_view unit{};
};

/// The units of durations, shares and amounts follow from the type of the key.
constexpr std::array key_entries{
    WordsEntry{"network.hashes_per_block", "Expected hashes for a block"},
    WordsEntry{"network.block_interval_seconds", "Mean time between blocks", "s"},
    WordsEntry{"network.block_bytes_max", "Maximum size of a block", "bytes"},
    WordsEntry{"network.schedule", "Difficulty schedule"},
    WordsEntry{"network.half_life_seconds", "Half life of the difficulty", "s"},
    WordsEntry{"network.retarget_blocks", "Time between retargets", "blocks"},
    WordsEntry{"network.subsidy", "Block subsidy"},
    WordsEntry{"network.coinbase_maturity", "Maturity of a reward", "blocks"},
    WordsEntry{"topology.generator", "Topology"},
    WordsEntry{"topology.file", "Network"},
    WordsEntry{"link.latency", "Latency of a link"},
    WordsEntry{"link.latency_min", "Lowest latency of a link"},
    WordsEntry{"link.latency_max", "Highest latency of a link"},
    WordsEntry{"link.bandwidth_bps", "Bandwidth of a link", "bit/s"},
    WordsEntry{"link.loss", "Share of messages lost"},
    WordsEntry{"mining.hash_rate", "Total hash rate", "hashes a second"},
    WordsEntry{"mining.law", "Distribution of the hash rate"},
    WordsEntry{"mining.miners", "Miners"},
    WordsEntry{"workload.rounds", "Rounds"},
    WordsEntry{"workload.blocks", "Length of the main chain", "blocks"},
    WordsEntry{"workload.duration", "Length of the run"},
    WordsEntry{"workload.warm_up", "Warm-up"},
    WordsEntry{"workload.payment_bytes", "Size of a payment", "bytes"},
    WordsEntry{"workload.payments_per_round", "Payments in a round"},
    WordsEntry{"workload.payments_per_1000_seconds", "Payments in 1,000 seconds"},
    WordsEntry{"participant.block_relay", "Relay of blocks"},
    WordsEntry{"participant.mempool_bytes_max", "Maximum size of a mempool", "bytes"},
    WordsEntry{"participant.outbound_slots", "Outbound connections"},
    WordsEntry{"churn.share", "Share of participants that leave"},
    WordsEntry{"churn.online_mean", "Mean time online"},
    WordsEntry{"churn.offline_mean", "Mean time offline"},
    WordsEntry{"network.signers", "Signers (with 0, blocks are mined)"},
    WordsEntry{"network.currency", "A club's own money"},
    WordsEntry{"participant.round_timeout", "Timeout of a round"},
    WordsEntry{"finality.confirmations", "Confirmations that make a block final"},
    WordsEntry{"attack.signers", "Dishonest signers"},
    WordsEntry{"attack.hash_share with attack.signers",
               "Dishonest share of the hash rate, or of the signers"},
    WordsEntry{"attack.kind", "Attack"},
    WordsEntry{"attack.hash_share", "Attacker's share of the hash rate"},
    WordsEntry{"attack.gamma", "Others' hash rate on the attacker's block in a tie"},
    WordsEntry{"attack.trail", "Blocks that the attacker may trail"},
    WordsEntry{"attack.connections", "Share of participants linked to the attacker"},
    WordsEntry{"attack.confirmations", "Confirmations"},
    WordsEntry{"attack.groups", "Network groups of the attacker"},
    WordsEntry{"relay.block_bytes", "Size of a block", "bytes"},
    WordsEntry{"relay.compact_share", "Share of participants with compact blocks"},
    WordsEntry{"relay.compact_bytes", "Size of a compact block", "bytes"},
};

std::optional<Words> listed_words(std::string_view key) {
    const auto found = std::ranges::find(key_entries, key, &WordsEntry::name);
    if (found == key_entries.end()) return std::nullopt;
    return Words{std::string{found->text}, std::string{found->unit}};
}

}  // namespace

std::optional<Words> words_of_tied_keys(std::string_view keys) {
    return keys.contains(' ') ? listed_words(keys) : std::nullopt;
}

Words words_of_key(std::string_view key) {
    if (key.starts_with("own.")) return report::words_from_name(key.substr(key.find('.') + 1));
    Words words = listed_words(key).value_or(report::words_from_name(key));
    const auto keys = sim::scenario_keys();
    const auto found = std::ranges::find(keys, key, &sim::ScenarioKey::path);
    if (found == keys.end()) return words;
    if (found->type == sim::duration({}, {}).type) words.unit = "s";
    if (found->type == sim::share().type) words.unit = "%";
    if (found->type == sim::amount().type) words.unit = "BZT";
    return words;
}

}  // namespace bezant::sweep
