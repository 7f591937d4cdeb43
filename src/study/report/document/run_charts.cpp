// SPDX-License-Identifier: Apache-2.0
#include "study/report/document/run_charts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "sim/mining/hash_rate.hpp"
#include "sim/results/wording.hpp"
#include "study/report/plain_numbers.hpp"
#include "study/statistics/proportion.hpp"

namespace bezant::report {

namespace {

using Mark = ChartSeries::Mark;

constexpr std::string_view propagation_name = "propagation";
constexpr std::string_view intervals_name = "intervals";
constexpr std::string_view revenue_name = "revenue";
constexpr std::string_view waiting_name = "waiting";
constexpr std::string_view fees_name = "fees";

constexpr std::size_t points_max = 400;  ///< more cannot be told apart in a picture
constexpr std::size_t miners_max = 100;  ///< more would hide each other

/// A block of the main chain, as far as charts need it.
struct FoundBlock {
    Duration at;  ///< since the start
    std::optional<sim::ParticipantId> miner;
    std::uint64_t waiting = 0;  ///< payments after it
    Amount fees;
};

/// At most `points_max` of so many indices, evenly spaced; the last is one of them.
std::vector<std::size_t> shown_indices(std::size_t count) {
    const std::size_t shown = std::min(count, points_max);
    std::vector<std::size_t> indices;
    for (std::size_t i = 1; i <= shown; ++i) indices.push_back(i * count / shown - 1);
    return indices;
}

/// A unit in which a span is a handy number.
struct TimeUnit {
    std::string_view name;
    double seconds = 1;
};
TimeUnit unit_for(Duration span) {
    const double length = seconds_of(span);
    if (length < 1) return {"milliseconds", 0.001};
    if (length < 600) return {"seconds", 1};
    if (length < 3 * 3'600) return {"minutes", 60};
    if (length < 4 * 86'400) return {"hours", 3'600};
    return {"days", 86'400};
}

Chart propagation_chart(const sim::Summary::Propagation& propagation) {
    const TimeUnit unit = unit_for(propagation.curve.back().within);
    ChartSeries measured{.name = "measured", .mark = Mark::line, .points = {{.x = 0, .y = 0}}};
    for (const auto& [share_ppm, within] : propagation.curve)
        measured.points.push_back({.x = seconds_of(within) / unit.seconds, .y = share_ppm / 1e6});
    return {.name = std::string{propagation_name},
            .title = "How fast blocks reach participants",
            .caption = fmt::format(
                "Half of all participants have a new block after {}, nine in ten after {}.",
                sim::span_text(propagation.p50), sim::span_text(propagation.p90)),
            .x = {.label = fmt::format("{} since the block was found", unit.name)},
            .y = {.label = "share of participants", .is_share = true},
            .series = {std::move(measured)}};
}

std::vector<double> intervals_between(std::span<const FoundBlock> blocks) {
    std::vector<double> intervals;
    for (std::size_t i = 1; i < blocks.size(); ++i)
        intervals.push_back(seconds_of(blocks[i].at - blocks[i - 1].at));
    std::ranges::sort(intervals);
    return intervals;
}

ChartSeries exponential_law(double mean, double longest, double unit) {
    constexpr int steps = 80;
    ChartSeries law{.name = "exponential law", .mark = Mark::line, .is_theory = true, .points = {}};
    for (int i = 0; i <= steps; ++i) {
        const double time = longest * i / steps;
        law.points.push_back({.x = time / unit, .y = 1 - std::exp(-time / mean)});
    }
    return law;
}

Chart interval_chart(std::span<const FoundBlock> blocks) {
    const std::vector<double> intervals = intervals_between(blocks);
    const double mean =
        std::reduce(intervals.begin(), intervals.end()) / static_cast<double>(intervals.size());
    const TimeUnit unit = unit_for(Duration{static_cast<std::int64_t>(intervals.back() * 1e6)});
    ChartSeries measured{.name = "measured", .mark = Mark::steps, .points = {{.x = 0, .y = 0}}};
    for (const std::size_t index : shown_indices(intervals.size())) {
        measured.points.push_back(
            {.x = intervals[index] / unit.seconds,
             .y = static_cast<double>(index + 1) / static_cast<double>(intervals.size())});
    }
    return {.name = std::string{intervals_name},
            .title = "Time between two blocks",
            .caption = fmt::format(
                "Share of blocks that came within a time after the one before. Finding a block is "
                "pure chance, so the times should follow the exponential law; it is drawn with the "
                "mean of this run, {:.4g} {}.",
                mean / unit.seconds, unit.name),
            .x = {.label = std::string{unit.name}},
            .y = {.label = "share of blocks", .is_share = true},
            .series = {std::move(measured), exponential_law(mean, intervals.back(), unit.seconds)}};
}

/// What each miner has of the hash rate, and of the blocks.
ChartSeries shares_of_miners(std::span<const FoundBlock> blocks,
                             const std::vector<sim::HashRate>& rates) {
    std::vector<std::uint64_t> found(rates.size());
    for (const FoundBlock& block : blocks) {
        if (block.miner) ++found[*block.miner];
    }
    double all = 0;
    for (const sim::HashRate& rate : rates) all += static_cast<double>(rate.per_million_seconds);
    ChartSeries measured{.name = "miners, with 95 % intervals", .mark = Mark::points, .points = {}};
    for (std::size_t i = 0; i < rates.size(); ++i) {
        if (rates[i].per_million_seconds == 0) continue;
        const auto interval = statistics::interval_of_proportion(found[i], blocks.size());
        measured.points.push_back(
            {.x = static_cast<double>(rates[i].per_million_seconds) / all,
             .y = static_cast<double>(found[i]) / static_cast<double>(blocks.size()),
             .interval = {{.low = interval.low, .high = interval.high}}});
    }
    std::ranges::stable_sort(measured.points, {}, &ChartPoint::x);
    return measured;
}

/// Nothing if all miners are equally fast, or too many to be shown.
std::optional<Chart> revenue_chart(std::span<const FoundBlock> blocks,
                                   const sim::Scenario& scenario) {
    ChartSeries measured = shares_of_miners(blocks, sim::hash_rates(scenario));
    const auto& points = measured.points;
    if (points.size() > miners_max || points.front().x == points.back().x) return std::nullopt;
    const double largest = points.back().x;
    return Chart{
        .name = std::string{revenue_name},
        .title = "What miners earn for their hash rate",
        .caption =
            "If everyone follows the rules, a miner finds the same share of the main chain's "
            "blocks as it has of the hash rate. A point above the line earns more than that.",
        .x = {.label = "share of the hash rate", .is_share = true},
        .y = {.label = "share of the main chain's blocks", .is_share = true},
        .series = {std::move(measured),
                   {.name = "the same share",
                    .mark = Mark::line,
                    .is_theory = true,
                    .points = {{.x = 0, .y = 0}, {.x = largest, .y = largest}}}}};
}

/// A chart with a value for each block of the main chain, at the time when it was found.
template <class Value>
Chart over_time(std::span<const FoundBlock> blocks, std::string_view name, std::string_view title,
                std::string_view caption, std::string_view label, const Value& value) {
    const TimeUnit unit = unit_for(blocks.back().at);
    ChartSeries measured{.name = "after each block", .mark = Mark::line, .points = {}};
    for (const std::size_t index : shown_indices(blocks.size()))
        measured.points.push_back(
            {.x = seconds_of(blocks[index].at) / unit.seconds, .y = value(blocks[index])});
    return {.name = std::string{name},
            .title = std::string{title},
            .caption = std::string{caption},
            .x = {.label = fmt::format("{} since the start", unit.name)},
            .y = {.label = std::string{label}},
            .series = {std::move(measured)}};
}

Chart waiting_chart(std::span<const FoundBlock> blocks) {
    return over_time(blocks, waiting_name, "Payments that wait",
                     "Payments that were made and are in no block of the main chain yet.",
                     "payments",
                     [](const FoundBlock& block) { return static_cast<double>(block.waiting); });
}

Chart fees_chart(std::span<const FoundBlock> blocks) {
    return over_time(
        blocks, fees_name, "Fees in each block", "What the payments of a block pay to its miner.",
        "BZT", [](const FoundBlock& block) {
            return static_cast<double>(block.fees.value) / static_cast<double>(bezants(1).value);
        });
}

std::vector<Chart> charts_of_chain(std::span<const FoundBlock> blocks,
                                   const sim::Scenario& scenario,
                                   const sim::Summary::Propagation& propagation) {
    std::vector<Chart> charts;
    if (propagation.samples > 0) charts.push_back(propagation_chart(propagation));
    // In rounds, miners pause between two blocks.
    const bool mines_all_the_time =
        scenario.model == sim::Model::relay || scenario.workload.kind == sim::WorkloadKind::stream;
    if (blocks.size() > 2 && mines_all_the_time) charts.push_back(interval_chart(blocks));
    if (!blocks.empty()) {
        if (auto revenue = revenue_chart(blocks, scenario)) charts.push_back(*std::move(revenue));
    }
    return charts;
}

std::vector<BlockIndex> main_chain_of(const sim::World& world) {
    std::vector<BlockIndex> chain;
    for (BlockIndex block = world.common_tip(); block != genesis_index;
         block = world.archive().blocks()[block].parent)
        chain.push_back(block);
    std::ranges::reverse(chain);
    return chain;
}

std::vector<FoundBlock> found_blocks(const sim::World& world, const PaymentCount& payments) {
    const Time start = world.now() - world.elapsed();
    std::uint64_t confirmed = 0;
    std::vector<FoundBlock> blocks;
    for (const BlockIndex block : main_chain_of(world)) {
        const sim::BlockHistory* history = world.history(block);
        const auto counted = payments.at(block);
        // A block that an attacker made in secret is found when it is published: nobody told of it
        // before.
        if (history == nullptr || !counted) continue;
        confirmed += counted->in_block;
        blocks.push_back({.at = history->mined - start,
                          .miner = history->miner,
                          .waiting = counted->made - std::min(counted->made, confirmed),
                          .fees = world.archive().sums(block).fees});
    }
    return blocks;
}

}  // namespace

void PaymentCount::noticed(const sim::ObservedWorld& world, sim::ParticipantId /*who*/,
                           const Notice& notice) {
    if (const auto* accepted = std::get_if<PaymentAccepted>(&notice)) {
        if (!accepted->from) ++made_;
    } else if (const auto* mined = std::get_if<BlockMined>(&notice)) {
        const std::uint64_t payments = world.archive().body(mined->block).size() - 1;
        blocks_.emplace(mined->block.value, AtBlock{.in_block = payments, .made = made_});
    }
}

std::optional<PaymentCount::AtBlock> PaymentCount::at(BlockIndex block) const {
    const auto found = blocks_.find(block.value);
    return found == blocks_.end() ? std::nullopt : std::optional{found->second};
}

std::vector<Chart> charts_of(const sim::World& world, const sim::Summary& summary,
                             const PaymentCount& payments) {
    const std::vector<FoundBlock> blocks = found_blocks(world, payments);
    std::vector<Chart> charts = charts_of_chain(blocks, world.scenario(), summary.propagation);
    if (blocks.size() > 1 && summary.transactions.created > 0) {
        if (std::ranges::any_of(blocks, [](const FoundBlock& block) { return block.waiting > 0; }))
            charts.push_back(waiting_chart(blocks));
        charts.push_back(fees_chart(blocks));
    }
    return charts;
}

std::vector<Chart> charts_of(const sim::RelayWorld& world, const sim::RelaySummary& summary) {
    std::vector<FoundBlock> blocks;
    for (const sim::RelayBlockIndex index : world.main_chain()) {
        const sim::RelayBlock& block = world.engine().blocks()[index];
        blocks.push_back({.at = Duration{static_cast<std::int64_t>(block.found_us)},
                          .miner = block.miner,
                          .fees = {}});
    }
    return charts_of_chain(blocks, world.scenario(), summary.propagation);
}

std::vector<std::string_view> run_chart_names() {
    return {propagation_name, intervals_name, revenue_name, waiting_name, fees_name};
}

}  // namespace bezant::report
