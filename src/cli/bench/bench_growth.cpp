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
    /// Of all runs, as format strings: {0} is nine tenths of the size, and {1} is a 150th of it.
    /// `payments_max=0` is no limit.
    std::vector<std::string> settings;
    int growth_max = 11;     ///< the most that ten times the size may cost
    bool has_tenth = false;  ///< whether a run of a tenth of the length measures the fixed cost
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

constexpr std::uint64_t mined_seconds = 1'500;
constexpr std::uint64_t signed_seconds_default = 200;

/// A kind of fault, and the settings that make it last for nine tenths of a run.
struct LastingFault {
    std::string_view name;
    std::vector<std::string> settings;
    std::uint64_t signed_seconds = signed_seconds_default;  ///< of the small run with signers
};

// Participants 0 to 3 are the signers of a signed network.
const std::array<LastingFault, 8> lasting_faults{{
    {"partition",
     {"fault=[{{kind='partition',at=1,participants=[0,4,5,6,7]}},{{kind='heal',at={0}}}]"}},
    // Miners build three branches, and signers have no quorum.
    {"reconnect_all",
     {"fault=[{{kind='partition',at=1,participants=[0,4,5]}},"
      "{{kind='partition',at=1,participants=[1,6,7]}},{{kind='reconnect_all',at={0}}}]"}},
    {"crash", {"fault=[{{kind='crash',at=1,duration={0},participants=[1]}}]"}},
    {"leave", {"fault=[{{kind='leave',at=1,duration={0},participants=[1]}}]"}},
    {"disconnect",
     {"fault=[{{kind='disconnect',at=1,duration={0},participants=[1],neighbour=2}}]"}},
    {"clock_skew", {"fault=[{{kind='clock_skew',at=1,participants=[1],skew=60}}]"}},
    // With longer gaps or a shorter run, chaos would not have its full effect in the small run.
    {"chaos", {"chaos.until={0}", "chaos.mean_gap=2"}, 1'000},
    {"churn", {"churn.until={0}", "churn.online_mean=100", "churn.offline_mean=20"}},
}};

/// Returns a run of ten miners, or of four signers among ten, under a steady load.
GrowthCase steady_case(std::string name, bool is_signed) {
    GrowthCase made{.name = std::move(name),
                    .scenario = is_signed ? "censor" : "hundred",
                    .key = "workload.duration",
                    .size = is_signed ? signed_seconds_default : mined_seconds,
                    .settings = {"participants=10", "network.allocation=1000",
                                 "workload.payments_max=0", "attack.kind=none"},
                    .growth_max = 13,
                    .has_tenth = true};
    made.settings.push_back(
        fmt::format("workload.payments_per_1000_seconds={}", is_signed ? 500 : 200));
    return made;
}

GrowthCase fault_case(const LastingFault& fault, bool is_signed) {
    GrowthCase made =
        steady_case(fmt::format("{}-{}", is_signed ? "signed" : "mined", fault.name), is_signed);
    if (is_signed) made.size = fault.signed_seconds;
    made.settings.emplace_back("topology.generator=complete");
    made.settings.insert(made.settings.end(), fault.settings.begin(), fault.settings.end());
    return made;
}

GrowthCase attack_case(const sim::AttackHelp& attack) {
    GrowthCase made = steady_case(std::string{attack.name}, sim::is_attack_of_signers(attack.kind));
    made.settings.push_back("attack.kind=" + made.name);
    if (attack.kind == sim::AttackKind::eclipse) {  // It needs discovery, and takes five hours.
        made.scenario = attack.name;
        made.size = 40'000;
        made.settings = {"participants=12"};
    }
    if (attack.kind == sim::AttackKind::time_warp) {  // It adds blocks, mostly at the start.
        made.scenario = attack.name;
        made.key = "workload.blocks";
        made.size = 1'000;
        made.settings = {};
        made.has_tenth = false;
    }
    // A strategy is compared with an honest run of half its length, but of at least 100 blocks. In
    // a shorter run than this, those blocks would pass for a fixed cost.
    if (sim::is_mining_strategy(attack.kind)) {
        made.size = 3'000;
        made.has_tenth = false;
    }
    if (attack.workload == sim::AttackWorkload::rounds) {
        made.key = "workload.rounds";
        made.size = 150;
    }
    if (attack.uses("attack.confirmations")) made.settings.emplace_back("attack.confirmations={1}");
    if (attack.kind == sim::AttackKind::double_sign) {
        made.settings.emplace_back("attack.signers=2");
        made.settings.emplace_back(
            "fault=[{{kind='partition',at=1,duration={0},participants=[1,3,5,7,9]}}]");
    }
    return made;
}

/// With `all`, adds a case for each kind of fault, mined and signed, and for each attack; each of
/// them without and with output.
std::vector<GrowthCase> growth_cases(bool all) {
    std::vector<GrowthCase> cases{plain_cases.begin(), plain_cases.end()};
    if (!all) return cases;
    const auto add = [&](GrowthCase each) {
        cases.push_back(each);
        each.name += "-out";
        each.has_output = true;
        cases.push_back(std::move(each));
    };
    for (const LastingFault& fault : lasting_faults)
        for (const bool is_signed : {false, true}) add(fault_case(fault, is_signed));
    for (const sim::AttackHelp& attack : sim::attack_help()) add(attack_case(attack));
    return cases;
}

struct GrowthOptions {
    std::vector<std::string> only;
    bool all = false;
};

double whole_cost(const Measured& run) { return run.cpu_seconds + run.setup_cpu_seconds; }

/// The costs of a run and of one that is ten times as large.
struct Growth {
    Measured tenth;  ///< of the small run's length, or empty
    Measured small;
    Measured large;

    /// The processor seconds that a run costs whatever its length: the value at length 0 of the
    /// line through the two shorter runs. Left in, they would hide a cost that grows too fast.
    [[nodiscard]] double fixed_seconds() const {
        const double longer_by = small.virtual_seconds - tenth.virtual_seconds;
        if (tenth.name.empty() || longer_by <= 0) return 0;
        const double slope = (whole_cost(small) - whole_cost(tenth)) / longer_by;
        return slope > 0 ? std::max(0.0, whole_cost(tenth) - slope * tenth.virtual_seconds) : 0;
    }
    /// How many times as much processor time the large run took, without the fixed cost.
    [[nodiscard]] double factor() const {
        const double least = whole_cost(small) - fixed_seconds();
        return least > 0 ? (whole_cost(large) - fixed_seconds()) / least : 0;
    }
};

sim::ScenarioChoice choice_of(const GrowthCase& growth_case, std::uint64_t size) {
    sim::ScenarioChoice choice;
    choice.scenario = growth_case.scenario;
    for (const std::string_view setting : growth_case.settings)
        choice.settings.push_back(fmt::format(fmt::runtime(setting), size * 9 / 10, size / 150));
    choice.settings.push_back(fmt::format("{}={}", growth_case.key, size));
    return choice;
}

/// Runs a case at this size, and keeps the cheaper run: other work on the machine only adds time.
Result<void> keep_cheaper(const GrowthCase& growth_case, std::uint64_t size, Measured& kept) {
    auto run = run_measured(growth_case.name, choice_of(growth_case, size), growth_case.has_output);
    if (!run) return unexpected{run.error()};
    if (kept.name.empty() || whole_cost(*run) < whole_cost(kept)) kept = *std::move(run);
    return {};
}

/// Measures the short runs before and after the large one, since they are easily disturbed.
Result<void> measure_once_more(const GrowthCase& growth_case, Growth& growth) {
    const std::uint64_t size = growth_case.size;
    const auto measure_short = [&]() -> Result<void> {
        auto done = keep_cheaper(growth_case, size, growth.small);
        if (!done || !growth_case.has_tenth) return done;
        return keep_cheaper(growth_case, size / 10, growth.tenth);
    };
    if (auto done = measure_short(); !done) return done;
    if (auto done = keep_cheaper(growth_case, 10 * size, growth.large); !done) return done;
    return measure_short();
}

Result<Growth> measure_growth(const GrowthCase& growth_case) {
    constexpr int tries_max = 3;
    Growth growth;
    for (int tries = 0; tries < tries_max; ++tries) {
        if (auto done = measure_once_more(growth_case, growth); !done)
            return unexpected{done.error()};
        if (growth.factor() <= growth_case.growth_max) break;
    }
    return growth;
}

constexpr std::string_view growth_row =
    "{:<24}{:>7}{:>7}{:>8}{:>8}{:>8}{:>7}{:>7}{:>7}{:>6}{:>6}\n";

void print_growth(const GrowthCase& growth_case, const Growth& growth) {
    const auto fixed = [](double value, int digits) {
        return fmt::format("{:.{}f}", value, digits);
    };
    fmt::print(
        growth_row, growth_case.name, growth_case.size, 10 * growth_case.size,
        fixed(whole_cost(growth.small), 3), fixed(whole_cost(growth.large), 3),
        fixed(growth.fixed_seconds(), 3), fixed(growth.factor(), 1), growth_case.growth_max,
        fixed(static_cast<double>(growth.large.events) / static_cast<double>(growth.small.events),
              1),
        growth.small.peak_rss_bytes / 1'000'000, growth.large.peak_rss_bytes / 1'000'000);
}

boost::json::object to_json(const GrowthCase& growth_case, const Growth& growth) {
    return {{"name", growth_case.name},        {"key", growth_case.key},
            {"size", growth_case.size},        {"growth", growth.factor()},
            {"limit", growth_case.growth_max}, {"fixed_cpu_seconds", growth.fixed_seconds()},
            {"small", to_json(growth.small)},  {"large", to_json(growth.large)}};
}

bool is_chosen(const GrowthOptions& options, const GrowthCase& growth_case) {
    return options.only.empty() ||
           std::ranges::find(options.only, growth_case.name) != options.only.end();
}

Figures bench_growth(const GrowthOptions& options, bool prints_table) {
    use_memory_freely();
    boost::json::array list;
    if (prints_table) {
        fmt::print(growth_row, "", "small", "large", "CPU s", "CPU s", "fixed", "times", "target",
                   "events", "MB", "MB");
    }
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
        "growth",
        "Measure how cost scales with ten times the blocks, payments, coins or participants");
    const auto options = std::make_shared<GrowthOptions>();
    app->add_option(
           "--only", options->only,
           "Run only this measurement, such as blocks, mined-crash or selfish-out; may be repeated")
        ->option_text("NAME")
        ->check(allow_one_of(case_names_of_growth()));
    app->add_flag("--all", options->all,
                  "Measure ten times the length under each fault and attack, too; takes minutes");
    app->footer(
        "Each row compares a run with one that is ten times as large. A row above "
        "its target is measured up to three times, and shows the cheapest runs.\n"
        "Example: bezant bench growth --only blocks");
    return {app, [options](bool prints_table) { return bench_growth(*options, prints_table); },
            "small, large  size of the two runs\n"
            "CPU s, MB     seconds of processor time, and most memory in use, of each run\n"
            "fixed         CPU s that do not depend on the length of a run\n"
            "times         CPU s of the large run, divided by those of the small one, both without "
            "fixed\n"
            "target        the most that times should be\n"
            "events        simulated events of the large run, divided by those of the small one\n"};
}

}  // namespace bezant::cli
