// SPDX-License-Identifier: Apache-2.0
// Measures how many of the intervals that sweeps report contain the true value. Small networks
// relay blocks in many runs, whose mean is taken for the truth. These runs are divided into small
// sweeps, and each sweep estimates the truth from its own runs alone.
//
// bench_coverage [SWEEPS [RUNS [PARTICIPANTS]]]
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <span>

#include "core/base/check.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/generators/geographic.hpp"
#include "study/report/measure_law.hpp"
#include "study/statistics/sample_mean.hpp"
#include "study/sweep/estimate.hpp"
#include "study/sweep/parallel.hpp"
#include "study/sweep/run.hpp"

namespace bezant::sweep {
namespace {

/// A part of the intervals that is less than this by more than chance is too small.
constexpr double coverage_min = 0.94;

struct Cell {
    std::string_view name;
    std::uint64_t interval_s = 0;  ///< mean time between blocks
    double compact_share = 0;      ///< of the participants
};
/// Each pair of cells is compared.
constexpr std::array<Cell, 4> cells{{{"a block in 20 s, sent whole", 20, 0},
                                     {"a block in 20 s, compact", 20, 1},
                                     {"a block in 400 s, sent whole", 400, 0},
                                     {"a block in 400 s, compact", 400, 1}}};
constexpr std::array<std::string_view, 3> measures{"propagation.mean_ms", "stale_share",
                                                   "blocks.stale"};

/// What a run says of each measure.
using Values = std::array<MeasuredValue, measures.size()>;

/// What all runs have in common.
PreparedRun common_run(std::uint32_t participants) {
    PreparedRun run;
    const auto text = sim::built_in_file("internet.toml");
    run.scenario = sim::scenario_from_toml(*text, "internet.toml").value();
    run.scenario.participants = participants;
    run.scenario.workload.blocks = 250;
    run.scenario.link.latency_law = sim::LatencyKind::fixed;
    run.scenario.mining.law = {};
    return run;
}

PreparedRun prepared(const PreparedRun& common, const Cell& cell, std::uint64_t seed) {
    PreparedRun run = common;
    run.scenario.seed = seed;
    run.scenario.network.hashes_per_block = run.scenario.mining.hash_rate * cell.interval_s;
    run.scenario.relay.compact_share =
        static_cast<sim::PartsPerMillion>(cell.compact_share * sim::one_million);
    Random random = Random{seed}.stream("topology");
    static const sim::RegionModel regions =
        sim::regions_from_toml(*sim::built_in_file(run.scenario.topology.regions)).value();
    run.topology = sim::geographic(run.scenario.participants, regions, random).value();
    return run;
}

report::MeasureLaw law(std::size_t measure) {
    return report::law_of(measures.at(measure), report::MeasureKind::number);
}

Values values_of(const PreparedRun& run) {
    const RunResult result = result_of(run).value();
    CHECK(result.error.empty(), "these runs are good");
    const auto find = [&](std::string_view name) -> std::optional<double> {
        const auto found = std::ranges::find(result.measures, name, &report::Measure::name);
        return found == result.measures.end() ? std::nullopt : std::optional{found->value};
    };
    Values values;
    for (std::size_t i = 0; i < measures.size(); ++i)
        values.at(i) = {find(measures.at(i)).value(), find(law(i).whole)};
    return values;
}

/// How many estimates contain the truth.
class Coverage {
public:
    explicit Coverage(double truth) : truth_(truth) {}

    void add(const Estimate& estimate) {
        ++sweeps_;
        if (estimate.interval->low <= truth_ && truth_ <= estimate.interval->high) ++held_;
    }

    /// Prints a line. Returns false if too few do.
    [[nodiscard]] bool print(std::string_view what, std::string_view measure) const {
        const double share = held_ / sweeps_;
        const double error = std::sqrt(share * (1 - share) / sweeps_);
        fmt::print("{:<32}{:<21}{:>12.5g}{:>9.1f} ± {:.1f} %\n", what, measure, truth_, 100 * share,
                   200 * error);
        return share + 3 * error >= coverage_min;
    }

private:
    double truth_;
    double sweeps_ = 0;
    double held_ = 0;
};

/// One measure of a cell in all runs.
using Series = std::vector<MeasuredValue>;

double mean_of(const Series& series) {
    statistics::SampleMean mean;
    for (const MeasuredValue& value : series) mean.add(value.value);
    return mean.mean();
}

bool judge_means(const Cell& cell, std::size_t measure, const Series& series, std::size_t runs) {
    Coverage coverage{mean_of(series)};
    for (std::size_t first = 0; first < series.size(); first += runs) {
        Estimator estimator{law(measure).kind};
        for (const MeasuredValue& value : std::span{series}.subspan(first, runs))
            estimator.add(value);
        coverage.add(estimator.estimate());
    }
    return coverage.print(cell.name, measures.at(measure));
}

bool judge_differences(std::size_t measure, const Series& cell, const Series& baseline,
                       std::size_t runs) {
    Coverage coverage{mean_of(cell) - mean_of(baseline)};
    const auto part = [&](const Series& series, std::size_t first) {
        const auto begin = series.begin() + static_cast<std::ptrdiff_t>(first);
        return Series{begin, begin + static_cast<std::ptrdiff_t>(runs)};
    };
    for (std::size_t first = 0; first < cell.size(); first += runs)
        coverage.add(difference_of(law(measure).kind, {part(cell, first), part(baseline, first)}));
    return coverage.print("  difference to the one above", measures.at(measure));
}

bool measure(std::size_t sweeps, std::size_t runs, std::uint32_t participants) {
    const PreparedRun common = common_run(participants);
    const std::size_t seeds = sweeps * runs;
    fmt::print("{} sweeps of {} runs\n{:<32}{:<21}{:>12}{:>19}\n", sweeps, runs, "", "", "truth",
               "intervals with it");
    const auto results = parallel_map(cells.size() * seeds, default_threads(), [&](std::size_t i) {
        return values_of(prepared(common, cells.at(i / seeds), i % seeds + 1));
    });
    bool good = true;
    for (std::size_t measure = 0; measure < measures.size(); ++measure) {
        std::array<Series, cells.size()> series;
        for (std::size_t i = 0; i < results.size(); ++i)
            series.at(i / seeds).push_back(results[i].at(measure));
        for (std::size_t cell = 0; cell < cells.size(); ++cell) {
            good = judge_means(cells.at(cell), measure, series.at(cell), runs) && good;
            if (cell % 2 == 1)
                good =
                    judge_differences(measure, series.at(cell), series.at(cell - 1), runs) && good;
        }
    }
    return good;
}

}  // namespace
}  // namespace bezant::sweep

int main(int count, char** words) {
    const auto number = [&](int index, std::size_t otherwise) {
        return count > index ? std::strtoul(words[index], nullptr, 10) : otherwise;
    };
    const bool good = bezant::sweep::measure(number(1, 2'000), number(2, 20),
                                             static_cast<std::uint32_t>(number(3, 20)));
    return good ? EXIT_SUCCESS : EXIT_FAILURE;
}
