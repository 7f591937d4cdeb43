// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "core/chain/fork_choice.hpp"
#include "core/rules/signature_verifier.hpp"
#include "sim/attack.hpp"
#include "sim/checkers/checkers.hpp"
#include "sim/deviations/census.hpp"
#include "sim/deviations/wishes.hpp"
#include "sim/engine/engine.hpp"
#include "sim/engine/event_prefetch.hpp"
#include "sim/engine/pruning.hpp"
#include "sim/faults/chaos.hpp"
#include "sim/faults/faults.hpp"
#include "sim/faults/separation.hpp"
#include "sim/mining/miner_rates.hpp"
#include "sim/results/measurement.hpp"
#include "sim/workload/keys.hpp"
#include "sim/workload/user_actions.hpp"
#include "sim/workload/workload.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

/// The rule of one participant that asks OwnBehaviour::fork_choice. It takes a block that extends
/// the tip, and refuses one with less work, without a question.
class OwnForkChoice final : public ForkChoice {
public:
    OwnForkChoice(const World& world, ParticipantId who) : world_(world), who_(who) {}

    [[nodiscard]] bool prefers(const BlockTree& blocks, BlockIndex candidate,
                               BlockIndex tip) const override {
        if (blocks[candidate].work < blocks[tip].work) return false;
        return blocks.is_ancestor(tip, candidate) ||
               world_.scenario().own.fork_choice(world_, who_, candidate, tip);
    }

private:
    const World& world_;
    ParticipantId who_;
};

/// The parts of a world, and the calls between them.
struct World::Parts final : EngineListener, WorkloadHost, AttackControl {
    Parts(World& the_world, Scenario the_scenario, Graph the_graph,
          std::unique_ptr<Attack> the_attack, SignatureVerifier* signatures);

    /// Starts all participants, and schedules faults and the workload.
    void begin();
    /// Calls OwnBehaviour::pulse if it is due.
    void pulse();
    /// Handles one event, and what follows from it.
    void step();
    /// Whether the run shall end early.
    [[nodiscard]] bool is_given_up() const;
    /// Says why the run will not reach its end; empty as long as it may.
    [[nodiscard]] std::string_view reason_for_stall() const;
    /// Ends the run as a failure of this check. `groups` are participants that were cut apart.
    void fail(const std::string& check, const Sentence& detail,
              const std::vector<std::vector<ParticipantId>>& groups = {});
    void schedule_fault(const Fault& fault, FaultSource source);  ///< its `at` counts from now
    void report_fault(FaultEvent what);
    /// Returns the groups of honest participants that are cut off from each other, if there are any
    /// and no fault to come can change that.
    [[nodiscard]] std::optional<Separation> separation();
    /// Returns the results after the run, or what the last checks find wrong.
    [[nodiscard]] Result<Summary, CheckFailure> summarise();
    [[nodiscard]] Summary::Blocks block_counts(BlockIndex tip) const;
    [[nodiscard]] bool is_held(TransactionIndex payment) const;
    [[nodiscard]] Result<Summary::Ledger, CheckFailure> count_ledger(BlockIndex tip);
    [[nodiscard]] CheckResult last_checks(BlockIndex tip);
    /// Tells the engine and the census of a new hash rate.
    void apply_rate(ParticipantId who, HashRate rate);
    /// Lets archive and checkers forget old blocks.
    void prune();
    /// Lets a participant with this tip switch its miner by the difficulty, if it is a switcher.
    void show_target(ParticipantId who, BlockIndex tip);

