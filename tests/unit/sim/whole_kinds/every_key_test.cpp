// SPDX-License-Identifier: Apache-2.0
// Every key, changed in every built-in scenario, changes the run or gives a warning. No key that
// changes the run gives one.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/attacks/make_attack.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/whole_kinds/trials.hpp"

namespace bezant::sim::test {
namespace {

/// These say what a run is called, or how it is watched.
const std::set<std::string_view> keys_of_no_run{"name",
                                                "description",
                                                "names",
                                                "encode_messages",
                                                "checkers",
                                                "accept_deviations",
                                                "finality.confirmations",
                                                "finality.stall_min",
                                                "workload.warm_up"};

/// Values for a key. A limit changes a run only where it is reached, so some are extreme.
std::vector<std::string> values_of(const ScenarioKey& key) {
    static const std::map<std::string_view, std::vector<std::string>> by_key{
        {"topology.generator", {"line", "ring"}},
        {"topology.regions", {"internet_2015.toml"}},
        {"participants", {"11", "17"}},
        {"network.hashes_per_block", {"3000", "700000"}},
        {"difficulty", {"2"}},
        {"mining.hash_rate", {"1300"}},
        {"network.block_interval_seconds", {"45"}},
        {"network.block_bytes_max", {"1000"}},
        {"participant.mempool_bytes_max", {"10000"}},
        {"chaos.until", {"3min"}},
        {"workload.duration", {"30d"}},
        {"workload.duration_min", {"3d"}},
        {"workload.payment_bytes", {"462"}},
        {"link.bandwidth_bps", {"100000"}},
        {"attack.kind", {"none", "selfish", "withholding"}}};
    static const std::map<std::string_view, std::vector<std::string>> by_type{
        {"whole number", {"1", "3", "40", "0", "4000"}},
        {"duration", {"70ms", "2s", "1ms", "10s", "0"}},
        {"amount in BZT", {"0.25", "0.002", "50"}},
        {"share", {"0.25", "0.9"}},
        {"factor", {"1.1", "0.5"}},
        {"true or false", {"true", "false"}},
        {"list of shares", {"[0.5, 0.3, 0.2]", "[0.25]"}},
        {"list of participants", {"[1]"}},
        {"hash rate law", {"zipf:1"}},
        {"text", {"weight"}}};
    if (by_key.contains(key.path)) return by_key.at(key.path);
    if (key.type.starts_with("whole number")) return by_type.at("whole number");
    if (by_type.contains(key.type)) return by_type.at(key.type);
    std::vector<std::string> words;  // of a type such as: one of "a", "b"
    for (std::size_t at = key.type.find('"'); at != key.type.npos;
         at = key.type.find('"', at + words.back().size()))
        words.push_back(key.type.substr(at, key.type.find('"', at + 1) + 1 - at));
    EXPECT_FALSE(words.empty()) << key.path << " needs values in this test";
    return words;
}

/// Settings under which a limit is reached. Where it is not, it rightly changes nothing.
Settings pressure_on(std::string_view key, bool is_signed) {
    const Settings paying{"workload.kind=stream",
                          is_signed ? "workload.duration=80s" : "workload.blocks=8",
                          "workload.payments_max=90"};
    Settings crowd = paying + Settings{"network.allocation_coins=50", "network.allocation=200",
                                       "workload.payments_per_1000_seconds=50000"};
    // Signers empty the pool within a second, so the payments must come faster.
    if (is_signed)
        crowd =
            crowd + Settings{"workload.payments_per_1000_seconds=2000000", "workload.duration=2s"};
    if (key == "participant.announce_interval" && is_signed) return crowd;
    if (key == "network.coinbase_maturity")
        return paying + Settings{"network.allocation=0", "workload.payments_per_1000_seconds=100"};
    if (key.ends_with("_staying")) return {"relay.churning_share=0.5"};
    if (key == "mining.switchers" && !is_signed)
        return {"mining.switch_off_above=0.5", "mining.switch_on_below=0.5"};
    if (key == "participant.mempool_bytes_max" || key == "network.block_bytes_max") return crowd;
    if (key == "participant.fee_floor_interval")
        return crowd + Settings{"participant.mempool_bytes_max=10000"} +
               (is_signed ? Settings{"link.latency=2s", "workload.duration=30s"} : Settings{});
    if (key == "workload.duration") return {"workload.blocks=0", "workload.duration=1s"};
    return {};
}

/// Makes a scenario small enough for some hundred runs.
Settings shrunk(const Scenario& scenario) {
    Settings settings;
    if (scenario.participants > 10)
        settings.emplace_back(scenario.topology.generator == "geographic" ? "participants=30"
                                                                          : "participants=10");
    if (scenario.mining.miners) settings.emplace_back("mining.miners=8");
    const WorkloadSettings& workload = scenario.workload;
    if (workload.kind == WorkloadKind::rounds) return settings + Settings{"workload.rounds=3"};
    if (scenario.network.signers > 0) return settings + Settings{"workload.payments_max=25"};
    if (workload.blocks == 0 || workload.blocks > 20) settings.emplace_back("workload.blocks=20");
    if (workload.payments_per_1000_seconds > 0) settings.emplace_back("workload.payments_max=15");
    return settings;
}

/// A run with which others are compared.
class FirstRun {
public:
    FirstRun(const std::string& name, const Settings& settings)
        : loaded_(load_built_in(name, settings).value()) {
        fingerprint_ = try_out(loaded_, [&](Duration at) {
                           moments_.push_back(at);
                           return true;
                       }).fingerprint();
    }

