// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <memory>
#include <vector>

#include "cli/bench/bench_commands.hpp"
#include "cli/bench/measured_run.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/common/memory.hpp"
#include "sim/attacks/make_attack.hpp"

namespace bezant::cli {

namespace {

/// A scenario, and the key that is set to a number and to ten times that number.
struct GrowthCase {
    std::string name;
    std::string_view scenario;
    std::string_view key;
    std::uint64_t size;
    /// Of both runs, as format strings: {0} is nine tenths of the size. `payments_max=0` is no
    /// limit.
    std::vector<std::string> settings;
    int growth_max = 11;  ///< the most that ten times the size may cost
    bool has_output = false;
};

const std::array<GrowthCase, 4> plain_cases{{
    {"blocks",
     "hundred",
     "workload.blocks",
     1'000,
     {"participants=10", "workload.payments_max=0", "workload.payments_per_1000_seconds=200"}},
    {"payments",
     "hundred",
     "workload.payments_per_1000_seconds",
     1'000,
     {"participants=10", "workload.payments_max=0", "workload.blocks=200"}},
    {"coins",
     "hundred",
     "network.allocation_coins",
     100,
     {"participants=10", "workload.payments_max=0", "workload.blocks=400"}},
    {"participants",
     "hundred",
     "participants",
     100,
     // Without a limit, chance would give the two runs different numbers of payments.
     {"workload.payments_max=270", "workload.blocks=40",
      "workload.payments_per_1000_seconds=1000"}},
}};

/// Returns the setting for a fault and its repair near the end. `whom` has the keys of both.
std::string lasting(std::string_view fault, std::string_view repair, std::string_view whom) {
    return fmt::format("fault=[{{{{kind='{0}',at=10,{2}}}}},{{{{kind='{1}',at={{0}},{2}}}}}]",
                       fault, repair, whom);
}

/// Returns a case for each kind of fault, mined and signed, and for each attack; each of them
/// without and with output. Their size is the length of the run in seconds.
std::vector<GrowthCase> disturbed_cases() {
    std::vector<GrowthCase> cases;
    const auto add = [&](const std::string& name, std::string_view scenario,
                         std::vector<std::string> settings) {
        if (scenario == "hundred") settings.emplace_back("participants=10");
        const std::uint64_t seconds = scenario == "hundred" ? 1'500 : 300;
        cases.push_back({name, scenario, "workload.duration", seconds, settings, 13});
        cases.push_back(
            {name + "-out", scenario, "workload.duration", seconds, settings, 13, true});
    };
    for (const auto& [name, setting] : std::initializer_list<std::pair<std::string, std::string>>{
             {"split",
              "fault=[{{kind='partition',at=10,participants=[0,4,5,6,7]}},{{kind='heal',at={0}}}]"},
             {"crash", lasting("crash", "restart", "participants=[1]")},
             {"leave", lasting("leave", "restart", "participants=[1]")},
             {"disconnect", lasting("disconnect", "reconnect", "participants=[1],neighbour=2")},
             {"skew", "fault=[{{kind='clock_skew',at=10,participants=[1],skew=60}}]"},
             {"chaos", "chaos.until={0}"},
             {"churn", "churn.until={0}"}}) {
        std::vector<std::string> settings{setting, "topology.generator=complete"};
        if (name == "churn")
            settings.insert(settings.end(), {"churn.online_mean=100", "churn.offline_mean=20"});
        add("mined-" + name, "hundred", settings);
        settings.emplace_back("attack.kind=none");
        add("signed-" + name, "censor", settings);
    }
    for (const sim::AttackHelp& attack : sim::attack_help()) {
        const bool has_own =
            sim::is_attack_of_signers(attack.kind) || attack.kind == sim::AttackKind::eclipse;
        add(std::string{attack.name}, has_own ? attack.name : "hundred",
            {fmt::format("attack.kind={}", attack.name)});
    }
    return cases;
}

std::vector<GrowthCase> growth_cases(bool all) {
    std::vector<GrowthCase> cases = all ? disturbed_cases() : std::vector<GrowthCase>{};
    cases.insert(cases.begin(), plain_cases.begin(), plain_cases.end());
    return cases;
}

struct GrowthOptions {
    std::vector<std::string> only;
    bool all = false;
};

/// The costs of a run and of one that is ten times as large.
struct Growth {
    Measured small;
    Measured large;

