// SPDX-License-Identifier: Apache-2.0
#include "study/report/document/run_charts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "sim/links/network_parameters.hpp"
#include "sim/mining/hash_rate.hpp"
#include "sim/results/wording.hpp"
#include "study/report/deviation_words.hpp"
#include "study/report/document/rounded.hpp"
#include "study/report/plain_numbers.hpp"
#include "study/report/population.hpp"
#include "study/report/text_style.hpp"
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
    for (std::size_t i = 1; i <= shown; ++i)
        indices.push_back(static_cast<std::size_t>(std::uint64_t{i} * count / shown - 1));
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
    ChartSeries measured{.name = "measured", .mark = Mark::line, .points = {}};
    for (const auto& [share_ppm, within] : propagation.curve)
        measured.points.push_back({.x = seconds_of(within) / unit.seconds, .y = share_ppm / 1e6});
    return {
        .name = std::string{propagation_name},
        .title = "How fast blocks reach participants",
        .caption = fmt::format("The median time until a participant has a new block is {}, and the "
                               "90th percentile {} ({}).",
                               sim::span_text(propagation.p50), sim::span_text(propagation.p90),
                               population_text(propagation)),
        .x = {.label = fmt::format("Time since the block was found ({})", unit.name)},
        .y = {.label = "Share of participants", .is_share = true},
        .series = {std::move(measured)}};
}

/// The first interval begins with the run, so there is one for each block.
std::vector<double> intervals_between(std::span<const FoundBlock> blocks) {
    std::vector<double> intervals{seconds_of(blocks.front().at)};
    for (std::size_t i = 1; i < blocks.size(); ++i)
        intervals.push_back(seconds_of(blocks[i].at - blocks[i - 1].at));
    std::ranges::sort(intervals);
    return intervals;
}

ChartSeries exponential_law(double mean, double longest, double unit) {
    constexpr int steps = 80;
    ChartSeries law{
        .name = "exponential distribution", .mark = Mark::line, .is_theory = true, .points = {}};
    for (int i = 0; i <= steps; ++i) {
        const double time = longest * i / steps;
        law.points.push_back({.x = time / unit, .y = 1 - std::exp(-time / mean)});
    }
    return law;
}

Chart interval_chart(std::span<const FoundBlock> blocks, bool is_memoryless) {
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
    Chart chart{.name = std::string{intervals_name},
                .title = "Time between two blocks of the main chain",
                .caption = "Share of blocks that came within a time after the one before. ",
                .x = {.label = fmt::format("Time since the block before ({})", unit.name)},
                .y = {.label = "Share of blocks", .is_share = true},
                .series = {std::move(measured)}};
    if (!is_memoryless) {
        chart.caption +=
            "No theory is drawn: the exponential distribution assumes that the chance "
            "of a block is the same at each moment, and here it was not.";
        return chart;
    }
    chart.caption += fmt::format(
        "Finding a block is pure chance, so the times should follow the exponential distribution; "
        "it is drawn with the mean of this run, {} seconds.",
        rounded_text(mean));
    chart.series.push_back(exponential_law(mean, intervals.back(), unit.seconds));
    return chart;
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
             .interval = interval});
    }
    std::ranges::stable_sort(measured.points, {}, &ChartPoint::x);
    return measured;
}

/// Nothing if all miners are equally fast, or too many to be shown.
std::optional<Chart> revenue_chart(std::span<const FoundBlock> blocks,
                                   const sim::Scenario& scenario) {
    ChartSeries measured = shares_of_miners(blocks, sim::hash_rates(scenario));
    const auto& points = measured.points;
    if (points.empty() || points.size() > miners_max || points.front().x == points.back().x)
        return std::nullopt;
    ChartSeries fair{.name = "the same share", .mark = Mark::line, .is_theory = true, .points = {}};
    // On a logarithmic axis the line is bent.
    constexpr int steps = 40;
    for (int i = 0; i <= steps; ++i) {
        const double share =
            points.front().x * std::pow(points.back().x / points.front().x, 1.0 * i / steps);
        fair.points.push_back({.x = share, .y = share});
    }
    return Chart{
        .name = std::string{revenue_name},
        .title = "What miners earn for their hash rate",
        .caption =
            "If everyone follows the rules, a miner finds the same share of the main chain's "
            "blocks as it has of the hash rate. A point above the line earns more than that.",
        .x = {.label = "Share of the hash rate", .is_share = true},
        .y = {.label = "Share of the main chain's blocks", .is_share = true},
        .series = {std::move(measured), std::move(fair)}};
}

ChartAxis run_time_axis(const TimeUnit& unit) {
    return {.label = fmt::format("Time since the start ({})", unit.name)};
}

/// Goes from the start to the end of the run.
Chart waiting_chart(std::span<const FoundBlock> blocks, const sim::Summary& summary) {
    const TimeUnit unit = unit_for(summary.virtual_time);
    ChartSeries measured{.name = "after each block, and at the end", .points = {{.x = 0, .y = 0}}};
    const auto add = [&](Duration at, std::uint64_t waiting) {
        measured.points.push_back(
            {.x = seconds_of(at) / unit.seconds, .y = static_cast<double>(waiting)});
    };
    for (const std::size_t index : shown_indices(blocks.size()))
        add(blocks[index].at, blocks[index].waiting);
    add(summary.virtual_time, summary.transactions.pending + summary.transactions.rejected);
    return {.name = std::string{waiting_name},
            .title = "Payments that are not confirmed",
            .caption = fmt::format(
                "Payments that were made and are in no block of the main chain. Of those at the "
                "end, {} and {} refused.",
                counted(summary.transactions.pending, "still waits", "still wait"),
                counted(summary.transactions.rejected, "was", "were")),
            .x = run_time_axis(unit),
            .y = {.label = "Payments"},
            .series = {std::move(measured)}};
}

