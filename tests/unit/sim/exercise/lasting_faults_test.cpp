// SPDX-License-Identifier: Apache-2.0
// Faults with a duration last as long as was chosen, and orders that are called possible are
// carried out.
#include <gtest/gtest.h>

#include <algorithm>

#include "sim/workload/order.hpp"
#include "sim/workload/possible_orders.hpp"
#include "sim/world.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/exercise/own_files.hpp"

namespace bezant::sim::test {
namespace {

constexpr std::uint32_t members = 4;
constexpr std::int64_t last_second = 20;

const LoadedScenario& four_linked() {
    static const LoadedScenario loaded =
        load_own(
            "participants = 4\ntopology.generator = 'complete'\nworkload.rounds = 4\n"
            "network.proof_of_work = 'sampled'\nnetwork.hashes_per_block = 2000\n"
            "mining.miners = 3")
            .value();
    return loaded;
}

/// Draws faults that have a duration, and repairs. No two begin or end at the same moment.
Scenario drawn_faults(Random& random) {
    using enum FaultKind;
    Scenario scenario = four_linked().scenario;
    scenario.seed = random.below(1'000);
    const std::vector kinds{partition,  crash, disconnect, partition, leave,
                            disconnect, heal,  restart,    reconnect, reconnect_all};
    for (std::int64_t left = random.between(1, 8); left > 0; --left) {
        // Participant 0 stays, so that somebody keeps the chain.
        Fault fault{.kind = random.pick(kinds),
                    .at = seconds(random.between(1, last_second / 2)) + milliseconds(left),
                    .participants = {static_cast<std::uint32_t>(random.between(1, 2))},
                    .neighbour = {}};
        if (fault.kind == disconnect || fault.kind == reconnect) {
            fault.neighbour = 0;
        } else if (random.below(3) == 0) {
            fault.participants.push_back(3);
        }
        if (fault.stops() || fault.kind == partition || fault.kind == disconnect)
            fault.duration = seconds(random.between(1, last_second / 2));
        scenario.faults.push_back(fault);
    }
    return scenario;
}

bool strikes(const Fault& fault, ParticipantId who) {
    return std::ranges::count(fault.participants, who) > 0;
}

/// Whether, by the definition, a fault has begun, is not over, and has had no repair since.
bool is_damaged(const Scenario& scenario, Duration now, const auto& is_fault,
                const auto& is_repair) {
    return std::ranges::any_of(scenario.faults, [&](const Fault& fault) {
        return is_fault(fault) && fault.at <= now && now < fault.end() &&
               std::ranges::none_of(
                   scenario.faults,
                   [&](const Fault& later) {
                       return is_repair(later) && later.at > fault.at && later.at <= now;
                   });
    });
}

bool is_off(const Scenario& scenario, Duration now, ParticipantId who) {
    return is_damaged(
        scenario, now, [&](const Fault& each) { return each.stops() && strikes(each, who); },
        [&](const Fault& each) { return each.kind == FaultKind::restart && strikes(each, who); });
}

/// Whether a cut or a partition lies between a participant and participant 0.
bool is_apart(const Scenario& scenario, Duration now, ParticipantId who) {
    using enum FaultKind;
    const auto is_of = [who](FaultKind kind) {
        return [who, kind](const Fault& each) { return each.kind == kind && strikes(each, who); };
    };
    return is_damaged(
               scenario, now, is_of(partition),
               [](const Fault& each) { return each.kind == heal || each.kind == reconnect_all; }) ||
           is_damaged(scenario, now, is_of(disconnect), [&](const Fault& each) {
               return is_of(reconnect)(each) || each.kind == reconnect_all;
           });
}

TEST(LastingFaults, LastAsLongAsWasChosenHoweverTheyOverlap) {
    for (std::uint64_t seed = 0; seed < bezant::test::seeds_to_try(300); ++seed) {
        Random random{seed};
        const Scenario scenario = drawn_faults(random);
        SCOPED_TRACE(fmt::format("seed {}\n{}", seed, scenario_to_toml(scenario)));
        World world{scenario, four_linked().topology.graph};
        world.hold(World::Hold::run);
        for (Duration now = milliseconds(500); now < seconds(last_second + 1);
             now = now + seconds(1)) {
            ASSERT_TRUE(world.run_for(now - world.elapsed()));
            const std::vector<LinkChoice> links = world.possible_orders(0).links;
            for (ParticipantId who = 1; who < members; ++who) {
                const bool is_down = is_off(scenario, now, who);
                ASSERT_EQ(world.participant(who) == nullptr, is_down)
                    << who << " at " << now.microseconds;
                ASSERT_EQ(!links.at(who - 1).obstacle.empty(),
                          is_down || is_apart(scenario, now, who))
                    << who << " at " << now.microseconds;
            }
        }
        world.hold(World::Hold::none);
        const auto summary = world.run();
        ASSERT_TRUE(summary) << summary.error().detail;
    }
}

TEST(LastingFaults, LeaveWhatOtherFaultsHaveBroken) {
    const auto loaded = load_own(
        "participants = 4\ntopology.generator = 'complete'\n"
        "fault = [{kind = 'crash', at = 1, participants = [1]},"
        " {kind = 'crash', at = 2, duration = 1, participants = [1, 2]},"
        " {kind = 'disconnect', at = 1, duration = 5, participants = [0], neighbour = 2},"
        " {kind = 'disconnect', at = 2, participants = [2], neighbour = 0},"
        " {kind = 'partition', at = 1, duration = 60, participants = [3]}]\n"
        "chaos = {until = 50, mean_gap = 1, crashes = false, link_cuts = false}");
    World world{loaded->scenario, loaded->topology.graph};
    world.hold(World::Hold::run);
    ASSERT_TRUE(world.run_for(seconds(40)));
    EXPECT_EQ(world.participant(1), nullptr);
    EXPECT_NE(world.participant(2), nullptr);
    EXPECT_TRUE(world.has_cuts() && !world.possible_orders(0).links.at(1).obstacle.empty());
    for (int second = 0; second < 9; ++second) {
        EXPECT_TRUE(world.is_partitioned(edge_of(0, 3)));
        ASSERT_TRUE(world.run_for(seconds(1)));
    }
}

class ActionResults final : public Observer {
public:
    void order_result(const ObservedWorld&, const OrderResult& result) override {
        if (result.order.source == OrderSource::action) refusals.push_back(result.refusal);
    }
    std::vector<std::optional<OrderRefusal>> refusals;
};

bool is_carried_out(Scenario scenario, const Action& action) {
    scenario.actions = {action};
    ActionResults result;
    World world{scenario, four_linked().topology.graph};
    world.add_observer(result);
    world.hold(World::Hold::run);
    // This ends before the next fault, which could stop a search that has begun.
    EXPECT_TRUE(world.run_for(action.at + milliseconds(100)));
    // An order to mine has no result as long as the search lasts.
    return result.refusals.empty() ? action.kind == ActionKind::mine : !result.refusals.front();
}

TEST(PossibleOrders, AreExactlyThoseThatAreCarriedOut) {
    for (std::uint64_t seed = 0; seed < bezant::test::seeds_to_try(200); ++seed) {
        Random random{seed};
        const Scenario scenario = drawn_faults(random);
        const Duration at = seconds(random.between(1, last_second)) + milliseconds(500);
        const auto who = static_cast<ParticipantId>(random.below(members));
        SCOPED_TRACE(fmt::format("seed {}", seed));
        World world{scenario, four_linked().topology.graph};
        world.hold(World::Hold::run);
        ASSERT_TRUE(world.run_for(at));
        const PossibleOrders possible = world.possible_orders(who);

        Action action{
            .kind = ActionKind::mine, .at = at, .participant = who, .payee = (who + 1) % members};
        EXPECT_EQ(is_carried_out(scenario, action), possible.can_mine);
        action.kind = ActionKind::pay;
        action.amount = possible.payable;
        EXPECT_EQ(is_carried_out(scenario, action), possible.payable > Amount{});
        ++action.amount.value;
        EXPECT_FALSE(is_carried_out(scenario, action));
    }
}

}  // namespace
}  // namespace bezant::sim::test