    /// Runs a scenario, but only until its events come at other moments.
    [[nodiscard]] bool differs_from(const LoadedScenario& other) const {
        std::size_t step = 0;
        return try_out(other, [&](Duration at) {
                   return step < moments_.size() && moments_[step++] == at;
               }).fingerprint() != fingerprint_;
    }

    /// Whether the key has another value there.
    [[nodiscard]] bool is_changed_in(const LoadedScenario& other) const {
        const auto text_of = [](Scenario scenario) {
            scenario.keys_given.clear();
            scenario.description.clear();
            return scenario_to_toml(std::move(scenario));
        };
        return text_of(loaded_.scenario) != text_of(other.scenario);
    }

private:
    LoadedScenario loaded_;
    std::vector<Duration> moments_;
    std::string fingerprint_;
};

/// A run that gives a warning takes longest, so it is only run if `checks_warning`.
void try_key(const std::string& name, const Settings& base, const FirstRun& first,
             const ScenarioKey& key, bool checks_warning) {
    std::string silent;
    for (const std::string& value : values_of(key)) {
        const std::string setting = fmt::format("{}={}", key.path, value);
        const auto loaded = load_built_in(name, base + Settings{setting});
        // The relay model always samples, so this is true there.
        if (loaded && loaded->scenario.model == Model::relay && value == R"("sampled")") continue;
        if (!loaded || !first.is_changed_in(*loaded)) continue;
        const auto is_about_key = [&](const std::string& warning) {
            const std::size_t verdict = warning.find("changes nothing");
            return verdict != warning.npos && warning.find(key.path) < verdict;
        };
        if (std::ranges::any_of(warnings_of(*loaded), is_about_key)) {
            EXPECT_FALSE(checks_warning && first.differs_from(*loaded))
                << name << ": " << setting << " counts, but gives a warning";
            return;
        }
        if (first.differs_from(*loaded)) return;
        silent = setting;
    }
    EXPECT_EQ(silent, "") << name << ": it changes nothing, without a word";
}

TEST(EveryKey, ChangesEveryBuiltInScenarioOrGivesAWarning) {
    const std::uint64_t of_hundred = bezant::test::seeds_to_try(100);
    Random random{1};
    for (const BuiltInFile& file : built_in_files()) {
        if (!file.name.ends_with(".toml") || !file.text.contains("[workload]")) continue;
        const Scenario scenario = scenario_from_toml(file.text, file.name).value();
        const Settings base = shrunk(scenario);
        const FirstRun first{scenario.name, base};
        for (const ScenarioKey& key : scenario_keys()) {
            if (keys_of_no_run.contains(key.path) || random.below(100) >= of_hundred) continue;
            const bool checks_warning = random.below(400) < of_hundred;
            if (const Settings pressure = pressure_on(key.path, scenario.network.signers > 0);
                !pressure.empty()) {
                try_key(scenario.name, base + pressure, FirstRun{scenario.name, base + pressure},
                        key, checks_warning);
            } else {
                try_key(scenario.name, base, first, key, checks_warning);
            }
        }
    }
}

/// Some attacks take the amount or the fee of their own payments from the workload's keys.
/// Actions and the victim of `censor` also take the size.
TEST(EveryKey, OfPaymentsIsJudgedRightlyWhereTheWorkloadMakesNone) {
    std::set<std::string> names{"classroom", "crashed-proposers"};  // the second has actions
    for (const AttackHelp& attack : attack_help()) names.emplace(attack.name);
    for (const std::string& name : names) {
        Settings base{"workload.payments_per_round=0", "workload.payments_per_1000_seconds=0"};
        const bool is_built_in = load_built_in(name, {}).has_value();
        if (!is_built_in) base.push_back("attack.kind=" + name);
        const std::string scenario = is_built_in ? name : "classroom";
        base = shrunk(load_built_in(scenario, {}).value().scenario) + base;
        const FirstRun first{scenario, base};
        SCOPED_TRACE(name);
        for (const ScenarioKey& key : scenario_keys()) {
            if (key.path.starts_with("workload.amount_") || key.path.starts_with("workload.fee_") ||
                key.path == "workload.payment_bytes")
                try_key(scenario, base, first, key, true);
        }
    }
}

/// The user must set such a key to move the other one past it, so the warning gives that reason.
TEST(EveryKey, ThatOnlyBoundsAUsedOneIsNotCalledNeedless) {
    const auto reasons = [](const std::string& name, const Settings& settings) {
        const Settings base{"workload.payments_per_round=0",
                            "workload.payments_per_1000_seconds=0"};
        std::string all;
        const LoadedScenario loaded = load_built_in(name, base + settings).value();
        for (const IdleSetting& idle : loaded.idle) all += idle.what.reason;
        return all;
    };
    const Settings amounts{"workload.amount_min=5", "workload.amount_max=5"};
    const Settings fees{"workload.fee_min=0", "workload.fee_max=0"};
    EXPECT_TRUE(reasons("censor", amounts).contains("only bounds workload.amount_min"));
    EXPECT_TRUE(reasons("double-spend", fees).contains("only bounds workload.fee_max"));
    EXPECT_FALSE(reasons("classroom", amounts + fees).contains("only bounds"));
}

/// Whether a warning says that the key of this setting changes nothing.
bool is_called_idle(const LoadedScenario& loaded, const std::string& setting) {
    const std::string key = setting.substr(0, setting.find('='));
    return std::ranges::any_of(loaded.idle,
                               [&](const IdleSetting& idle) { return idle.what.key == key; });
}

/// Attacks change the workload, and so does one key for another. Whatever the combination, a user
/// may remove all keys that have a warning, and gets the same run.
TEST(EveryKey, OfTheWorkloadWithAWarningCanBeRemovedUnderEveryAttack) {
    const Settings choices{"workload.kind=stream",
                           "workload.rounds=2",
                           "workload.payments_per_round=0",
                           "workload.spread_time=1s",
                           "workload.payments_per_1000_seconds=200",
                           "workload.payments_max=3",
                           "workload.blocks=6",
                           "workload.duration=30s",
                           "workload.duration_min=3min",
                           "workload.hops_max=1",
                           "workload.amount_min=0.2",
                           "workload.amount_max=2",
                           "workload.fee_min=0.001",
                           "workload.fee_max=0.02"};
    int compared = 0;
    int refused = 0;
    for (const AttackHelp& attack : attack_help()) {
        const bool is_built_in = load_built_in(std::string{attack.name}, {}).has_value();
        const std::string name{is_built_in ? attack.name : "classroom"};
        const Settings base =
            shrunk(load_built_in(name, {}).value().scenario) +
            Settings{fmt::format("attack.kind={}", attack.name), "workload.kind=rounds"};
        Random random{static_cast<std::uint64_t>(attack.kind)};
        for (std::uint64_t left = bezant::test::seeds_to_try(10); left > 0; --left) {
            Settings all;
            for (const std::string& setting : choices)
                if (random.below(3) > 0) all.push_back(setting);
            const auto loaded = load_built_in(name, base + all);
            ++(loaded ? compared : refused);
            if (!loaded) continue;  // a stream may have no end
            Settings used = all;
            std::erase_if(used,
                          [&](const std::string& one) { return is_called_idle(*loaded, one); });
            SCOPED_TRACE(fmt::format("{}: {}\nwithout a warning: {}", attack.name, all, used));
            ASSERT_TRUE(load_built_in(name, base + used).has_value());
            EXPECT_FALSE(FirstRun(name, base + used).differs_from(*loaded));
        }
    }
    EXPECT_GT(compared, 4 * refused);
}

TEST(EveryKey, OfAStreamGetsNoAdviceWhereTheAttackRunsInRounds) {
    const Settings stream{"attack.kind=tamper", "workload.kind=stream"};
    EXPECT_TRUE(load_built_in("classroom", stream).has_value());
    const LoadedScenario loaded =
        load_built_in("classroom", stream + Settings{"workload.blocks=8", "workload.duration=1h"})
            .value();
    for (const std::string& warning : warnings_of(loaded))
        EXPECT_TRUE(warning.contains("changes nothing")) << warning;
}

TEST(EveryKey, OfTheAmountGivesTheCensorsVictimEnoughToPay) {
    const auto loaded =
        load_built_in("censor", {"workload.payments_per_1000_seconds=0", "attack.signers=2",
                                 "workload.amount_min=20", "workload.amount_max=20"});
    // Censors succeed only against a payment that was made.
    EXPECT_TRUE(try_out(loaded.value(), UINT64_MAX).attack.value().succeeded);
}

/// The default allocation follows the workload, but must not follow its unused keys.
TEST(EveryKey, WithAWarningLeavesTheAllocationAlone) {
    const auto expect_no_change = [](const std::string& name, const Settings& base,
                                     const std::string& setting) {
        const LoadedScenario changed = load_built_in(name, base + Settings{setting}).value();
        EXPECT_TRUE(is_called_idle(changed, setting)) << setting;
        EXPECT_FALSE(FirstRun(name, base).differs_from(changed)) << setting;
    };
    expect_no_change("signed", {"network.currency=true"}, "workload.fee_max=5");
    expect_no_change("classroom",
                     {"attack.kind=tamper", "workload.kind=stream", "workload.blocks=8"},
                     "workload.payments_per_1000_seconds=20000");
}

}  // namespace
}  // namespace bezant::sim::test
