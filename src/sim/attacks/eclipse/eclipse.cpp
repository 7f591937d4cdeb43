// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/eclipse/eclipse.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/attacks/support/roles.hpp"
#include "sim/attacks/theory/assumptions.hpp"
#include "sim/engine/engine.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

enum EclipseMoment : std::uint64_t {
    dial_victim,
    restart_victim,
    read_book,
    fill_slots,
    count_connections,
    leave
};

constexpr std::uint32_t aliases_max = 512;
constexpr std::size_t dials_at_first = 16;
/// A participant's default number of inbound slots is more than the attacker itself can hold.
constexpr std::size_t connections_max = 1'024;
/// By then the honest participants know each other.
constexpr Duration first_dial = seconds(900);
/// The time between two rounds of addresses. In that time a peer accepts as many addresses as the
/// attacker sends (address_credit_each).
constexpr Duration between_dials = address_credit_each * 11;
constexpr Duration until_restart = seconds(14'400);
constexpr Duration down_time = seconds(60);
/// Longer than a dial can take.
constexpr Duration between_holds = dial_time_max + seconds(1);
constexpr Duration until_look = seconds(300);
constexpr Duration until_end = seconds(3'600);

Fault fault_of(FaultKind kind, ParticipantId who, Duration at) {
    return {.kind = kind, .at = at, .participants = {who}, .neighbour = {}, .skew = {}};
}

}  // namespace

void Eclipse::prepare(Scenario& scenario, Graph& graph) {
    victim_ = victim_of(settings_, graph);
    inbound_slots_ = scenario.participant.inbound_slots;
    anchors_max_ = scenario.discovery.anchors;
    result_.limits = scenario.participant.address_book;
    result_.slots = scenario.participant.outbound_slots;
    result_.groups = settings_.groups;
    make_stream(scenario.workload, 1);
}

std::unique_ptr<Actor> Eclipse::take(Seat& seat, AttackControl& /*control*/) {
    if (seat.id != settings_.attacker) return nullptr;
    return std::make_unique<Impostor>(seat, plan_);
}

void Eclipse::begun(AttackControl& control) {
    const World& world = control.world();
    const NetworkAddress home = world.address_of(settings_.attacker);
    plan_.aliases = aliases_of(home, std::max(aliases_max, settings_.groups), settings_.groups);
    for (const NetworkAddress& alias : plan_.aliases) control.claim(settings_.attacker, alias);
    own_addresses_.all = {plan_.aliases.begin(), plan_.aliases.end()};
    own_addresses_.all.insert(home);
    own_addresses_.of_groups = {
        plan_.aliases.begin(),
        plan_.aliases.begin() + static_cast<std::ptrdiff_t>(settings_.groups)};
    plan_.victim = world.address_of(victim_);
    control.wake(dial_victim, first_dial);
    control.wake(restart_victim, first_dial + until_restart);
}

void Eclipse::woken(AttackControl& control, std::uint64_t tag) {
    switch (tag) {
        case dial_victim:
            return dial(control);
        case restart_victim:
            return restart(control);
        case read_book:
            return measure_address_book(control);
        case fill_slots:
            if (is_over_) return;
            control.poke(settings_.attacker, fill_slots, {});
            return control.wake(fill_slots, between_holds);
        case count_connections:
            return measure_connections(control);
        default:
            return end(control);
    }
}

void Eclipse::dial(AttackControl& control) {
    if (plan_.visible_height || is_over_) return;
    if (!plan_.sends_addresses) {
        result_.before = connection_shares(control.world(), victim_, settings_.attacker);
        plan_.connections = dials_at_first;
        plan_.sends_addresses = true;
        story_.tell(StepKind::move, control.world().elapsed(),
                    sentence("{} connects to {} from addresses in {}, and sends it {} "
                             "addresses, all of them its own",
                             named(settings_.attacker), named(victim_),
                             counted(settings_.groups, "network group"), plan_.aliases.size()));
    }
    control.poke(settings_.attacker, dial_victim, {});
    control.wake(dial_victim, between_dials);
}

void Eclipse::restart(AttackControl& control) {
    const World& world = control.world();
    const Participant* victim = world.participant(victim_);
    is_over_ = victim == nullptr;
    if (is_over_) return;
    for (const NetworkAddress& anchor : victim->anchors()) {
        if (result_.anchors + result_.attacker_anchors == anchors_max_) break;
        ++(own_addresses_.all.contains(anchor) ? result_.attacker_anchors : result_.anchors);
    }
    plan_.visible_height = victim->chain().height();
    plan_.sends_addresses = false;
    plan_.connections = std::min(inbound_slots_, connections_max);
    control.inflict(fault_of(FaultKind::crash, victim_, {}));
    control.inflict(fault_of(FaultKind::restart, victim_, down_time));
    control.wake(read_book, down_time + milliseconds(1));
    control.wake(fill_slots, down_time + milliseconds(1));
    control.wake(count_connections, down_time + until_look);
    control.wake(leave, until_end);
    story_.tell(StepKind::observation, world.elapsed(),
                sentence("{} goes down for {}", named(victim_), span_text(down_time)));
}

/// The address book on its disk decides whom the victim dials after the restart.
void Eclipse::measure_address_book(AttackControl& control) {
    const World& world = control.world();
    const Participant* victim = world.participant(victim_);
    if (victim == nullptr) return;
    result_.book = measure_book(victim->addresses(), result_.limits, own_addresses_, world.now(),
                                control.random());
    story_.tell(StepKind::observation, world.elapsed(),
                sentence("{} is back, with {} addresses in its book. When it chooses one to "
                         "dial, {:.1f} % of its choices are addresses of {}",
                         named(victim_), result_.book.addresses, 100 * result_.book.draws,
                         named(settings_.attacker)));
}

void Eclipse::measure_connections(AttackControl& control) {
    const ConnectionShares& shares = result_.after =
        connection_shares(control.world(), victim_, settings_.attacker);
    story_.tell(StepKind::observation, control.world().elapsed(),
                sentence("Of the connections that {} has made, {:.0f} % lead to {}; of those "
                         "that others made to it, {:.0f} %",
                         named(victim_), 100 * shares.outbound, named(settings_.attacker),
                         100 * shares.inbound));
}

/// The attacker leaves, and the victim's user gives it the addresses of the others, so that the run
/// can end in agreement.
void Eclipse::end(AttackControl& control) {
    const World& world = control.world();
    is_over_ = true;
    result_.blocks_missed = blocks_missed_by(world, victim_);
    control.inflict(fault_of(FaultKind::crash, settings_.attacker, {}));
    std::vector<NetworkAddress> others;
    for (ParticipantId who = 0; who < world.size(); ++who)
        if (who != victim_ && who != settings_.attacker) others.push_back(world.address_of(who));
    control.introduce(victim_, std::move(others));
    story_.tell(StepKind::end, world.elapsed(),
                sentence("{} leaves. {} is {} behind the others", named(settings_.attacker),
                         named(victim_), counted(result_.blocks_missed, "block")));
}

AttackOutcome Eclipse::outcome(const World& world) const {
    AttackOutcome outcome{.name = "eclipse",
                          .succeeded = result_.has_succeeded(),
                          .detail = result_.detail(),
                          .story = story_.steps(),
                          .theory_odds = result_.odds(),
                          .figures = result_.figures()};
    const Assumptions of_addresses{
        .steady_hash_rates = false, .first_seen_rule = false, .no_delays = false};
    state_theory(outcome, broken_assumption(world, of_addresses), result_.theory_text());
    return outcome;
}

}  // namespace bezant::sim
