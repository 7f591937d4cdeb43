// SPDX-License-Identifier: Apache-2.0
#include "sim/faults/lasting_faults.hpp"

#include <algorithm>
#include <utility>

namespace bezant::sim {

namespace {

bool cuts(const Fault& fault, Edge link) {
    return fault.kind == FaultKind::disconnect &&
           edge_of(fault.participants.front(), fault.neighbour.value()) == link;
}

std::optional<NodeIndex> other_end_of(const Fault& fault) {
    return fault.kind == FaultKind::disconnect ? fault.neighbour : std::nullopt;
}

/// Takes the participants or the link that a later fault strikes out of an earlier one.
void take_over(Fault& earlier, const Fault& later) {
    const auto& them = later.participants;
    if (earlier.stops() && later.stops())
        std::erase_if(earlier.participants,
                      [&](NodeIndex who) { return std::ranges::count(them, who) > 0; });
    if (later.kind == FaultKind::disconnect &&
        cuts(earlier, edge_of(them.front(), later.neighbour.value())))
        earlier.participants.clear();
}

/// Takes what an event has repaired out of a fault. Returns whether nothing of it is left.
bool repair(Fault& fault, bool has_expired, const FaultEvent& event) {
    const auto& them = event.participants;
    switch (event.kind) {
        case FaultEvent::Kind::heal:
            return fault.kind == FaultKind::partition && (them.empty() || has_expired);
        case FaultEvent::Kind::reconnect:
            return cuts(fault, edge_of(them.front(), them.back()));
        case FaultEvent::Kind::restart:
            if (fault.stops()) std::erase(fault.participants, them.front());
            return fault.participants.empty();
        case FaultEvent::Kind::reconnect_all:
            return !fault.stops();
        default:
            return event.kind == FaultEvent::Kind::repair_all;
    }
}

}  // namespace

void LastingFaults::add(std::size_t number, Fault fault,
                        const std::function<bool(NodeIndex)>& is_running) {
    if (fault.duration == Duration{}) {
        for (Entry& each : entries_) take_over(each.fault, fault);
        std::erase_if(entries_, [](const Entry& each) { return each.fault.participants.empty(); });
        return;
    }
    if (fault.stops())
        std::erase_if(fault.participants,
                      [&](NodeIndex who) { return !is_running(who) && !holds(who, {}); });
    entries_.push_back({.number = number, .fault = std::move(fault)});
}

bool LastingFaults::holds(NodeIndex who, std::optional<NodeIndex> neighbour) const {
    return std::ranges::any_of(entries_, [&](const Entry& each) {
        if (each.has_expired) return false;
        if (neighbour) return cuts(each.fault, edge_of(who, *neighbour));
        return each.fault.stops() && std::ranges::count(each.fault.participants, who) > 0;
    });
}

bool LastingFaults::prolongs(const Fault& fault) const {
    return (fault.stops() || fault.kind == FaultKind::disconnect) &&
           std::ranges::any_of(fault.participants,
                               [&](NodeIndex who) { return holds(who, other_end_of(fault)); });
}

std::optional<Fault> LastingFaults::expire(std::size_t number) {
    const auto entry = std::ranges::find(entries_, number, &Entry::number);
    if (entry == entries_.end()) return std::nullopt;
    entry->has_expired = true;
    const Fault& over = entry->fault;
    if (over.kind == FaultKind::partition) return healing_of(over.participants);
    Fault due{.kind = over.stops() ? FaultKind::restart : FaultKind::reconnect,
              .participants = over.participants,
              .neighbour = other_end_of(over)};
    std::erase_if(due.participants, [&](NodeIndex who) { return holds(who, due.neighbour); });
    if (due.participants.empty()) return std::nullopt;
    return due;
}

void LastingFaults::note(FaultEvent& event) {
    for (Entry& each : entries_)
        if (repair(each.fault, each.has_expired, event)) event.ended.push_back(each.number);
    std::erase_if(entries_, [&](const Entry& each) {
        return std::ranges::count(event.ended, each.number) > 0;
    });
}

bool LastingFaults::any_to_end() const {
    return !std::ranges::all_of(entries_, &Entry::has_expired);
}

}  // namespace bezant::sim
