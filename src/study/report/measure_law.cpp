// SPDX-License-Identifier: Apache-2.0
#include "study/report/measure_law.hpp"

#include <algorithm>
#include <array>

namespace bezant::report {

namespace {

using Kind = MeasureLaw::Kind;

struct Named {
    std::string_view name;  ///< of a measure or, with a dot at its end, of all that begin so
    MeasureLaw law;
};

constexpr std::array named{
    Named{"participants", {Kind::exact}},
    Named{"links", {Kind::exact}},
    Named{"attack.theory_odds", {Kind::exact}},
    Named{"attack.theory.", {Kind::exact}},
    Named{"attack.figures.hash_share", {Kind::exact}},
    Named{"attack.figures.tie_share", {Kind::exact}},
    Named{"agreement.tips", {Kind::exact}},
    Named{"finality.confirmations", {Kind::exact}},
    Named{"attack.figures.signers_needed", {Kind::exact}},
    Named{"finality.undone", {Kind::events}},
    Named{"finality.lost", {Kind::events}},
    Named{"stalls.count", {Kind::events}},
    Named{"reorganisations.count", {Kind::events}},
    Named{"stale_share", {Kind::share, "blocks.mined"}},
    Named{"attack.figures.revenue_share", {Kind::share, "blocks.main_chain"}},
    Named{"attack.figures.empty_share", {Kind::share, "blocks.main_chain"}},
    Named{"compact_blocks.failure_share", {Kind::share, "compact_blocks.first"}},
    Named{"attack.figures.share", {Kind::share}},
    Named{"attack.figures.outbound_before", {Kind::share}},
    Named{"attack.figures.outbound_after", {Kind::share}},
    Named{"attack.figures.inbound_before", {Kind::share}},
    Named{"attack.figures.inbound_after", {Kind::share}},
    Named{"blocks.stale", {Kind::events}},
    Named{"attack.figures.stale_his", {Kind::events}},
    Named{"attack.figures.stale_others", {Kind::events}},
    Named{"attack.figures.ties", {Kind::events}},
    Named{"attack.figures.drops", {Kind::events}},
    Named{"attack.figures.blocks_missed", {Kind::events}},
    Named{"compact_blocks.incomplete", {Kind::events}},
    Named{"compact_blocks.fetched_whole", {Kind::events}},
    Named{"transactions.rejected", {Kind::events}},
    Named{"rejections.", {Kind::events}},
    Named{"dropped_peers.", {Kind::events}},
};

bool is_named(const Named& entry, std::string_view measure) {
    return entry.name.ends_with('.') ? measure.starts_with(entry.name) : measure == entry.name;
}

}  // namespace

MeasureLaw law_of(std::string_view measure, MeasureKind kind) {
    const auto found =
        std::ranges::find_if(named, [&](const Named& entry) { return is_named(entry, measure); });
    if (found != named.end()) return found->law;
    if (kind == MeasureKind::proportion) return {Kind::truth};
    if (kind == MeasureKind::count) return {Kind::tally};
    if (measure.starts_with("revenue.") && measure.ends_with(".share"))
        return {Kind::share, "blocks.main_chain"};
    if (measure.starts_with("revenue.") && measure.ends_with(".hash_share")) return {Kind::exact};
    return {measure.ends_with("_share") ? Kind::share : Kind::number};
}

}  // namespace bezant::report
