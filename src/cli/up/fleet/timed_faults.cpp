// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/timed_faults.hpp"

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
    for (std::size_t table = 0; table < faults.size(); ++table)
        to_come_.emplace(faults[table].at, table);
}

Result<void> TimedFaults::strike_due() {
    while (any_to_come()) {
        const bool is_end = to_come_.empty() ||
                            (!to_end_.empty() && to_end_.begin()->first < to_come_.begin()->first);
        auto& next = is_end ? to_end_ : to_come_;
        const auto [at, table] = *next.begin();
        if (begun_ + at > fleet_.elapsed()) break;
        next.erase(next.begin());
        fleet_.world().notify(observers_);
        if (auto done = is_end ? end(table) : strike(table); !done) return done;
    }
    return {};
}

Result<void> TimedFaults::strike(std::size_t table) {
    const sim::Fault& fault = fleet_.world().scenario().faults[table];
    const auto is_running = [&](sim::ParticipantId who) { return fleet_.is_running(who); };
    const bool counts = would_change(fault, obstacles_, is_running);
    sim::OrderResult result{.order = {sim::OrderSource::fault, table, fault}};
    if (!counts && !lasting_.prolongs(fault)) {
        result.refusal = sim::OrderRefusal::nothing_to_change;
    } else {
        lasting_.add(table, fault, is_running);
        if (fault.duration > Duration{}) to_end_.emplace(fault.end(), table);
    }
    if (auto done = counts ? inflict(fault) : Result<void>{}; !done) return done;
    for (sim::Observer* const observer : observers_) observer->order_result(fleet_.world(), result);
    return {};
}

Result<void> TimedFaults::end(std::size_t table) {
    const auto repair = lasting_.expire(table);
    return repair ? inflict(*repair) : Result<void>{};
}

Result<void> TimedFaults::inflict(const sim::Fault& fault) {
    if (fault.kind == FaultKind::partition) {
        obstacles_.partition(side_of(fault, graph_.node_count()));
        report({Struck::partition, fault.participants});
    } else if (fault.kind == FaultKind::reconnect_all) {
        obstacles_.heal();
        obstacles_.restore_all();
        report({Struck::reconnect_all});
    } else if (fault.kind == FaultKind::heal) {
        obstacles_.heal(side_of(fault, graph_.node_count()));
        report(event_of_healing(fault, obstacles_));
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

void TimedFaults::report(sim::FaultEvent event) {
    lasting_.note(event);
    fleet_.world().set_elapsed(fleet_.elapsed());
    for (sim::Observer* const observer : observers_) observer->fault(fleet_.world(), event);
}

}  // namespace bezant::fleet
