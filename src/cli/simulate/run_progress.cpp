// SPDX-License-Identifier: Apache-2.0
#include "cli/simulate/run_progress.hpp"

#include <fmt/format.h>

#include <chrono>
#include <cstdio>
#include <tuple>

#include "cli/common/terminal.hpp"
#include "core/crypto/mining_kernel.hpp"
#include "sim/links/network_parameters.hpp"
#include "sim/workload/allocation.hpp"
#include "study/report/text_style.hpp"

namespace bezant::cli {

namespace {

/// Fewer hashes take less than a second on any machine.
constexpr std::uint64_t many_hashes = 5'000'000;

double hashes_per_second() {
    constexpr std::uint64_t tried = 2'000'000;
    const auto begun = std::chrono::steady_clock::now();
    std::ignore = search_nonces(MiningWork{{}, {}}, 0, tried);
    return tried / std::chrono::duration<double>(std::chrono::steady_clock::now() - begun).count();
}

std::string rough_time(double seconds) {
    constexpr double minute = 60;
    constexpr double hour = 60 * minute;
    constexpr double day = 24 * hour;
    if (seconds < 2 * minute) return fmt::format("{:.0f} s", seconds);
    if (seconds < 2 * hour) return fmt::format("{:.0f} minutes", seconds / minute);
    return seconds < 2 * day ? fmt::format("{:.0f} hours", seconds / hour)
                             : fmt::format("{:.0f} days", seconds / day);
}

std::string progress_text(const report::RunProgress& progress, double seconds) {
    const auto [share, elapsed, events, hashes] = progress;
    if (hashes > many_hashes && hashes > 100 * events)
        return fmt::format("{:3.0f} % of the blocks are mined; {} million hashes tried in {}",
                           share * 100.0, report::grouped(hashes / 1'000'000), rough_time(seconds));
    const std::string left =
        share > 0.01 ? fmt::format(", {} left", rough_time(seconds * (1.0 - share) / share)) : "";
    return fmt::format("{:3.0f} %  {:.0f} s of virtual time, {:.0f} thousand events a second{}",
                       share * 100.0, static_cast<double>(elapsed.microseconds) / 1e6,
                       static_cast<double>(events) / seconds / 1e3, left);
}

}  // namespace

void announce_long_search(const sim::Scenario& scenario) {
    if (scenario.model == sim::Model::relay || scenario.network.signers > 0 ||
        scenario.network.proof_of_work != ProofOfWork::searched)
        return;
    const double hashes = sim::first_hashes_per_block(sim::parameters_of(scenario, {}));
    const double blocks = scenario.workload.kind == sim::WorkloadKind::rounds
                              ? scenario.workload.rounds
                              : sim::expected_blocks(scenario);
    if (hashes < many_hashes) return;
    const double seconds = hashes * blocks / hashes_per_second();
    if (seconds < 2) return;
    fmt::print(
        stderr,
        "note: this run takes about {1} here, or by chance half or twice that.\n"
        "  A block needs {0:.0f} million hashes on average; --pow sampled skips the search.\n",
        hashes / 1e6, rough_time(seconds));
}

ProgressLine::ProgressLine() : line_(errors_go_to_terminal()) {}

void ProgressLine::update(const report::ModelRun& run) {
    if (line_.is_due()) line_.show(progress_text(run.progress(), line_.seconds()));
}

double ProgressLine::end() {
    line_.clear();
    return line_.seconds();
}

}  // namespace bezant::cli
