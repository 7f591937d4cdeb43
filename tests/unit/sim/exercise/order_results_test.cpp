// SPDX-License-Identifier: Apache-2.0
// Every order has exactly one result, and that result agrees with the ledger.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/workload/order.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/exercise/own_files.hpp"

namespace bezant::sim::test {
namespace {

constexpr std::uint32_t people = 5;

class Results final : public Observer {
public:
    void order_result(const ObservedWorld&, const OrderResult& result) override {
        all.push_back(result);
    }
    void fault(const ObservedWorld&, const FaultEvent&) override { ++faults; }
    void noticed(const ObservedWorld&, ParticipantId, const Notice& notice) override {
        if (const auto* paid = std::get_if<OrderPaid>(&notice)) payments.insert(paid->payment);
    }

    std::vector<OrderResult> all;
    std::set<TransactionIndex> payments;  ///< that wallets have made
    std::size_t faults = 0;
};

/// Draws orders of all kinds, many of them at the same moment. In the end all is repaired.
Scenario drawn_orders(Random& random) {
    Scenario scenario = load_own(
                            "participants = 5\ntopology.generator = 'complete'\ndifficulty = 2\n"
                            "workload.payments_per_round = 0")
                            ->scenario;
    scenario.seed = random.below(1'000);
    const auto anybody = [&] { return static_cast<std::uint32_t>(random.below(people)); };
    const auto other = [&](std::uint32_t who) {
        return static_cast<std::uint32_t>((who + 1 + random.below(people - 1)) % people);
    };
    const auto moment = [&] {
        return seconds(random.between(0, 8) * 5) + microseconds(random.between(0, 1));
    };
    if (random.below(2) == 0) scenario.mining.miners = 3;
    if (random.below(2) == 0) scenario.network.proof_of_work = ProofOfWork::sampled;
    scenario.workload.rounds = static_cast<std::uint32_t>(random.below(4));
    for (std::uint32_t left = scenario.workload.rounds; left > 0; --left) {
        Round& round =
            scenario.rounds.emplace_back(Round{.payments = std::vector<ListedPayment>{}});
        if (random.below(3) > 0) round.miner = anybody();
        for (auto payments = random.below(4); payments > 0; --payments) {
            const std::uint32_t payer = anybody();
            const std::uint32_t payee = other(payer);
            round.payments->push_back({payer, payee, bezants(1 + random.below(12))});
        }
    }
    for (auto left = random.below(8); left > 0; --left) {
        const std::uint32_t who = anybody();
        scenario.actions.push_back(
            {.kind = random.below(2) == 0 ? ActionKind::pay : ActionKind::mine,
             .at = moment(),
             .participant = who,
             .payee = other(who),
             .amount = bezants(1 + random.below(12))});
    }
    using enum FaultKind;
    const std::vector kinds{partition, heal, crash, restart, disconnect, reconnect, leave};
    for (auto left = random.below(7); left > 0; --left) {
        // Participant 0 stays, so that somebody keeps the chain.
        Fault fault{.kind = random.pick(kinds),
                    .at = moment(),
                    .participants = {other(0)},
                    .neighbour = {}};
        if (fault.kind == disconnect || fault.kind == reconnect) fault.neighbour = 0;
        scenario.faults.push_back(fault);
    }
    scenario.faults.push_back(
        {.kind = heal, .at = seconds(50), .participants = {}, .neighbour = {}});
    for (std::uint32_t who = 1; who < people; ++who) {
        scenario.faults.push_back(
            {.kind = restart, .at = seconds(50), .participants = {who}, .neighbour = {}});
        scenario.faults.push_back(
            {.kind = reconnect, .at = seconds(50), .participants = {who}, .neighbour = 0});
    }
    return scenario;
}

using Places = std::multiset<std::pair<OrderSource, std::size_t>>;

Places places_of_orders(const Scenario& scenario) {
    Places places;
    for (std::size_t i = 0; i < scenario.actions.size(); ++i)
        places.emplace(OrderSource::action, i);
    for (std::size_t i = 0; i < scenario.faults.size(); ++i) places.emplace(OrderSource::fault, i);
    for (std::size_t i = 0; i < scenario.rounds.size(); ++i)
        for (auto left = scenario.rounds[i].payments->size() + (scenario.rounds[i].miner ? 1 : 0);
             left > 0; --left)
            places.emplace(OrderSource::round, i);
    return places;
}

/// Counts the balances by hand: from the orders whose payments are confirmed, and the blocks'
/// miners.
std::vector<Amount> counted_balances(const World& world, const Results& results) {
    const Archive& archive = world.archive();
    std::vector<Amount> balances(people, bezants(10));
    for (const OrderResult& each : results.all) {
        if (each.payment == no_transaction ||
            !is_confirmed(archive, each.payment, world.common_tip()))
            continue;
        const auto& action = std::get<Action>(each.order.what);
        balances[action.participant].value -= action.amount.value + action.fee.value;
        balances[action.payee].value += action.amount.value;
    }
    for (BlockIndex at = world.common_tip(); at != genesis_index; at = archive.blocks()[at].parent)
        balances[world.history(at)->miner.value()].value +=
            bezants(10).value + archive.sums(at).fees.value;
    return balances;
}

TEST(OrderResults, AreOneForEachRandomOrderAndAgreeWithTheLedger) {
    std::set<std::optional<OrderRefusal>> seen;
    for (std::uint64_t seed = 0;
         seed < std::max<std::uint64_t>(60, bezant::test::seeds_to_try(300)); ++seed) {
        Random random{seed};
        const Scenario scenario = drawn_orders(random);
        SCOPED_TRACE(fmt::format("seed {}\n{}", seed, scenario_to_toml(scenario)));
        Results results;
        World world{scenario,
                    load_own("participants = 5\ntopology.generator = 'complete'")->topology.graph};
        world.keep_history();
        world.add_observer(results);
        const auto summary = world.run();
        ASSERT_TRUE(summary) << summary.error().detail;

        Places places;
        std::set<TransactionIndex> payments;
        std::size_t faults = 0;
        std::size_t refused = 0;
        for (const OrderResult& each : results.all) {
            places.emplace(each.order.source, each.order.table);
            seen.insert(each.refusal);
            const auto* action = std::get_if<Action>(&each.order.what);
            if (each.refusal) {
                ++refused;
                EXPECT_TRUE(each.payment == no_transaction && each.block == no_block);
            } else if (action == nullptr) {
                ++faults;
            } else if (action->kind == ActionKind::mine) {
                EXPECT_EQ(world.history(each.block)->miner, action->participant);
            } else {
                payments.insert(each.payment);
            }
            if (each.funds) {
                EXPECT_LT(each.funds->spendable.value, action->amount.value + action->fee.value);
            }
        }
        EXPECT_EQ(places, places_of_orders(scenario));
        EXPECT_EQ(payments, results.payments);
        EXPECT_EQ(faults, results.faults);
        EXPECT_EQ(summary->refused_orders.size(), refused);
        EXPECT_EQ(summary->ledger.by_participant, counted_balances(world, results));
    }
    using enum OrderRefusal;
    for (const OrderRefusal refusal :
         {insufficient_funds, offline, no_hash_rate, already_mining, nothing_to_change})
        EXPECT_TRUE(seen.contains(refusal)) << to_text(refusal);
}

/// Without faults, round n has block n, with its listed payments and its named miner.
TEST(OrderResults, GiveEachListedRoundItsOneBlockOnAnyNetwork) {
    for (std::uint64_t seed = 0; seed < bezant::test::seeds_to_try(30); ++seed) {
        Random random{seed};
        const std::vector<std::string> latencies{"1ms", "80ms", "2s"};
        const std::string latency = random.pick(latencies);
        const LoadedScenario loaded = load_own(
                                          "participants = 30\ntopology.generator = 'line'\n"
                                          "round = [{payments = [[0, 1, 10]], miner = 29}, "
                                          "{payments = [[1, 2, 20]], miner = 28}]",
                                          {fmt::format("seed={}", seed), "link.latency=" + latency,
                                           fmt::format("difficulty={}", 1 + seed % 3)})
                                          .value();
        World world{loaded.scenario, loaded.topology.graph};
        const Summary summary = world.run().value();
        EXPECT_EQ(summary.blocks.mined, 2U) << seed;
        EXPECT_EQ(summary.ledger.by_participant[2], bezants(30)) << seed;
        EXPECT_EQ(summary.ledger.by_participant[28], bezants(20)) << seed;
    }
}

TEST(OrderResults, SayThatAnAttackerTakesNoOrders) {
    const LoadedScenario loaded =
        load_built_in("forge", {"round=[{payments=[['Judy', 'Bob', 1]], miner='Judy'}]"}).value();
    const Summary summary = World{loaded.scenario, loaded.topology.graph}.run().value();
    const auto is_of_attacker = testing::Field(&OrderResult::refusal, OrderRefusal::attacker);
    EXPECT_THAT(summary.refused_orders, testing::ElementsAre(is_of_attacker, is_of_attacker));
}

}  // namespace
}  // namespace bezant::sim::test