    /// How many times as much processor time the large run took, its set-up included.
    [[nodiscard]] double factor() const {
        const double least = small.cpu_seconds + small.setup_cpu_seconds;
        return least > 0 ? (large.cpu_seconds + large.setup_cpu_seconds) / least : 0;
    }
};

sim::ScenarioChoice choice_of(const GrowthCase& growth_case, std::uint64_t size) {
    sim::ScenarioChoice choice;
    choice.scenario = growth_case.scenario;
    for (const std::string_view setting : growth_case.settings)
        choice.settings.push_back(fmt::format(fmt::runtime(setting), size / 10 * 9));
    choice.settings.push_back(fmt::format("{}={}", growth_case.key, size));
    return choice;
}

Result<Growth> measure_pair(const GrowthCase& growth_case) {
    const std::string& name = growth_case.name;
    auto small =
        run_measured(name, choice_of(growth_case, growth_case.size), growth_case.has_output);
    if (!small) return unexpected{small.error()};
    auto large =
        run_measured(name, choice_of(growth_case, 10 * growth_case.size), growth_case.has_output);
    if (!large) return unexpected{large.error()};
    return Growth{.small = *std::move(small), .large = *std::move(large)};
}

/// Returns the pair of runs with the median factor, since a small run is easily disturbed.
Result<Growth> measure_growth(const GrowthCase& growth_case) {
    constexpr std::size_t pairs = 5;
    std::vector<Growth> measured;
    while (measured.size() < pairs) {
        auto pair = measure_pair(growth_case);
        if (!pair) return pair;
        measured.push_back(*std::move(pair));
    }
    std::ranges::sort(measured, {}, &Growth::factor);
    return measured[pairs / 2];
}

void print_growth(const GrowthCase& growth_case, const Growth& growth) {
    fmt::print("{:<24}{:>7}{:>7}{:>10.3f}{:>10.3f}{:>9.1f}{:>7}{:>8.0f}{:>8.0f}\n",
               growth_case.name, growth_case.size, 10 * growth_case.size,
               growth.small.cpu_seconds + growth.small.setup_cpu_seconds,
               growth.large.cpu_seconds + growth.large.setup_cpu_seconds, growth.factor(),
               growth_case.growth_max, static_cast<double>(growth.small.peak_rss_bytes) / 1e6,
               static_cast<double>(growth.large.peak_rss_bytes) / 1e6);
}

boost::json::object to_json(const GrowthCase& growth_case, const Growth& growth) {
    return {{"name", growth_case.name},        {"key", growth_case.key},
            {"size", growth_case.size},        {"growth", growth.factor()},
            {"limit", growth_case.growth_max}, {"small", to_json(growth.small)},
            {"large", to_json(growth.large)}};
}

bool is_chosen(const GrowthOptions& options, const GrowthCase& growth_case) {
    return options.only.empty() ||
           std::ranges::find(options.only, growth_case.name) != options.only.end();
}

Figures bench_growth(const GrowthOptions& options, bool prints_table) {
    use_memory_freely();
    boost::json::array list;
    if (prints_table)
        fmt::print("{:<24}{:>7}{:>7}{:>10}{:>10}{:>9}{:>7}{:>8}{:>8}\n", "", "small", "large",
                   "CPU s", "CPU s", "times", "target", "MB", "MB");
    for (const GrowthCase& each : growth_cases(options.all || !options.only.empty())) {
        if (!is_chosen(options, each)) continue;
        std::fflush(stdout);
        const auto growth = measure_growth(each);
        if (!growth) return unexpected{growth.error()};
        list.push_back(to_json(each, *growth));
        if (prints_table) print_growth(each, *growth);
    }
    return list;
}

std::vector<std::string> case_names_of_growth() {
    std::vector<std::string> names;
    for (const GrowthCase& each : growth_cases(true)) names.emplace_back(each.name);
    return names;
}

}  // namespace

SpeedBench add_bench_growth(CLI::App& bench) {
    CLI::App* app = bench.add_subcommand(
        "growth", "Measure what ten times the blocks, payments, coins or participants cost");
    const auto options = std::make_shared<GrowthOptions>();
    app->add_option(
           "--only", options->only,
           "Run only this measurement, such as blocks, mined-split or selfish-out; may be repeated")
        ->option_text("NAME")
        ->check(allow_one_of(case_names_of_growth()));
    app->add_flag("--all", options->all,
                  "Measure ten times the length under each fault and attack, too; takes minutes");
    app->footer(
        "Each row compares a run with one that is ten times as large. It shows the "
        "median of five such pairs.\n"
        "Example: bezant bench growth --only blocks");
    return {app, [options](bool prints_table) { return bench_growth(*options, prints_table); },
            "small, large  size of the two runs\n"
            "CPU s, MB     seconds of processor time, and most memory in use, of each run\n"
            "times         CPU s of the large run, divided by those of the small one\n"
            "target        the most that times should be\n"};
}

}  // namespace bezant::cli
