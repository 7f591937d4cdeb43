// SPDX-License-Identifier: Apache-2.0
// The keys that say who mines, how fast, and for how many zeros.
#include "sim/mining/hash_rate.hpp"
#include "sim/scenario/exercise/difficulty.hpp"
#include "sim/scenario/key_fields.hpp"

namespace bezant::sim {

namespace {

constexpr std::uint64_t difficulty_max = 15;

/// The key `mining.hash_rate` takes a number, or the word "auto".
KeyEntry hash_rate_entry() {
    KeyEntry key = key_entry(
        "mining.hash_rate", whole_number(1, hash_rate_max), FIELD(mining.hash_rate),
        "Hashes a second of all participants together; \"auto\": they find a block in about four "
        "seconds. Left out in rounds, it is \"auto\" with `difficulty`, and with an easy target.");
    key.type += R"(, or "auto")";
    key.read = [read = key.read](Scenario& scenario, const toml::node& node,
                                 const ParticipantLookup& names) {
        scenario.mining.is_rate_automatic = node.value<std::string_view>() == "auto";
        return scenario.mining.is_rate_automatic ? Result<void>{} : read(scenario, node, names);
    };
    key.write = [write = key.write](Scenario& scenario, const ParticipantLookup& names) {
        return scenario.mining.is_rate_automatic ? R"("auto")" : write(scenario, names);
    };
    return key;
}

/// The key `mining.miners` takes their number, or a list of them.
KeyEntry miners_entry() {
    KeyEntry key =
        key_entry("mining.miners", whole_number(1, participant_count_max), FIELD(mining.miners),
                  "Only these participants mine, or this many with the lowest numbers; left "
                  "out: all.");
    const KeyEntry list = key_entry({}, participant_list(), FIELD(mining.named_miners), {});
    key.type += ", or a list of participants";
    key.read = [read = key.read, list](Scenario& scenario, const toml::node& node,
                                       const ParticipantLookup& names) {
        MiningSettings& mining = scenario.mining;
        mining.named_miners.clear();
        if (!node.is_array()) return read(scenario, node, names);
        auto done = list.read(scenario, node, names);
        mining.miners = static_cast<std::uint32_t>(mining.named_miners.size());
        return done;
    };
    key.write = [write = key.write, list](Scenario& scenario, const ParticipantLookup& names) {
        return (scenario.mining.named_miners.empty() ? write : list.write)(scenario, names);
    };
    return key;
}

}  // namespace

/// The key `difficulty` sets `network.hashes_per_block`, and is written as long as that fits it.
KeyEntry difficulty_entry() {
    KeyEntry key =
        key_entry("difficulty", whole_number(1, difficulty_max), FIELD(network.difficulty),
                  "How many zeros a block's hash must begin with, in hexadecimal. It sets "
                  "`network.hashes_per_block` to 16 to this power.");
    key.read = [read = key.read](Scenario& scenario, const toml::node& node,
                                 const ParticipantLookup& names) {
        NetworkSettings& network = scenario.network;
        if (does_difficulty_count(network)) network.hashes_per_block.reset();
        auto done = read(scenario, node, names);
        if (network.difficulty) network.hashes_per_block = hashes_for_zeros(*network.difficulty);
        return done;
    };
    return key;
}

std::vector<KeyEntry> mining_keys() {
    return {
        hash_rate_entry(),
        key_entry(
            "mining.shares", share_or_weight_list(participant_count_max), FIELD(mining.shares),
            "Each participant's share of the hash rate; those without one do not mine; left out: "
            "as "
            "`mining.law` says."),
        key_entry(
            "mining.law", hash_rate_law(), FIELD(mining.law),
            "How the hash rate is distributed without `mining.shares`: \"equal\", \"normal:0.25\" "
            "(standard deviation as a share of the mean), \"zipf:1\" (exponent)."),
        miners_entry(),
        key_entry("mining.switchers", participant_list(), FIELD(mining.switchers),
                  "Miners that stop while the difficulty is high."),
        key_entry("mining.switch_off_above", factor(), FIELD(mining.switch_off_above),
                  "They stop when it is above this multiple of the first difficulty …"),
        key_entry("mining.switch_on_below", factor(), FIELD(mining.switch_on_below),
                  "… and start again when it is below this one."),
    };
}

}  // namespace bezant::sim
