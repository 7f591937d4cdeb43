// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdio>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/bench/bench_commands.hpp"
#include "cli/bench/measured_run.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/common/memory.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "sim/topology/graph.hpp"
#include "study/report/text_style.hpp"

namespace bezant::cli {

namespace {

/// What a run takes, or may take.
struct RunCost {
    double seconds = 0;                                     ///< of processor time
    std::optional<std::uint64_t> megabytes = std::nullopt;  ///< of 1,000,000 bytes
};

/// A run whose speed is measured.
struct BenchCase {
    std::string_view name;
    std::string_view scenario;   ///< name of a built-in scenario
    std::uint32_t participants;  ///< 0: as in the scenario
    std::uint32_t blocks;        ///< 0: as in the scenario
    std::string_view duration;   ///< empty: as in the scenario
    bool takes_minutes;          ///< run it only with --only or --all
    /// Without one, a participant and block may take twice as long as in the first case.
    std::optional<RunCost> target;
};

// The targets are for a machine with two cores.
constexpr std::array<BenchCase, 7> cases{{
    {"relay-600", "internet", 600, 1'000, "", false, RunCost{0.4}},
    {"relay-10000", "internet", 10'000, 100, "", false, RunCost{0.9, 400}},
    {"relay-100000", "internet", 100'000, 30, "", false, std::nullopt},
    {"iblock-30-6h", "iblock-30", 0, 0, "6h", false, RunCost{5}},
    {"iblock-30-7d", "iblock-30", 0, 0, "7d", true, RunCost{150, 1'000}},
    {"iblock-80-10d", "iblock-80", 0, 0, "10d", true, RunCost{300, 1'500}},
    {"ten-thousand", "ten-thousand", 0, 0, "", true, RunCost{2'400}},
}};

std::span<const BenchCase> bench_cases() { return cases; }

/// The scenario of a case. `participants` and `blocks` override the numbers of the case.
sim::ScenarioChoice choice_of(const BenchCase& bench_case,
                              std::optional<std::uint32_t> participants,
                              std::optional<std::uint32_t> blocks) {
    sim::ScenarioChoice choice;
    choice.scenario = bench_case.scenario;
    const std::uint32_t size = participants.value_or(bench_case.participants);
    if (size > 0) choice.participants = std::to_string(size);
    const std::uint32_t length = blocks.value_or(bench_case.blocks);
    if (length > 0) choice.settings.push_back(fmt::format("workload.blocks={}", length));
    if (!bench_case.duration.empty())
        choice.settings.push_back(fmt::format("workload.duration={}", bench_case.duration));
    return choice;
}

struct BenchOptions {
    std::vector<std::string> only;
    std::optional<std::uint32_t> participants;
    std::optional<std::uint32_t> blocks;
    bool all = false;
};

std::vector<BenchCase> chosen(const BenchOptions& options) {
    std::vector<BenchCase> picked;
    for (const BenchCase& each : bench_cases()) {
        const bool named = std::ranges::find(options.only, each.name) != options.only.end();
        const bool by_default = options.only.empty() && (options.all || !each.takes_minutes);
        if (named || by_default) picked.push_back(each);
    }
    return picked;
}

std::vector<std::string> case_names() {
    std::vector<std::string> names;
    for (const BenchCase& each : bench_cases()) names.emplace_back(each.name);
    return names;
}

Result<Measured> run_case(const BenchCase& bench_case, const BenchOptions& options) {
    return run_measured(std::string{bench_case.name},
                        choice_of(bench_case, options.participants, options.blocks));
}

/// Returns none for a run of another size than its case has. A target that follows from the first
/// case takes a run of that case.
Result<std::optional<RunCost>> target_of(const BenchCase& bench_case, const BenchOptions& options,
                                         const Measured& measured) {
    if (options.participants.value_or(bench_case.participants) != bench_case.participants ||
        options.blocks.value_or(bench_case.blocks) != bench_case.blocks)
        return std::optional<RunCost>{};
    if (bench_case.target) return bench_case.target;
    const auto first = run_case(bench_cases().front(), {});
    if (!first) return unexpected{first.error()};
    const auto pairs = static_cast<double>(measured.participants * measured.blocks);
    return std::optional{RunCost{2 * first->cpu_us_per_participant_block() * pairs / 1e6}};
}

boost::json::object to_json(const RunCost& cost) {
    const auto bytes = cost.megabytes.transform([](std::uint64_t mb) { return mb * 1'000'000; });
    return {{"cpu_seconds", cost.seconds}, {"peak_rss_bytes", value_or_null(bytes)}};
}

boost::json::object to_json(const Measured& measured, const std::optional<RunCost>& target) {
    boost::json::object object = to_json(measured);
    object["limit"] =
        value_or_null(target.transform([](const RunCost& cost) { return to_json(cost); }));
    return object;
}

/// Prints a target below the columns of processor time and memory.
void print_target(const RunCost& cost) {
    fmt::print("  {:<52}{:>10.3f}", "target", cost.seconds);
    if (cost.megabytes) fmt::print("{:>7}", *cost.megabytes);
    fmt::print("\n");
}

void print_heading() {
    fmt::print("{:<14}{:>13}{:>8}{:>10}{:>9}{:>10}{:>7}{:>8}{:>9}{:>9}\n", "", "participants",
               "blocks", "payments", "wall s", "CPU s", "MB", "M ev/s", "us/p/b", "9/10 ms");
}

void print_row(const Measured& measured, const std::optional<RunCost>& target) {
    const double rate = measured.wall_seconds > 0
                            ? static_cast<double>(measured.events) / measured.wall_seconds / 1e6
                            : 0;
    fmt::print("{:<14}{:>13}{:>8}{:>10}{:>9.3f}{:>10.3f}{:>7.0f}{:>8.1f}{:>9.3f}{:>9.0f}\n",
               measured.name, report::grouped(measured.participants),
               report::grouped(measured.blocks), report::grouped(measured.payments),
               measured.wall_seconds, measured.cpu_seconds,
               static_cast<double>(measured.peak_rss_bytes) / 1e6, rate,
               measured.cpu_us_per_participant_block(), measured.p90_ms);
    const auto blocks = static_cast<double>(std::max<std::uint64_t>(1, measured.blocks));
    if (target) print_target(*target);
    fmt::print("  median propagation time {:.0f} ms; {:.3f} ms of CPU a block\n", measured.p50_ms,
               measured.cpu_seconds * 1e3 / blocks);
}

Figures bench_sim(const BenchOptions& options, bool prints_table) {
    use_memory_freely();
    boost::json::array list;
    if (prints_table) print_heading();
    for (const BenchCase& each : chosen(options)) {
        std::fflush(stdout);
        const auto measured = run_case(each, options);
        if (!measured) return unexpected{measured.error()};
        const auto target = target_of(each, options, *measured);
        if (!target) return unexpected{target.error()};
        list.push_back(to_json(*measured, *target));
        if (prints_table) print_row(*measured, *target);
    }
    return list;
}

}  // namespace

SpeedBench add_bench_sim(CLI::App& bench) {
    CLI::App* app = bench.add_subcommand("sim", "Measure time and memory of scenarios");
    const auto options = std::make_shared<BenchOptions>();
    app->add_option("--only", options->only,
                    fmt::format("Run only this measurement: {}; may be repeated",
                                fmt::join(case_names(), ", ")))
        ->option_text("NAME")
        ->check(allow_one_of(case_names()));
    app->add_option("--participants", options->participants,
                    "Number of participants in each run (default: what the measurement sets)")
        ->option_text("NUMBER")
        ->check(allow_whole_number(2, sim::participants_max));
    app->add_option("--blocks", options->blocks,
                    "Number of blocks in each run (default: what the measurement sets)")
        ->option_text("NUMBER")
        ->check(allow_whole_number(1, 10'000'000));
    app->add_flag("--all", options->all, "Run the measurements that take minutes, too");
    app->footer(
        "A run with other numbers of participants or blocks has no performance target.\n"
        "Example: bezant bench sim --only relay-600");
    return {app, [options](bool prints_table) { return bench_sim(*options, prints_table); },
            "wall s, CPU s  seconds on the clock, and of processor time\n"
            "MB             most memory in use\n"
            "M ev/s         million events per second\n"
            "us/p/b         microseconds of processor time per participant and block\n"
            "9/10 ms        simulated time until 9 of 10 participants have a block\n"
            "target         the most CPU s and MB that the run should take\n"};
}

}  // namespace bezant::cli