/// If there are too many blocks, a point has the mean of those since the point before.
Chart fees_chart(std::span<const FoundBlock> blocks, const sim::Summary& summary) {
    const TimeUnit unit = unit_for(summary.virtual_time);
    ChartSeries measured{
        .name = blocks.size() > points_max ? "mean of consecutive blocks" : "each block",
        .points = {}};
    std::size_t first = 0;
    for (const std::size_t last : shown_indices(blocks.size())) {
        double fees = 0;
        for (std::size_t i = first; i <= last; ++i)
            fees += static_cast<double>(blocks[i].fees.value);
        measured.points.push_back({.x = seconds_of(blocks[last].at) / unit.seconds,
                                   .y = fees / static_cast<double>(last + 1 - first) /
                                        static_cast<double>(units_per_bezant)});
        first = last + 1;
    }
    return {.name = std::string{fees_name},
            .title = "Fees in each block",
            .caption = fmt::format(
                "What the payments of a block of the main chain pay to its miner: {} BZT in all.",
                to_text(summary.ledger.fees)),
            .x = run_time_axis(unit),
            .y = {.label = "Fees of a block (BZT)"},
            .series = {std::move(measured)}};
}

std::vector<Chart> charts_of_chain(std::span<const FoundBlock> blocks,
                                   const sim::Scenario& scenario,
                                   const sim::Summary::Propagation& propagation,
                                   bool was_undisturbed) {
    std::vector<Chart> charts;
    if (propagation.samples > 0) charts.push_back(propagation_chart(propagation));
    // In rounds, miners pause between two blocks.
    const bool mines_all_the_time =
        scenario.model == sim::Model::relay || scenario.workload.kind == sim::WorkloadKind::stream;
    const bool is_memoryless = was_undisturbed && !scenario.relay.block_interval_last &&
                               !sim::is_mining_strategy(scenario.attack.kind) &&
                               !counts_gaps(sim::schedule_of(scenario));
    if (blocks.size() > 2 && mines_all_the_time)
        charts.push_back(interval_chart(blocks, is_memoryless));
    if (!blocks.empty() && was_undisturbed) {
        if (auto revenue = revenue_chart(blocks, scenario)) charts.push_back(*std::move(revenue));
    }
    return charts;
}

std::vector<Chart> with_warning(std::vector<Chart> charts,
                                std::span<const sim::Deviation> deviations) {
    std::set<sim::DeviationKind> kinds;
    for (const sim::Deviation& each : deviations) kinds.insert(each.kind);
    for (Chart& chart : charts) chart.warning = not_as_asked(kinds);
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
        count(accepted->payment);
    } else if (const auto* refused = std::get_if<PaymentRefused>(&notice)) {
        count(refused->payment);
    } else if (const auto* mined = std::get_if<BlockMined>(&notice)) {
        const auto& body = world.archive().body(mined->block);
        for (std::size_t i = 1; i < body.size(); ++i) count(body[i]);
        blocks_.emplace(mined->block.value, AtBlock{.in_block = body.size() - 1, .made = made_});
    }
}

void PaymentCount::count(TransactionIndex payment) {
    if (payment.value >= is_counted_.size()) is_counted_.resize(std::size_t{payment.value} + 1);
    if (!is_counted_[payment.value]) ++made_;
    is_counted_[payment.value] = true;
}

std::optional<PaymentCount::AtBlock> PaymentCount::at(BlockIndex block) const {
    const auto found = blocks_.find(block.value);
    return found == blocks_.end() ? std::nullopt : std::optional{found->second};
}

std::vector<Chart> charts_of(const sim::World& world, const sim::Summary& summary,
                             const PaymentCount& payments) {
    const std::vector<FoundBlock> blocks = found_blocks(world, payments);
    std::vector<Chart> charts =
        charts_of_chain(blocks, world.scenario(), summary.propagation, summary.was_undisturbed);
    if (blocks.size() > 1 && summary.transactions.created > 0) {
        Chart waiting = waiting_chart(blocks, summary);
        if (std::ranges::any_of(waiting.series.front().points,
                                [](const ChartPoint& point) { return point.y > 0; }))
            charts.push_back(std::move(waiting));
        charts.push_back(fees_chart(blocks, summary));
    }
    return with_warning(std::move(charts), summary.deviations);
}

std::vector<Chart> charts_of(const sim::RelayWorld& world, const sim::RelaySummary& summary) {
    std::vector<FoundBlock> blocks;
    for (const sim::RelayBlockIndex index : world.main_chain()) {
        const sim::RelayBlock& block = world.engine().blocks()[index];
        blocks.push_back({.at = Duration{static_cast<std::int64_t>(block.found_us)},
                          .miner = block.miner,
                          .fees = {}});
    }
    return with_warning(charts_of_chain(blocks, world.scenario(), summary.propagation, true),
                        summary.deviations);
}

std::vector<std::string_view> run_chart_names() {
    return {propagation_name, intervals_name, revenue_name, waiting_name, fees_name};
}

}  // namespace bezant::report
