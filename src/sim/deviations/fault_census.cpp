// SPDX-License-Identifier: Apache-2.0
#include "sim/deviations/fault_census.hpp"

#include <algorithm>

#include "sim/faults/separation.hpp"
#include "sim/results/wording.hpp"

namespace bezant::sim {

namespace {

/// So many departures show whether churn splits the network.
constexpr std::uint32_t departures_checked = 300;

bool is_disturbance(FaultEvent::Kind kind) {
    using enum FaultEvent::Kind;
    return kind == partition || kind == crash || kind == leave || kind == disconnect;
}

std::optional<Deviation> partition_deviation(const Engine& engine, Duration at) {
    const auto [sides, parts] = count_parts(engine);
    const std::size_t asked = std::max<std::size_t>(2, sides);
    if (parts == asked) return std::nullopt;
    const std::string_view cause =
        parts < asked ? "one of its sides has no running participant"
                      : "the participants of one side are not all linked with each other; choose "
                        "sides that are connected, or a network with more links";
    return Deviation{.kind = DeviationKind::partition,
                     .asked = static_cast<double>(asked),
                     .happened = static_cast<double>(parts),
                     .warning = sentence("the partition at {} left the network in {}, not {}: {}",
                                         seconds_text(at), counted(parts, "part"), asked, cause)};
}

}  // namespace

void FaultCensus::struck(const FaultEvent& event, FaultSource source, const Engine& engine) {
    if (is_closed_ || !is_disturbance(event.kind)) return;
    const Duration at = engine.timeline().now() - engine.timeline().start();
    // Random faults ask for no number of parts.
    if (event.kind == FaultEvent::Kind::partition && source != FaultSource::chaos &&
        !wrong_partition_)
        wrong_partition_ = partition_deviation(engine, at);
    if (source == FaultSource::churn && at > Duration{} && departures_ < departures_checked) {
        const auto [sides, parts] = count_parts(engine);
        ++departures_;
        splits_ += parts > sides ? 1U : 0U;
        parts_max_ = std::max(parts_max_, parts);
    }
    if (source != FaultSource::attack && first_disturbance_.empty())
        first_disturbance_ = sentence("at {} {}", seconds_text(at), sentence_of(event));
}

std::optional<Deviation> FaultCensus::wrong_parts() const {
    if (wrong_partition_ || 10 * splits_ <= departures_) return wrong_partition_;
    return Deviation{
        .kind = DeviationKind::partition,
        .asked = 1,
        .happened = static_cast<double>(parts_max_),
        .warning = sentence(
            "churn split the network into up to {} parts, after {} of {} that were "
            "checked: the participants that stayed had no path between them; "
            "choose a network with more links, or set discovery.on and participant.outbound_slots",
            parts_max_, splits_, counted(departures_, "departure"))};
}

}  // namespace bezant::sim
