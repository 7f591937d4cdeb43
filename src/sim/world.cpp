// SPDX-License-Identifier: Apache-2.0
#include "sim/world.hpp"

#include <fmt/format.h>

#include <utility>

#include "sim/attacks/make_attack.hpp"
#include "sim/topology/connectivity.hpp"
#include "sim/world_parts.hpp"

namespace bezant::sim {

World::World(const Scenario& scenario, Graph graph)
    : World(scenario, std::move(graph), make_attack(scenario.attack)) {}

World::World(Scenario scenario, Graph graph, std::unique_ptr<Attack> attack)
    : World(std::move(scenario), std::move(graph), std::move(attack), nullptr) {}

World::World(Scenario scenario, Graph graph, std::unique_ptr<Attack> attack,
             SignatureVerifier* signatures) {
    CHECK(graph.node_count() == scenario.participants, "each participant has a node in the graph");
    CHECK(check_connected(graph), "a topology that is not connected is refused when it is read");
    parts_ = std::make_unique<Parts>(*this, std::move(scenario), std::move(graph),
                                     std::move(attack), signatures);
}

World::~World() = default;

void World::add_observer(Observer& observer) {
    parts_->observers.push_back(&observer);
    if (observer.wants_messages()) parts_->message_observers.push_back(&observer);
}

void World::keep_history() { parts_->pruning.stop(); }

void World::give_up_when(std::function<bool()> asked) { parts_->gives_up = std::move(asked); }

Result<Summary, RunFailure> World::run() {
    while (step()) {
    }
    return finish();
}

bool World::step() {
    Parts& parts = *parts_;
    parts.pulse();
    if (!std::exchange(parts.has_begun, true)) parts.begin();
    if (parts.failure || parts.workload->is_over()) return false;
    if (const std::string_view why = parts.reason_for_stall(); !why.empty()) {
        const auto& agreement = parts.engine.agreement();
        parts.fail("no_convergence",
                   fmt::format("{} different tips, the best at height {}: {}", agreement.tips(),
                               agreement.best_height().value, why));
        if (elapsed() > parts.scenario.virtual_time_max)
            parts.failure->advice = "raise virtual_time_max";
        return false;
    }
    parts.step();
    if (parts.is_given_up()) {
        parts.fail("completion", "the run was given up");
    } else if (parts.checkers && parts.checkers->failure()) {
        parts.fail(parts.checkers->failure()->check, parts.checkers->failure()->detail);
    } else if (const auto apart = parts.separation()) {
        parts.fail("separation", to_text(*apart), apart->parts);
        parts.failure->advice =
            "add a [[fault]] that restarts, reconnects or heals, or choose a network with more "
            "links";
    }
    return !parts.failure;
}

Result<Summary, RunFailure> World::finish() {
    Parts& parts = *parts_;
    CHECK(!std::exchange(parts.has_finished, true), "a world runs once");
    CHECK(parts.has_begun && (parts.failure || parts.workload->is_over()), "all steps are done");
    std::optional<Summary> summary;
    if (!parts.failure) {
        parts.facts.signatures().settle();
        auto checked = parts.summarise();
        if (checked) {
            summary = *std::move(checked);
        } else {
            parts.fail(checked.error().check, checked.error().detail);
        }
    }
    for (Observer* observer : parts.observers) observer->finished(*this);
    if (parts.failure) return unexpected{*parts.failure};
    return *std::move(summary);
}

void World::hold(Hold what) {
    parts_->hold = what;
    if (what != Hold::none) parts_->census.was_held = true;
}

Result<void, RunFailure> World::run_for(Duration span) {
    Parts& parts = *parts_;
    CHECK(parts.hold != Hold::none, "only a run that is held lasts for any span");
    // An exception of the pulse may have left an earlier pause among the events to come.
    parts.engine.schedule_for_world(now() + span, PauseDue{++parts.pauses});
    while (parts.last_pause != parts.pauses && step()) {
    }
    if (parts.failure) return unexpected{*parts.failure};
    return {};
}

std::uint64_t World::pay(ParticipantId payer, ParticipantId payee, Amount amount, Amount fee) {
    // Any other caller sees the answer for itself.
    if (!parts_->is_in_own_workload) return parts_->pay(payer, payee, {amount, fee}, {});
    const Action action{.kind = ActionKind::pay,
                        .at = elapsed(),
                        .participant = payer,
                        .payee = payee,
                        .amount = amount,
                        .fee = fee};
    return parts_->actions.pay({.source = OrderSource::program, .what = action}, {});
}

bool World::mine(ParticipantId who) { return parts_->actions.mine(who); }

void World::inflict(const Fault& fault) {
    parts_->census.inflicted.emplace_back(fault).at = elapsed();
    parts_->fault_source = FaultSource::user;
    parts_->faults.inflict(fault);
    parts_->actions.update();
}

bool World::has_link(Edge pair) const {
    return parts_->engine.has_discovery() || !parts_->engine.links().links_between(pair).empty();
}

bool World::is_partitioned(Edge pair) const {
    return parts_->engine.obstacles().is_partitioned(pair);
}

bool World::has_cuts() const { return parts_->engine.obstacles().separate_any(); }

PossibleOrders World::possible_orders(ParticipantId who) const {
    PossibleOrders possible = parts_->actions.possible_for(who);
    possible.links = link_choices(who, parts_->graph, parts_->engine);
    return possible;
}

void World::add_link(Edge pair, const LinkTraits& traits) {
    parts_->engine.add_link(pair, traits);
    inflict({.kind = FaultKind::reconnect, .participants = {pair.low}, .neighbour = pair.high});
}

void World::remove_link(Edge pair) {
    inflict({.kind = FaultKind::disconnect, .participants = {pair.low}, .neighbour = pair.high});
    parts_->engine.remove_link(pair);
}

Time World::now() const { return parts_->engine.timeline().now(); }

Duration World::elapsed() const { return now() - parts_->engine.timeline().start(); }

const Scenario& World::scenario() const { return parts_->scenario; }

const Graph& World::graph() const { return parts_->graph; }

const Archive& World::archive() const { return parts_->facts; }

std::size_t World::size() const { return parts_->engine.size(); }

const Participant* World::participant(ParticipantId id) const {
    return parts_->engine.participant(id);
}

bool World::is_honest(ParticipantId id) const { return parts_->engine.is_honest(id); }

std::optional<BlockIndex> World::tip_of(ParticipantId id) const {
    const Participant* participant = parts_->engine.participant(id);
    if (participant == nullptr) return std::nullopt;
    return participant->chain().tip();
}

std::vector<ConnectedPeer> World::neighbours(ParticipantId id) const {
    return parts_->engine.neighbours(id);
}

std::optional<ParticipantId> World::participant_behind(ParticipantId id, PeerId peer) const {
    return parts_->engine.other_end({.who = id, .peer = peer});
}

const NetworkAddress& World::address_of(ParticipantId id) const {
    return parts_->engine.address_of(id);
}

std::optional<ParticipantId> World::owner_of(const PublicKeyHash& owner) const {
    const auto found = parts_->participants.find(owner);
    if (found == parts_->participants.end()) return std::nullopt;
    return found->second;
}

BlockIndex World::common_tip() const { return parts_->engine.agreement().common_tip(); }

const BlockHistory* World::history(BlockIndex block) const {
    return parts_->measurement.history(block);
}

std::optional<Duration> World::made_at(TransactionIndex payment) const {
    const auto at = parts_->measurement.made_at(payment);
    if (!at) return std::nullopt;
    return *at - parts_->engine.timeline().start();
}

bool World::was_undone(TransactionIndex payment) const {
    return parts_->measurement.was_undone(payment);
}

ChainFigures World::chain_figures() const {
    return parts_->measurement.chain_figures(common_tip(), scenario(),
                                             parts_->engine.timeline().start());
}

const Census& World::census() const { return parts_->census; }

std::uint64_t World::events() const { return parts_->engine.events(); }

std::uint64_t World::hashes_tried() const { return parts_->engine.hashes_tried(); }

double World::progress() const { return parts_->workload->progress(); }

}  // namespace bezant::sim
