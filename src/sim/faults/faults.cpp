// SPDX-License-Identifier: Apache-2.0
#include "sim/faults/faults.hpp"

#include <algorithm>
#include <set>

namespace bezant::sim {

bool would_change(const Fault& fault, const Obstacles& obstacles,
                  const std::function<bool(ParticipantId)>& is_running) {
    switch (fault.kind) {
        case FaultKind::heal:
            return obstacles.has_partition();
        case FaultKind::reconnect_all:
            return obstacles.separate_any();
        case FaultKind::crash:
        case FaultKind::leave:
            return std::ranges::any_of(fault.participants, is_running);
        case FaultKind::restart:
            return !std::ranges::all_of(fault.participants, is_running);
        case FaultKind::disconnect:
        case FaultKind::reconnect:
            return obstacles.is_cut(edge_of(fault.participants.front(), fault.neighbour.value())) ==
                   (fault.kind == FaultKind::reconnect);
        default:
            return true;
    }
}

std::vector<bool> side_of(const Fault& fault, std::size_t participants) {
    if (fault.kind == FaultKind::heal && !fault.is_for_one_partition) return {};
    std::vector<bool> side(participants);
    for (const ParticipantId who : fault.participants) side[who] = true;
    return side;
}

FaultEvent event_of_healing(const Fault& healing, const Obstacles& left) {
    if (!left.has_partition()) return {FaultEvent::Kind::heal};
    return {FaultEvent::Kind::heal, healing.participants};
}

void Faults::schedule(const Fault& fault, Time since) {
    engine_.schedule_for_world(since + fault.at, FaultDue{faults_.size()});
    faults_.push_back(fault);
}

void Faults::strike(std::size_t number) {
    ++struck_;
    schedule_end(number);
    inflict(Fault{faults_[number]});
}

void Faults::schedule_end(std::size_t number) {
    const Fault& fault = faults_[number];
    lasting_.add(number, fault, [&](ParticipantId who) { return engine_.is_running(who); });
    if (fault.duration == Duration{}) return;
    engine_.schedule_for_world(engine_.timeline().now() + fault.duration,
                               FaultDue{.fault = number, .is_end = true});
}

void Faults::end(std::size_t number) {
    if (const auto repair = lasting_.expire(number)) inflict(*repair);
}

void Faults::report(FaultEvent event) {
    lasting_.note(event);
    report_(event);
}

std::optional<OrderRefusal> Faults::strike_if_it_counts(std::size_t number) {
    const Fault fault = faults_[number];
    ++struck_;
    bool counts = would_change(fault, engine_.obstacles(),
                               [&](ParticipantId who) { return engine_.is_running(who); });
    if (fault.kind == FaultKind::disconnect || fault.kind == FaultKind::reconnect) {
        const auto links = engine_.links().links_between(
            edge_of(fault.participants.front(), fault.neighbour.value()));
        if (links.empty() && !engine_.has_discovery()) {
            inflict(fault);  // which tells observers so
            return OrderRefusal::no_such_link;
        }
        // A repair also ends the refusal of a peer.
        counts = counts ||
                 (fault.kind == FaultKind::reconnect && std::ranges::any_of(links, [&](auto link) {
                      return engine_.obstacles().is_refused(link);
                  }));
    }
    if (!counts && !lasting_.prolongs(fault)) return OrderRefusal::nothing_to_change;
    schedule_end(number);
    if (counts) inflict(fault);
    return std::nullopt;
}

void Faults::inflict(const Fault& fault) {
    switch (fault.kind) {
        case FaultKind::partition:
            engine_.partition(side_of(fault, engine_.size()));
            return report({FaultEvent::Kind::partition, fault.participants});
        case FaultKind::reconnect_all:
            return reconnect_all();
        case FaultKind::heal:
            return heal(fault);
        case FaultKind::crash:
            for (const ParticipantId who : fault.participants) crash(who);
            return;
        case FaultKind::restart:
            for (const ParticipantId who : fault.participants) restart(who);
            return;
        case FaultKind::disconnect:
            return set_link(fault, true);
        case FaultKind::reconnect:
            return set_link(fault, false);
        case FaultKind::clock_skew:
            for (const ParticipantId who : fault.participants) skew_clock(who, fault.skew);
            return;
        case FaultKind::leave:
            for (const ParticipantId who : fault.participants) leave(who);
            return;
    }
}

void Faults::repair_all(bool clocks) {
    engine_.restore_all_links();
    engine_.heal();
    for (ParticipantId who = 0; who < engine_.size(); ++who) {
        if (clocks) engine_.set_skew(who, Duration{});
        if (!engine_.is_running(who)) engine_.start(who);
    }
    report({FaultEvent::Kind::repair_all});
}

void Faults::crash(ParticipantId who) {
    if (!engine_.is_running(who)) return;
    engine_.crash(who);
    report({FaultEvent::Kind::crash, {who}});
}

void Faults::leave(ParticipantId who) {
    if (!engine_.is_running(who)) return;
    engine_.leave(who);
    report({FaultEvent::Kind::leave, {who}});
}

void Faults::restart(ParticipantId who) {
    if (engine_.is_running(who)) return;
    engine_.start(who);
    report({FaultEvent::Kind::restart, {who}});
}

void Faults::heal(const Fault& healing) {
    const std::vector<bool> side = side_of(healing, engine_.size());
    if (healing.is_for_one_partition && !engine_.obstacles().has_partition(side)) return;
    engine_.heal(side);
    report(event_of_healing(healing, engine_.obstacles()));
}

void Faults::reconnect_all() {
    engine_.heal();
    for (const Edge link : std::set{engine_.obstacles().cuts()}) engine_.set_cut(link, false);
    report({FaultEvent::Kind::reconnect_all});
}

void Faults::set_link(const Fault& fault, bool cut) {
    const ParticipantId one = fault.participants.front();
    const ParticipantId other = fault.neighbour.value_or(one);
    const Edge pair = edge_of(one, other);
    if (!engine_.has_discovery() && engine_.links().links_between(pair).empty())
        return report({FaultEvent::Kind::no_such_link, {one, other}});
    engine_.set_cut(pair, cut);
    report({cut ? FaultEvent::Kind::disconnect : FaultEvent::Kind::reconnect, {one, other}});
}

void Faults::skew_clock(ParticipantId who, Duration skew) {
    engine_.set_skew(who, skew);
    report({FaultEvent::Kind::clock_skew, {who}, skew});
}

}  // namespace bezant::sim
