// SPDX-License-Identifier: Apache-2.0
#include "study/report/relay_report.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/results/wording.hpp"
#include "study/report/bar_text.hpp"
#include "study/report/final_report.hpp"

namespace bezant::report {

namespace {

using sim::RelaySummary;

constexpr std::size_t bar_columns = 40;

void print_blocks(std::ostream& out, const TextStyle& style, const RelaySummary& summary) {
    auto rows = key_figures(measures_of(summary));
    std::erase_if(rows, [](const FigureRow& row) {
        return !row.name.starts_with("block") && row.name != "stale_share";
    });
    out << '\n' << heading(style, "Blocks") << figure_lines(rows);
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

}  // namespace bezant::report
