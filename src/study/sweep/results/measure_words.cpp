// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/measure_words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <span>

#include "sim/scenario/scenario_values.hpp"
#include "sim/scenario_file.hpp"

namespace bezant::sweep {

namespace {

struct WordsEntry {
    std::string_view name;  ///< a "*" stands for any text, which replaces "{}" in the words
    std::string_view text;
    std::string_view unit{};
};

constexpr std::string_view amount_unit = "10⁻⁸ BZT";
constexpr std::string_view figures_prefix = "attack.figures.";
constexpr std::string_view theory_prefix = "attack.theory.";

constexpr std::array measure_entries{
    WordsEntry{"participants", "Participants"},
    WordsEntry{"links", "Links"},
    WordsEntry{"virtual_seconds", "Length of the run", "s"},
    WordsEntry{"events", "Simulated events"},
    WordsEntry{"blocks.mined", "Blocks found"},
    WordsEntry{"blocks.main_chain", "Blocks on the main chain"},
    WordsEntry{"blocks.stale", "Stale blocks"},
    WordsEntry{"blocks.invalid", "Invalid blocks"},
    WordsEntry{"stale_share", "Share of stale blocks", "%"},
    WordsEntry{"stale_share_expected", "Share of stale blocks by theory", "%"},
    WordsEntry{"block_interval_seconds", "Mean time between blocks of the main chain", "s"},
    WordsEntry{"transactions.created", "Payments made"},
    WordsEntry{"transactions.confirmed", "Payments confirmed"},
    WordsEntry{"transactions.rejected", "Payments refused"},
    WordsEntry{"transactions.pending", "Payments that wait at the end"},
    WordsEntry{"agreement.tips", "Different tips at the end"},
    WordsEntry{"agreement.height", "Height of the common tip", "blocks"},
    WordsEntry{"reorganisations.count", "Reorganisations"},
    WordsEntry{"reorganisations.depth_mean", "Mean depth of reorganisations", "blocks"},
    WordsEntry{"reorganisations.depth_max", "Depth of the deepest reorganisation", "blocks"},
    WordsEntry{"revenue.*.hash_share", "Miner {}'s share of the hash rate", "%"},
    WordsEntry{"revenue.*.blocks", "Miner {}'s blocks on the main chain"},
    WordsEntry{"revenue.*.share", "Miner {}'s share of the revenue", "%"},
    WordsEntry{"revenue.*.per_hour", "Miner {}'s revenue", "BZT an hour"},
    WordsEntry{"confirmation.samples", "Payments with a time to confirmation"},
    WordsEntry{"confirmation.mean_seconds", "Mean time to confirmation", "s"},
    WordsEntry{"confirmation.p50_seconds", "Median time to confirmation", "s"},
    WordsEntry{"confirmation.p90_seconds", "Time to confirmation, 90th percentile", "s"},
    WordsEntry{"confirmation.p99_seconds", "Time to confirmation, 99th percentile", "s"},
    WordsEntry{"confirmation.censored", "Payments that are unconfirmed at the end"},
    WordsEntry{"confirmation.left_out.refused", "Payments without a waiting time"},
    WordsEntry{"confirmation.more_than.mean_seconds", "Runs whose mean wait is a lower bound", "%"},
    WordsEntry{"confirmation.more_than.p50_seconds", "Runs whose median wait is a lower bound",
               "%"},
    WordsEntry{"confirmation.more_than.p90_seconds",
               "Runs whose 90th percentile of waits is a lower bound", "%"},
    WordsEntry{"confirmation.more_than.p99_seconds",
               "Runs whose 99th percentile of waits is a lower bound", "%"},
    WordsEntry{"votes.*", "Votes of the kind {}"},
    WordsEntry{"finality.samples", "Payments that became final"},
    WordsEntry{"finality.mean_seconds", "Mean time to finality", "s"},
    WordsEntry{"finality.p50_seconds", "Median time to finality", "s"},
    WordsEntry{"finality.p90_seconds", "Time to finality, 90th percentile", "s"},
    WordsEntry{"finality.p99_seconds", "Time to finality, 99th percentile", "s"},
    WordsEntry{"finality.censored", "Payments that are not final at the end"},
    WordsEntry{"finality.left_out.refused", "Payments without a time to finality"},
    WordsEntry{"finality.more_than.*", "Runs in which finality's {} is a lower bound", "%"},
    WordsEntry{"finality.confirmations", "Confirmations that make a block final"},
    WordsEntry{"finality.undone", "Payments that were final and undone"},
    WordsEntry{"finality.lost", "Payments that were final and are lost"},
    WordsEntry{"stalls.count", "Stalls"},
    WordsEntry{"stalls.total_seconds", "Time of all stalls", "s"},
    WordsEntry{"stalls.longest_seconds", "Longest time without progress", "s"},
    WordsEntry{"attack.figures.signers_needed", "Dishonest signers that a fork needs"},
    WordsEntry{"attack.figures.victim_payments", "Payments of the victim"},
    WordsEntry{"attack.figures.victim_final", "Final payments of the victim"},
    WordsEntry{"attack.figures.victim_seconds", "Victim's mean time to finality", "s"},
    WordsEntry{"attack.figures.others_seconds", "Others' mean time to finality", "s"},
    WordsEntry{"propagation.left_out.offline", "Arrivals left out for an absence"},
    WordsEntry{"propagation.left_out.unobserved", "Arrivals that were not observed"},
    WordsEntry{"ledger.allocated", "Money of the genesis block", amount_unit},
    WordsEntry{"ledger.issued", "Money issued", amount_unit},
    WordsEntry{"ledger.balances", "Sum of all balances", amount_unit},
    WordsEntry{"ledger.coins", "Sum of all unspent coins", amount_unit},
    WordsEntry{"ledger.coin_count", "Unspent coins"},
    WordsEntry{"ledger.fees", "Fees paid", amount_unit},
    WordsEntry{"ledger.balanced", "Runs whose balances add up", "%"},
    WordsEntry{"propagation.samples", "Arrivals of blocks"},
    WordsEntry{"propagation.mean_ms", "Mean delay of a block", "ms"},
    WordsEntry{"propagation.p50_ms", "Median delay of a block", "ms"},
    WordsEntry{"propagation.p90_ms", "Delay of a block, 90th percentile", "ms"},
    WordsEntry{"propagation.p99_ms", "Delay of a block, 99th percentile", "ms"},
    WordsEntry{"propagation.half_ms", "Median time to reach 50 % of the participants", "ms"},
    WordsEntry{"propagation.nine_tenths_ms", "Median time to reach 90 % of the participants", "ms"},
    WordsEntry{"messages.*", "Messages of the kind “{}”"},
    WordsEntry{"rejections.*", "Refusals for the reason “{}”"},
    WordsEntry{"dropped_peers.*", "Peers disconnected for “{}”"},
    WordsEntry{"message_bytes", "Size of all messages", "bytes"},
    WordsEntry{"checker_steps", "Checks made"},
    WordsEntry{"compact_blocks.arrived", "Compact blocks that arrived"},
    WordsEntry{"compact_blocks.first", "Compact blocks that were the first copy"},
    WordsEntry{"compact_blocks.incomplete", "Compact blocks that lacked payments"},
    WordsEntry{"compact_blocks.failure_share", "Share of compact blocks that lacked payments", "%"},
    WordsEntry{"compact_blocks.fetched_whole", "Blocks fetched whole after a compact copy"},
    WordsEntry{"compact_blocks.missing", "Payments that compact blocks lacked"},
    WordsEntry{"compact_blocks.missing_mean", "Payments that an incomplete block lacked"},
    WordsEntry{"compact_blocks.missing_share", "Missing share of an incomplete block", "%"},
    WordsEntry{"compact_blocks.missing_bytes", "Size of all missing payments", "bytes"},
    WordsEntry{"compact_blocks.bytes", "Size of all compact blocks", "bytes"},
    WordsEntry{"compact_blocks.bytes_mean", "Mean size of a compact block", "bytes"},
    WordsEntry{"compact_blocks.whole_bytes_mean", "Mean size of a whole block", "bytes"},
    WordsEntry{"attack.succeeded", "Chance that the attack succeeds", "%"},
    WordsEntry{"attack.theory_odds", "Chance that the attack succeeds, by theory", "%"},
    WordsEntry{"attack.figures.hash_share", "Attacker's share of the hash rate", "%"},
    WordsEntry{"attack.figures.revenue_share", "Attacker's share of the main chain", "%"},
    WordsEntry{"attack.figures.honest_share", "Attacker's share if it mined honestly", "%"},
    WordsEntry{"attack.figures.luck", "Share that luck adds in 1 of 100 runs", "%"},
    WordsEntry{"attack.figures.found_share", "Attacker's share of all blocks found", "%"},
    WordsEntry{"attack.figures.tie_share", "Others' hash rate on the attacker's block in a tie",
               "%"},
    WordsEntry{"attack.figures.ties", "Ties that another miner ended"},
    WordsEntry{"attack.figures.threshold", "Hash rate from which selfish mining pays", "%"},
    WordsEntry{"attack.figures.blocks", "Blocks on the main chain"},
    WordsEntry{"attack.figures.stale_his", "Blocks that the attacker lost"},
    WordsEntry{"attack.figures.stale_others", "Blocks that the others lost"},
    WordsEntry{"attack.figures.withheld_seconds", "Mean time for which a block was secret", "s"},
    WordsEntry{"attack.figures.connections", "Share of participants linked to the attacker", "%"},
    WordsEntry{"attack.figures.revenue_missed", "Share that a better strategy could add", "%"},
    WordsEntry{"attack.figures.blocks_withheld", "Blocks withheld"},
    WordsEntry{"attack.figures.blocks_taken", "Withheld blocks on the main chain"},
    WordsEntry{"attack.figures.blocks_of_others", "Others' blocks on the main chain"},
    WordsEntry{"attack.figures.drops", "Disconnections of the attacker"},
    WordsEntry{"attack.figures.waited_seconds", "Time until the attacker was disconnected", "s"},
    WordsEntry{"attack.figures.empty_share", "Share of empty blocks", "%"},
    WordsEntry{"attack.figures.waited_blocks", "Mean time to confirmation", "blocks"},
    WordsEntry{"attack.figures.spam", "Payments of the attacker"},
    WordsEntry{"attack.figures.spam_confirmed", "Confirmed payments of the attacker"},
    WordsEntry{"attack.figures.fullest_pool_bytes", "Size of the fullest mempool", "bytes"},
    WordsEntry{"attack.figures.honest_payments", "Payments of the others"},
    WordsEntry{"attack.figures.honest_confirmed", "Confirmed payments of the others"},
    WordsEntry{"attack.figures.blocks_ahead", "Lead over a chain with honest clocks", "blocks"},
    WordsEntry{"attack.figures.blocks_ahead_max", "Largest possible lead over honest clocks",
               "blocks"},
    WordsEntry{"attack.figures.new_buckets", "New buckets with the attacker's addresses"},
    WordsEntry{"attack.figures.relayed_buckets", "New buckets reached through others"},
    WordsEntry{"attack.figures.tried", "Tried addresses of the attacker"},
    WordsEntry{"attack.figures.tried_of_others", "Tried addresses of the others"},
    WordsEntry{"attack.figures.share", "Attacker's share of the addresses drawn", "%"},
    WordsEntry{"attack.figures.anchors_of_others", "Anchors that are not the attacker's"},
    WordsEntry{"attack.figures.outbound_before", "Attacker's outbound connections before", "%"},
    WordsEntry{"attack.figures.outbound_after", "Attacker's outbound connections after the restart",
               "%"},
    WordsEntry{"attack.figures.inbound_before", "Attacker's inbound connections before", "%"},
    WordsEntry{"attack.figures.inbound_after", "Attacker's inbound connections after the restart",
               "%"},
    WordsEntry{"attack.figures.blocks_missed", "Blocks that the victim missed"},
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
    WordsEntry{"workload.payments_per_round", "Payments in a round"},
    WordsEntry{"workload.payments_per_1000_seconds", "Payments in 1,000 seconds"},
    WordsEntry{"participant.block_relay", "Relay of blocks"},
    WordsEntry{"participant.mempool_bytes_max", "Maximum size of a mempool", "bytes"},
    WordsEntry{"participant.outbound_slots", "Outbound connections"},
    WordsEntry{"churn.share", "Share of participants that leave"},
    WordsEntry{"churn.online_mean", "Mean time online"},
    WordsEntry{"churn.offline_mean", "Mean time offline"},
    WordsEntry{"network.signers", "Signers"},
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

std::optional<Words> words_in(std::span<const WordsEntry> entries, std::string_view name) {
    for (const WordsEntry& entry : entries) {
        Words words{std::string{entry.text}, std::string{entry.unit}};
        if (entry.name == name) return words;
        const std::size_t star = entry.name.find('*');
        if (star == entry.name.npos || name.size() < entry.name.size()) continue;
        if (!name.starts_with(entry.name.substr(0, star)) ||
            !name.ends_with(entry.name.substr(star + 1)))
            continue;
        std::string part{name.substr(star, name.size() + 1 - entry.name.size())};
        std::ranges::replace(part, '_', ' ');
        words.text.replace(words.text.find("{}"), 2, part);
        return words;
    }
    return std::nullopt;
}

/// Makes "Queue wait" and "ms" of "queue.wait_ms".
Words words_from_name(std::string_view name) {
    static constexpr std::array<std::pair<std::string_view, std::string_view>, 4> endings{
        {{"_seconds", "s"}, {"_ms", "ms"}, {"_bytes", "bytes"}, {"_bps", "bit/s"}}};
    Words words{std::string{name}, name.ends_with("_share") ? "%" : ""};
    for (const auto& [ending, unit] : endings) {
        if (name.ends_with(ending))
            words = {std::string{name.substr(0, name.size() - ending.size())}, std::string{unit}};
    }
    std::ranges::replace_if(
        words.text, [](char letter) { return letter == '.' || letter == '_'; }, ' ');
    if (!words.text.empty() && words.text[0] >= 'a' && words.text[0] <= 'z')
        words.text[0] = static_cast<char>(words.text[0] - 'a' + 'A');
    return words;
}

}  // namespace

std::string Words::with_unit() const {
    return unit.empty() ? text : fmt::format("{} ({})", text, unit);
}

Words words_of_measure(std::string_view measure) {
    if (measure.starts_with(theory_prefix)) {
        Words words = words_of_measure(
            fmt::format("{}{}", figures_prefix, measure.substr(theory_prefix.size())));
        words.text += ", by theory";
        return words;
    }
    if (auto words = words_in(measure_entries, measure)) return *std::move(words);
    if (measure.starts_with(figures_prefix)) measure.remove_prefix(figures_prefix.size());
    return words_from_name(measure);
}

std::optional<Words> words_of_tied_keys(std::string_view keys) {
    return keys.contains(' ') ? words_in(key_entries, keys) : std::nullopt;
}

Words words_of_key(std::string_view key) {
    if (key.starts_with("own.")) return words_from_name(key.substr(key.find('.') + 1));
    Words words = words_in(key_entries, key).value_or(words_from_name(key));
    const auto keys = sim::scenario_keys();
    const auto found = std::ranges::find(keys, key, &sim::ScenarioKey::path);
    if (found == keys.end()) return words;
    if (found->type == sim::duration({}, {}).type) words.unit = "s";
    if (found->type == sim::share().type) words.unit = "%";
    if (found->type == sim::amount().type) words.unit = "BZT";
    return words;
}

std::string theory_of(std::string_view measure) {
    if (measure.starts_with(figures_prefix))
        return fmt::format("{}{}", theory_prefix, measure.substr(figures_prefix.size()));
    if (measure == "attack.succeeded") return "attack.theory_odds";
    if (measure == "stale_share") return "stale_share_expected";
    return {};
}

bool is_theory(std::string_view measure) {
    return measure.starts_with(theory_prefix) || measure == theory_of("attack.succeeded") ||
           measure == theory_of("stale_share");
}

}  // namespace bezant::sweep
