// SPDX-License-Identifier: Apache-2.0
#include "study/report/relay_report.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/text/json.hpp"
#include "sim/results/wording.hpp"
#include "study/report/bar_text.hpp"
#include "study/report/plain_numbers.hpp"
#include "study/report/summary_object.hpp"

namespace bezant::report {

namespace {

using sim::RelaySummary;

constexpr std::size_t bar_columns = 40;

void print_blocks(std::ostream& out, const TextStyle& style, const RelaySummary& summary) {
    const auto& [mined, main_chain, stale, invalid] = summary.blocks;
    out << '\n' << heading(style, "Blocks");
    out << fmt::format("  found{:>28}", grouped(mined));
    if (mined > 0)
        out << fmt::format("   one in {:.1f} s",
                           seconds_of(summary.chain.span()) / static_cast<double>(mined));
    out << fmt::format("\n  on the main chain{:>16}\n", grouped(main_chain));
    out << fmt::format("  stale{:>28}   {:.2f} %", grouped(stale),
                       100 * summary.blocks.stale_share());
    if (!summary.attack)
        out << fmt::format(", where {:.2f} % are to be expected",
                           100 * summary.stale_share_expected);
    out << '\n';
}

void print_spread(std::ostream& out, const TextStyle& style, const RelaySummary& summary) {
    if (summary.propagation.samples == 0) return;
    out << '\n' << heading(style, "How a block spreads");
    const auto largest = static_cast<std::size_t>(
        std::max<std::int64_t>(1, summary.spread.back().within.microseconds));
    for (const auto& [share_ppm, within] : summary.spread) {
        out << fmt::format("  {:>3} % have it within {:>9}  {}\n", share_ppm / 10'000,
                           sim::span_text(within),
                           bar_text(static_cast<std::size_t>(within.microseconds), largest,
                                    bar_columns, style.unicode));
    }
    out << fmt::format("  median time of a block to reach 50 % of the participants: {}; 90 %: {}\n",
                       sim::span_text(summary.half), sim::span_text(summary.nine_tenths));
}

}  // namespace

void print_relay_report(std::ostream& out, const TextStyle& style, const RelaySummary& summary) {
    print_blocks(out, style, summary);
    print_spread(out, style, summary);
    out << '\n' << heading(style, "Outcome");
    out << fmt::format("  seed {}, {} in {} of virtual time\n", summary.seed,
                       counted(summary.events, "event", "events"),
                       sim::seconds_text(summary.virtual_time));
    out << fmt::format("  digest {}\n", summary.digest);
}

json::object summary_object(const RelaySummary& summary, std::string_view version,
                            double wall_seconds) {
    json::array spread;
    for (const auto& [share_ppm, within] : summary.spread)
        spread.push_back({{"share", share_ppm / 1e6}, {"within_ms", milliseconds_of(within)}});
    json::object object{{"scenario", summary.scenario},
                        {"seed", summary.seed},
                        {"version", version},
                        {"digest", summary.digest},
                        {"participants", summary.participants},
                        {"links", summary.links},
                        {"virtual_seconds", seconds_of(summary.virtual_time)},
                        {"wall_seconds", wall_seconds},
                        {"events", summary.events},
                        {"agreement", {{"tips", 1}, {"height", summary.blocks.main_chain}}},
                        {"stale_share_expected", summary.stale_share_expected},
                        {"propagation", propagation_object(summary.propagation)}};
    object["propagation"].as_object().insert(
        {{"mean_ms", milliseconds_of(summary.propagation_mean)},
         {"half_ms", milliseconds_of(summary.half)},
         {"nine_tenths_ms", milliseconds_of(summary.nine_tenths)},
         {"spread", spread}});
    if (summary.propagation.samples == 0) {
        for (const char* name : {"mean_ms", "half_ms", "nine_tenths_ms"})
            object["propagation"].as_object()[name] = nullptr;
    }
    // The theory is that of honest miners.
    if (summary.attack) object["stale_share_expected"] = nullptr;
    add_common_members(object, summary.blocks, summary.chain, summary.attack);
    object["failure"] = nullptr;
    return object;
}

std::string relay_summary_json(const RelaySummary& summary, std::string_view version,
                               double wall_seconds, std::span<const std::string> warnings) {
    json::object object = summary_object(summary, version, wall_seconds);
    add_warnings(object, warnings, summary.deviations);
    return json_text(object);
}

std::string relay_failure_json(const sim::RunFailure& failure, const sim::RelayWorld& world,
                               std::string_view version, double wall_seconds) {
    const Duration elapsed{static_cast<std::int64_t>(world.engine().now_us())};
    return json_text(json::object{
        {"scenario", world.scenario().name},
        {"seed", failure.seed},
        {"version", version},
        {"participants", world.network().size()},
        {"virtual_seconds", seconds_of(elapsed)},
        {"wall_seconds", wall_seconds},
        {"events", world.engine().events()},
        {"failure",
         {{"check", failure.check}, {"detail", failure.detail}, {"parts", json::array{}}}}});
}

}  // namespace bezant::report
