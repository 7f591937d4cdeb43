// SPDX-License-Identifier: Apache-2.0
#include "sim/world_parts.hpp"

#include <fmt/format.h>

#include <utility>

#include "sim/attacks/support/attacker_links.hpp"
#include "sim/faults/churn.hpp"
#include "sim/links/network_parameters.hpp"
#include "sim/results/wording.hpp"
#include "sim/workload/allocation.hpp"
#include "sim/workload/sized_payments.hpp"

namespace bezant::sim {

namespace {

/// How many verified signatures are remembered: those of the last hours, for the blocks to come.
constexpr std::size_t verdicts_max = 1U << 17U;

/// Drops the settings that only miners use, so that one scenario can run with and without signers.
void drop_mining(Scenario& scenario) {
    scenario.mining = {};
    scenario.participant.block_relay = ParticipantOptions{}.block_relay;
    scenario.participant.template_interval = ParticipantOptions{}.template_interval;
}

/// Returns the scenario, changed to what its workload and the attack need.
Scenario prepared(Scenario scenario, Attack* attack, Graph& graph) {
    // Attackers keep their coins for the attack. Its control run then has the same payments.
    if (scenario.attack.kind != AttackKind::none)
        scenario.workload.excluded = attackers_of(scenario.attack);
    const bool is_signed = scenario.network.signers > 0;
    if (is_signed) drop_mining(scenario);
    suit_currency(scenario);
    // An attack on miners counts on the coins of the workload that it was given.
    if (!is_signed) allocate_for_workload(scenario);
    if (attack != nullptr) {
        link_attacker(scenario, graph);
        attack->prepare(scenario, graph);
    }
    if (is_signed) allocate_for_workload(scenario);
    return scenario;
}

std::vector<PublicKeyHash> owners_of(const Keys& keys, std::uint32_t participants) {
    std::vector<PublicKeyHash> owners;
    for (ParticipantId who = 0; who < participants; ++who) {
        owners.push_back(public_key_hash(keys.of_participant(who).public_key()));
    }
    return owners;
}

}  // namespace

/// Hands a world event to the part that it is for.
struct World::Parts::Reaction {
    Parts& parts;

