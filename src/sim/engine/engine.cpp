// SPDX-License-Identifier: Apache-2.0
#include "sim/engine/engine.hpp"

#include <utility>

#include "core/participant/messages/message_facts.hpp"
#include "sim/engine/event_prefetch.hpp"

namespace bezant::sim {

namespace {

/// The links that are there from the start.
Graph links_of(const Scenario& scenario, const Graph& graph) {
    return scenario.discovery.on ? Graph{graph.node_count(), {}} : graph;
}

std::unique_ptr<Mining> make_mining(const Scenario& scenario, const Parameters& parameters,
                                    Timeline& timeline, const Random& random) {
    std::vector<HashRate> rates = hash_rates(scenario);
    if (parameters.proof_of_work == ProofOfWork::searched) {
        return std::make_unique<SearchedMining>(timeline, std::move(rates));
    }
    return std::make_unique<SampledMining>(timeline, std::move(rates), parameters.first_target(),
                                           random);
}

/// Keeps the facts that an event to come refers to.
void hold_facts_of(const EventContent& content, HeldFacts& held) {
    const Event* event = participant_event(content);
    if (event == nullptr) return;
    if (const auto* arrived = std::get_if<MessageArrived>(event)) {
        hold_facts(arrived->message, held);
    } else if (const auto* submitted = std::get_if<PaymentSubmitted>(event)) {
        held.hold(submitted->payment);
    }
}

}  // namespace

Engine::Engine(const Scenario& scenario, const Graph& graph, Archive& archive, const Keys& keys,
               EngineListener& listener)
    : scenario_(scenario),
      graph_(graph),
      archive_(archive),
      keys_(keys),
      listener_(listener),
      random_(scenario.seed),
      disk_random_(random_.stream("disk")),
      timeline_(from_unix_seconds(archive.parameters().genesis.header.time), scenario.participants,
                EventPrefetch::events_ahead(scenario.participants)),
      connections_(links_of(scenario, graph), scenario.link, random_),
      obstacles_(connections_.edge_count()),
      agreement_(scenario.participants, archive.blocks()),
      digest_(archive),
      mining_(make_mining(scenario, archive.parameters(), timeline_, random_)),
      machines_(scenario.participants),
      directory_(scenario.participants),
      awaited_(scenario.discovery.on),
      mining_on_(archive.parameters().is_signed()) {}

Engine::~Engine() = default;

const Participant* Engine::participant(ParticipantId who) const {
    return is_running(who) ? machines_[who].actor->participant() : nullptr;
}

bool Engine::is_honest(ParticipantId who) const {
    return is_running(who) &&
           (machines_[who].state != nullptr || machines_[who].actor->is_honest());
}

void Engine::switch_mining(bool on) {
    if (mining_on_ == on || archive_.parameters().is_signed()) return;
    mining_on_ = on;
    mining_stops_ += on ? 0U : 1U;
    for (ParticipantId who = 0; who < size(); ++who) {
        if (is_running(who)) switch_miner(who, on);
    }
}

void Engine::switch_miner(ParticipantId who, bool on) {
    schedule<UserRequest>(timeline_.now(), EventKind::mining_switch, who, who, MiningSwitched{on});
}

void Engine::stop_miner(ParticipantId who) {
    machines_[who].is_miner_stopped = true;
    switch_miner(who, false);
}

void Engine::order(ParticipantId payer, const PayOrder& order, Time at) {
    schedule<UserRequest>(at, EventKind::order, payer, timeline_.world(), PaymentOrdered{order});
}

void Engine::submit(ParticipantId at_whom, TransactionIndex payment, Time at) {
    schedule<UserRequest>(at, EventKind::submission, at_whom, timeline_.world(),
                          PaymentSubmitted{payment});
}

void Engine::poke(ParticipantId who, std::uint64_t tag, Time at) {
    schedule<Poke>(at, EventKind::poke, who, timeline_.world(), tag);
}

void Engine::schedule_for_world(Time at, const WorldEvent& event) {
    const EventKind kind = std::visit([](const auto& each) { return each.kind; }, event);
    schedule<WorldEvent>(at, kind, timeline_.world(), timeline_.world(), event);
}

void Engine::prune_below(BlockIndex block) {
    HeldFacts held;
    timeline_.for_each(
        [&](const EventOrder&, const EventContent& content) { hold_facts_of(content, held); });
    for (const Machine& machine : machines_) {
        for (const auto& waiting : machine.storage->inbox.waiting())
            if (waiting.has_payload()) hold_facts_of(timeline_.content(waiting.slot), held);
        const Participant* participant = machine.actor ? machine.actor->participant() : nullptr;
        if (participant != nullptr) participant->hold_waiting_facts(held);
    }
    digest_.note_facts();
    archive_.forget_settled(block, held);
}

}  // namespace bezant::sim
