// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/timed_faults.hpp"

#include <algorithm>

#include "cli/up/fleet/node_clock.hpp"
#include "cli/up/fleet/wallet_calls.hpp"
#include "sim/faults/faults.hpp"

namespace bezant::fleet {

using sim::FaultKind;
using Struck = sim::FaultEvent::Kind;

TimedFaults::TimedFaults(Fleet& fleet, const sim::Graph& graph,
                         const std::vector<sim::Observer*>& observers)
    : fleet_(fleet), graph_(graph), observers_(observers), begun_(fleet.elapsed()) {
    const std::vector<sim::Fault>& faults = fleet.world().scenario().faults;
    for (std::size_t table = 0; table < faults.size(); ++table) to_come_.push_back(table);
    std::ranges::stable_sort(to_come_, {}, [&](std::size_t table) { return faults[table].at; });
}

Result<void> TimedFaults::strike_due() {
    for (; any_to_come(); to_come_.pop_front()) {
        const sim::Fault& fault = fleet_.world().scenario().faults[to_come_.front()];
        if (begun_ + fault.at > fleet_.elapsed()) break;
        fleet_.world().notify(observers_);
        sim::OrderResult result{.order = {sim::OrderSource::fault, to_come_.front(), fault}};
        if (!would_change(fault, obstacles_,
                          [&](sim::ParticipantId who) { return fleet_.is_running(who); })) {
            result.refusal = sim::OrderRefusal::nothing_to_change;
        } else if (auto done = inflict(fault); !done) {
            return done;
        }
        for (sim::Observer* const observer : observers_)
            observer->order_result(fleet_.world(), result);
    }
    return {};
}

Result<void> TimedFaults::inflict(const sim::Fault& fault) {
    if (fault.kind == FaultKind::partition) {
        std::vector<bool> side(graph_.node_count());
        for (const sim::ParticipantId who : fault.participants) side[who] = true;
        obstacles_.partition(side);
        report({Struck::partition, fault.participants});
    } else if (fault.kind == FaultKind::heal) {
        obstacles_.heal();
        report({Struck::heal});
    } else if (fault.kind == FaultKind::disconnect || fault.kind == FaultKind::reconnect) {
        const sim::Edge link = sim::edge_of(fault.participants.front(), fault.neighbour.value());
        const bool cuts = fault.kind == FaultKind::disconnect;
        cuts ? obstacles_.cut(link) : obstacles_.restore(link);
        report({cuts ? Struck::disconnect : Struck::reconnect, {link.low, link.high}});
    } else if (fault.kind == FaultKind::clock_skew) {
        for (const sim::ParticipantId who : fault.participants) {
            if (auto set = set_clock(fleet_.preparation().members[who].folder, fault.skew); !set)
                return set;
            report({Struck::clock_skew, {who}, fault.skew});
        }
    } else {
        for (const sim::ParticipantId who : fault.participants)
            if (auto done = switch_node(who, fault.kind); !done) return done;
    }
    return update_links();
}

/// A node that is already as the fault would leave it is skipped.
Result<void> TimedFaults::switch_node(sim::ParticipantId who, FaultKind kind) {
    const bool starts = kind == FaultKind::restart;
    if (fleet_.is_running(who) == starts) return {};
    const bool leaves = kind == FaultKind::leave;
    report({starts ? Struck::restart : leaves ? Struck::leave : Struck::crash, {who}});
    auto done = starts ? fleet_.restart_node(who) : fleet_.stop_node(who, leaves);
    if (done && starts) done = unlock_wallets(fleet_);
    if (!done) return done;
    for (sim::Observer* const observer : observers_)
        starts ? observer->started(fleet_.world(), who) : observer->stopped(fleet_.world(), who);
    return {};
}

/// Ends the links that have an obstacle or an end that is off, and restores all others.
Result<void> TimedFaults::update_links() {
    for (const sim::Edge link : graph_.edges()) {
        const bool is_wanted = !obstacles_.separate(link) && fleet_.is_running(link.low) &&
                               fleet_.is_running(link.high);
        if (is_wanted ? ended_links_.erase(link) == 0 : !ended_links_.insert(link).second) continue;
        if (auto done = fleet_.set_link(link, is_wanted); !done) return done;
        for (sim::Observer* const observer : observers_)
            observer->connection_changed(fleet_.world(), link.low, link.high, is_wanted);
    }
    return {};
}

void TimedFaults::report(const sim::FaultEvent& event) {
    fleet_.world().set_elapsed(fleet_.elapsed());
    for (sim::Observer* const observer : observers_) observer->fault(fleet_.world(), event);
}

}  // namespace bezant::fleet