    // EngineListener
    [[nodiscard]] std::unique_ptr<Actor> make_actor(Seat seat) override;
    void started(ParticipantId who, std::span<const BlockIndex> stored) override;
    void stopped(ParticipantId who) override;
    void connection_changed(ParticipantId one, ParticipantId other, bool is_open) override;
    void sent(ParticipantId from, ParticipantId to, const Message& message, Time leaves,
              Time arrives) override;
    void arriving(ParticipantId from, ParticipantId to, const Message& message,
                  std::size_t bytes) override;
    void handled(ParticipantId who) override;
    void delivered(ParticipantId from, ParticipantId to, const Message& message) override;
    void mining_started(ParticipantId who, const BlockHeader* header, Time from) override;
    void mining_stopped(ParticipantId who) override;
    void noticed(ParticipantId who, const Notice& notice, Time at) override;
    void voted(ParticipantId who, const CastVote& vote) override;
    void order_ended(std::uint64_t number) override { actions.order_ended(number); }
    void happened(const WorldEvent& event) override;

    // WorkloadHost
    void round_started(std::uint32_t round) override;
    void round_ended(std::uint32_t round) override;
    void workload_ended() override;
    std::uint64_t pay(ParticipantId payer, ParticipantId payee, PaymentPlanner::Sum sum,
                      Duration after) override;
    [[nodiscard]] UserActions& user() override { return actions; }
    void report(const OrderResult& result) override;
    void miner_changed(ParticipantId who) override;
    [[nodiscard]] LoadCensus& load() override { return census.load; }
    [[nodiscard]] std::optional<Duration> run_own_workload() override;
    [[nodiscard]] bool wants_more() const override;
    [[nodiscard]] bool faults_to_come() const override;

    // AttackControl
    [[nodiscard]] const World& world() const override { return self; }
    [[nodiscard]] Archive& archive() override { return facts; }
    [[nodiscard]] Random& random() override { return attack_random; }
    [[nodiscard]] SigningKey key_of(ParticipantId who) const override;
    [[nodiscard]] SigningKey side_key(std::uint32_t number) const override;
    void submit(ParticipantId at, TransactionIndex payment, Duration after) override;
    std::uint64_t order(ParticipantId payer, const PublicKeyHash& to, Amount amount, Amount fee,
                        Duration after) override;
    void poke(ParticipantId seat, std::uint64_t tag, Duration after) override;
    void wake(std::uint64_t tag, Duration after) override;
    void claim(ParticipantId who, const NetworkAddress& address) override;
    void introduce(ParticipantId who, std::vector<NetworkAddress> addresses) override;
    void set_hash_share(ParticipantId who, PartsPerMillion share) override;
    void inflict(const Fault& fault) override;
    void let_cross_partitions(ParticipantId who) override { engine.let_cross_partitions(who); }

    struct Reaction;

    World& self;
    std::unique_ptr<Attack> attack;
    Wishes wishes;
    Scenario scenario;
    Graph graph;
    Census census;
    Keys keys;
    std::vector<PublicKeyHash> owners;  ///< by participant
    boost::unordered_flat_map<PublicKeyHash, ParticipantId, DigestHasher> participants;
    DeferringVerifier verifier;
    Archive facts;
    Random attack_random;
    Measurement measurement;
    std::optional<Checkers> checkers;
    std::map<ParticipantId, OwnForkChoice> fork_choices;
    Engine engine;
    MinerRates rates;
    EventPrefetch prefetch{engine, checkers};
    Pruning pruning;
    Faults faults;
    Chaos chaos;
    std::unique_ptr<Workload> workload;
    UserActions actions;
    std::vector<Observer*> observers;
    std::vector<Observer*> message_observers;      ///< those that want messages
    std::function<bool()> gives_up;                ///< may be empty
    std::vector<FaultSource> fault_sources;        ///< by the number of a scheduled fault
    FaultSource fault_source = FaultSource::user;  ///< of the fault that strikes now
    bool is_in_own_workload = false;
    Hold hold = Hold::none;
    std::uint64_t pauses = 0;      ///< the number of the last one that was scheduled
    std::uint64_t last_pause = 0;  ///< and of the last one that was due
    std::uint64_t steps = 0;
    std::uint64_t orders = 0;
    std::uint64_t unseen_blocks = 0;  ///< found since the tip of an honest participant last moved
    std::uint64_t links_lost_seen = 0;
    std::optional<RunFailure> failure;
    bool has_begun = false;
    bool has_finished = false;
};

}  // namespace bezant::sim