    void operator()(const FaultDue& due) const {
        parts.fault_source = parts.fault_sources[due.fault];
        if (due.is_end) return parts.faults.end(due.fault);
        // The user's faults are the first that were scheduled.
        if (due.fault >= parts.wishes.faults) return parts.faults.strike(due.fault);
        const auto refusal = parts.faults.strike_if_it_counts(due.fault);
        parts.report({.order = {OrderSource::fault, due.fault, parts.scenario.faults.at(due.fault)},
                      .refusal = refusal});
    }
    void operator()(const ChaosDue&) const {
        parts.fault_source = FaultSource::chaos;
        parts.chaos.strike();
    }
    void operator()(const AttackDue& due) const { parts.attack->woken(parts, due.tag); }
    void operator()(const WorkloadDue& due) const { parts.workload->step(due.step); }
    void operator()(const ActionDue& due) const { parts.actions.perform(due.action); }
    void operator()(const HashRateDue& due) const { parts.rates.change(due.change); }
    void operator()(const PauseDue& due) const { parts.last_pause = due.number; }
};

World::Parts::Parts(World& the_world, Scenario the_scenario, Graph the_graph,
                    std::unique_ptr<Attack> the_attack, SignatureVerifier* signatures)
    : self(the_world),
      attack(std::move(the_attack)),
      wishes(the_scenario),
      scenario(prepared(std::move(the_scenario), attack.get(), the_graph)),
      graph(std::move(the_graph)),
      census{.hash_rates = HashRateCensus{hash_rates(scenario)}},
      keys(scenario.seed),
      owners(owners_of(keys, scenario.participants)),
      facts(parameters_of(scenario, owners), signatures != nullptr ? *signatures : verifier,
            {.signatures_max = verdicts_max}),
      attack_random(Random{scenario.seed}.stream("attack")),
      measurement(facts, scenario.participants, scenario.finality.confirmations),
      engine(scenario, graph, facts, keys, *this),
      rates(scenario, facts.parameters().first_target(),
            [this](ParticipantId who, HashRate rate) { apply_rate(who, rate); }),
      pruning(scenario, attack != nullptr, engine),
      faults(engine, [this](const FaultEvent& what) { report_fault(what); }),
      chaos(scenario.chaos, engine, graph, faults, Random{scenario.seed}.stream("chaos")),
      workload(make_workload(scenario, graph, engine, *this)),
      actions(scenario, engine, rates, *this) {
    for (ParticipantId who = 0; who < owners.size(); ++who) participants[owners[who]] = who;
    if (!scenario.checkers) return;
    checkers.emplace(facts, facts.signatures(), scenario.participants);
    if (scenario.own.fork_choice) checkers->allow_equal_work();
}

void World::Parts::begin() {
    const Time start = engine.timeline().start();
    measurement.warm_up_until(start + scenario.workload.warm_up);
    for (const Fault& fault : scenario.faults) schedule_fault(fault, FaultSource::user);
    for (const Fault& fault : churn_faults(scenario, Random{scenario.seed}))
        schedule_fault(fault, FaultSource::churn);
    for (std::size_t i = 0; i < scenario.hash_rate_changes.size(); ++i)
        engine.schedule_for_world(start + scenario.hash_rate_changes[i].at, HashRateDue{i});
    for (ParticipantId who = 0; who < engine.size(); ++who) engine.start(who);
    chaos.begin();
    workload->begin();
    actions.begin();
    if (attack) attack->begun(*this);
}

void World::Parts::pulse() {
    constexpr std::uint64_t steps_between = 64;
    if (scenario.own.pulse && ++steps % steps_between == 0) scenario.own.pulse();
}

void World::Parts::step() {
    prefetch.advance();
    engine.step();
    workload->update();
    // Halted signers may leave no event behind, after which the last phase could end.
    if (engine.timeline().empty()) workload->update();
    actions.update();
    if (pruning.is_due()) prune();
}

bool World::Parts::is_given_up() const {
    constexpr std::uint64_t events_between = 1'024;
    return gives_up && engine.events() % events_between == 0 && gives_up();
}

std::string_view World::Parts::reason_for_stall() const {
    // An attacker with 99 % of the hash rate finds so many in a row once in 10^21 tries.
    constexpr std::uint64_t unseen_blocks_max = 5'000;
    if (workload->has_failed()) return "the participants do not come to agree";
    if (self.elapsed() > scenario.virtual_time_max) return "virtual_time_max is over";
    if (unseen_blocks > unseen_blocks_max) return "no honest participant gets a block";
    const bool needs_block = rates.have_all_stopped() && engine.is_mining() &&
                             (scenario.workload.kind == WorkloadKind::rounds ||
                              self.elapsed() >= scenario.workload.duration);
    if (engine.timeline().empty() ||
        (needs_block && !faults_to_come() && !workload->may_repair() && engine.is_quiet()))
        return "nobody is left to mine";
    return {};
}

void World::Parts::fail(const std::string& check, const Sentence& detail,
                        const std::vector<std::vector<ParticipantId>>& groups) {
    const double at = static_cast<double>(self.elapsed().microseconds) / 1e6;
    failure = RunFailure{.check = check,
                         .detail = sentence("at {:.6f} s: {}", at, detail),
                         .seed = scenario.seed,
                         .parts = groups,
                         .attack = {}};
    if (!census.hash_rates.is_closed()) workload_ended();
    if (attack) failure->attack = attack->outcome(self);
}

void World::Parts::prune() {
    const auto block = pruning.common_block();
    if (!block) return;
    if (checkers) checkers->prune_below(*block);
    engine.prune_below(*block);
    pruning.done();
}

void World::Parts::apply_rate(ParticipantId who, HashRate rate) {
    engine.set_hash_rate(who, rate);
    census.hash_rates.set_rate(who, rate, self.elapsed());
    miner_changed(who);
}

void World::Parts::miner_changed(ParticipantId who) {
    for (Observer* observer : observers) observer->miner_changed(self, who);
}

void World::Parts::schedule_fault(const Fault& fault, FaultSource source) {
    faults.schedule(fault, engine.timeline().now());
    fault_sources.push_back(source);
}

void World::Parts::report_fault(FaultEvent what) {
    what.is_by_attack = fault_source == FaultSource::attack;
    census.faults.struck(what, fault_source, engine);
    for (Observer* observer : observers) observer->fault(self, what);
}

std::optional<Separation> World::Parts::separation() {
    // While more faults are to come, a lost link may still be repaired.
    if (engine.links_lost() == links_lost_seen || faults_to_come() || wants_more() ||
        workload->may_repair())
        return std::nullopt;
    links_lost_seen = engine.links_lost();
    return find_separation(engine);
}

std::unique_ptr<Actor> World::Parts::make_actor(Seat seat) {
    if (attack) {
        if (auto actor = attack->take(seat, *this)) return actor;
    }
    if (scenario.own.fork_choice)
        seat.options.fork_choice = &fork_choices.try_emplace(seat.id, self, seat.id).first->second;
    if (has_sized_payments(scenario)) return make_sized_payer(std::move(seat), scenario);
    return std::make_unique<HonestActor>(std::move(seat));
}

void World::Parts::started(ParticipantId who, std::span<const BlockIndex> stored) {
    if (!engine.is_honest(who)) measurement.distrust(who);
    measurement.started(who, self.now());
    rates.set_running(who, true);
    census.hash_rates.set_running(who, true, self.elapsed());
    if (const Participant* participant = engine.participant(who))
        show_target(who, participant->chain().tip());
    if (checkers) checkers->started(who, stored);
    for (Observer* observer : observers) observer->started(self, who);
}

void World::Parts::show_target(ParticipantId who, BlockIndex tip) {
    if (rates.is_switcher(who) && facts.parameters().schedule != TargetSchedule::fixed)
        rates.see_target(who, next_target(facts.context_of(tip), facts.parameters()));
}

void World::Parts::stopped(ParticipantId who) {
    measurement.stopped(who);
    rates.set_running(who, false);
    census.hash_rates.set_running(who, false, self.elapsed());
    for (Observer* observer : observers) observer->stopped(self, who);
}

void World::Parts::connection_changed(ParticipantId one, ParticipantId other, bool is_open) {
    for (Observer* observer : observers) observer->connection_changed(self, one, other, is_open);
}

void World::Parts::sent(ParticipantId from, ParticipantId to, const Message& message, Time leaves,
                        Time arrives) {
    if (message_observers.empty()) return;
    const Time start = engine.timeline().start();
    for (Observer* observer : message_observers)
        observer->sent(self, from, to, message, leaves - start, arrives - start);
}

void World::Parts::arriving(ParticipantId from, ParticipantId to, const Message& message,
                            std::size_t bytes) {
    measurement.arriving(from, to, message, bytes);
    if (checkers) checkers->arriving(to, message);
}

void World::Parts::handled(ParticipantId who) {
    if (checkers && checkers->has_changes_to_check() && engine.is_honest(who))
        checkers->handled(who, *engine.participant(who));
}

void World::Parts::delivered(ParticipantId from, ParticipantId to, const Message& message) {
    for (Observer* observer : observers) observer->delivered(self, from, to, message);
}

void World::Parts::mining_started(ParticipantId who, const BlockHeader* header, Time from) {
    const Duration since_start = from - engine.timeline().start();
    for (Observer* observer : observers) observer->mining_started(self, who, header, since_start);
}

void World::Parts::mining_stopped(ParticipantId who) {
    for (Observer* observer : observers) observer->mining_stopped(self, who);
}

void World::Parts::noticed(ParticipantId who, const Notice& notice, Time at) {
    measurement.noticed(who, notice, at);
    census.load.noticed(notice);
    if (checkers && engine.is_honest(who)) checkers->noticed(who, notice);
    if (const auto* moved = std::get_if<TipMoved>(&notice)) {
        if (engine.is_honest(who)) unseen_blocks = 0;
        show_target(who, moved->change.to);
    } else if (std::holds_alternative<BlockMined>(notice)) {
        unseen_blocks = faults_to_come() ? 0 : unseen_blocks + 1;
        if (engine.is_mining()) census.hash_rates.count_block(who);
    }
    if (attack) attack->noticed(*this, who, notice);
    for (Observer* observer : observers) observer->noticed(self, who, notice);
    actions.noticed(who, notice);
}

void World::Parts::voted(ParticipantId who, const CastVote& vote) {
    measurement.voted(who, vote);
    for (Observer* observer : observers) observer->voted(self, who, vote);
}

void World::Parts::happened(const WorldEvent& event) { std::visit(Reaction{*this}, event); }

void World::Parts::round_started(std::uint32_t round) {
    census.rounds = round;
    for (Observer* observer : observers) observer->round_started(self, round);
    if (attack) attack->round_started(*this, round);
}

void World::Parts::round_ended(std::uint32_t round) {
    for (Observer* observer : observers) observer->round_ended(self, round);
}

void World::Parts::workload_ended() {
    census.hash_rates.close(self.elapsed());
    census.faults.close();
    census.load.close(self.now());
    census.have_rates_changed = rates.have_changed();
}

std::uint64_t World::Parts::pay(ParticipantId payer, ParticipantId payee, PaymentPlanner::Sum sum,
                                Duration after) {
    return order(payer, owners[payee], sum.amount, sum.fee, after);
}

void World::Parts::report(const OrderResult& result) {
    census.orders.add(result);
    for (Observer* observer : observers) observer->order_result(self, result);
}

std::optional<Duration> World::Parts::run_own_workload() {
    is_in_own_workload = true;
    const std::optional<Duration> wait = scenario.own.workload(self);
    is_in_own_workload = false;
    return wait;
}

bool World::Parts::wants_more() const {
    return hold == Hold::workload || (attack && attack->wants_more());
}

bool World::Parts::faults_to_come() const {
    return hold != Hold::none || faults.any_to_come() || chaos.is_active() || actions.any_to_come();
}

SigningKey World::Parts::key_of(ParticipantId who) const { return keys.of_participant(who); }

SigningKey World::Parts::side_key(std::uint32_t number) const { return keys.of_stranger(number); }

void World::Parts::submit(ParticipantId at, TransactionIndex payment, Duration after) {
    engine.submit(at, payment, engine.timeline().now() + after);
}

std::uint64_t World::Parts::order(ParticipantId payer, const PublicKeyHash& to, Amount amount,
                                  Amount fee, Duration after) {
    if (scenario.network.currency) fee = {};
    engine.order(payer, {.order = ++orders, .to = to, .amount = amount, .fee = fee},
                 engine.timeline().now() + after);
    return orders;
}

void World::Parts::poke(ParticipantId seat, std::uint64_t tag, Duration after) {
    engine.poke(seat, tag, engine.timeline().now() + after);
}

void World::Parts::wake(std::uint64_t tag, Duration after) {
    engine.schedule_for_world(engine.timeline().now() + after, AttackDue{tag});
}

void World::Parts::claim(ParticipantId who, const NetworkAddress& address) {
    engine.claim(who, address);
}

void World::Parts::introduce(ParticipantId who, std::vector<NetworkAddress> addresses) {
    engine.introduce(who, std::move(addresses));
}

void World::Parts::set_hash_share(ParticipantId who, PartsPerMillion share) {
    rates.set_start_rate(who, {scenario.mining.hash_rate * share});
}

void World::Parts::inflict(const Fault& fault) { schedule_fault(fault, FaultSource::attack); }

}  // namespace bezant::sim
