// SPDX-License-Identifier: Apache-2.0
#include "study/report/story/cheats.hpp"

#include <gmock/gmock.h>

#include <map>
#include <set>

#include "tests/seeds.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::report {
namespace {

using sim::ParticipantId;

/// Notes what participants report in the second world after its rounds.
class Witness final : public sim::Observer {
public:
    void round_ended(const sim::ObservedWorld& world, std::uint32_t round) override {
        if (round == world.scenario().workload.rounds)
            last_of_rounds = world.archive().blocks()[world.common_tip()].hash;
    }

    void noticed(const sim::ObservedWorld& world, ParticipantId who,
                 const Notice& notice) override {
        if (!last_of_rounds) return;
        const Archive& archive = world.archive();
        if (const auto* refused = std::get_if<BlockRefused>(&notice)) {
            EXPECT_EQ(refused->rejection.reason, Reason::insufficient_work);
            refusing[archive.blocks()[refused->block].hash].insert(who);
        } else if (const auto* accepted = std::get_if<PaymentAccepted>(&notice)) {
            holding[payee_of(world, accepted->payment)].insert(who);
            coins.insert(archive.transactions()[accepted->payment].spends.front());
        } else if (const auto* moved = std::get_if<TipMoved>(&notice)) {
            EXPECT_THAT(moved->change.disconnected, testing::IsEmpty());
            EXPECT_EQ(archive.blocks()[moved->change.to].header.previous, last_of_rounds);
            for (const TransactionIndex payment : archive.body(moved->change.to).subspan(1))
                confirming[payee_of(world, payment)].insert(who);
        } else if (std::holds_alternative<BlockMined>(notice)) {
            miners.push_back(who);
        }
    }

    void delivered(const sim::ObservedWorld& world, ParticipantId from, ParticipantId to,
                   const Message& message) override {
        const auto* headers = std::get_if<Headers>(&message);
        if (headers != nullptr && !headers->headers.empty())
            offers[world.archive().blocks()[headers->headers.back()].hash].emplace(from, to);
    }

    std::optional<BlockHash> last_of_rounds;
    std::map<BlockHash, std::set<ParticipantId>> refusing;
    std::map<BlockHash, std::set<std::pair<ParticipantId, ParticipantId>>> offers;
    std::map<ParticipantId, std::set<ParticipantId>> holding;     ///< by payee
    std::map<ParticipantId, std::set<ParticipantId>> confirming;  ///< by payee
    std::set<CoinIndex> coins;
    std::vector<ParticipantId> miners;

private:
    static ParticipantId payee_of(const sim::ObservedWorld& world, TransactionIndex payment) {
        const Transaction& transaction = world.archive().transactions()[payment].transaction;
        return world.owner_of(transaction.outputs.front().owner).value();
    }
};

void expect_noticed(const AlteredPast& past, Witness& seen, const sim::Graph& graph) {
    const auto neighbours = graph.neighbours(past.cheat);
    EXPECT_THAT(past.refused_by, testing::UnorderedElementsAreArray(neighbours));
    EXPECT_THAT(past.refused_by, testing::ElementsAreArray(seen.refusing[past.altered_hash]));
    EXPECT_EQ(past.rule, "insufficient_work");
    EXPECT_FALSE(seen.refusing.contains(past.mined_hash));
    for (const ParticipantId neighbour : neighbours)
        EXPECT_TRUE(seen.offers[past.mined_hash].contains({past.cheat, neighbour}));
    EXPECT_EQ(past.unmoved, graph.node_count() - 1);
}

void expect_one_counts(const SpentTwice& twice, Witness& seen, std::size_t everybody) {
    EXPECT_EQ(seen.coins.size(), 1U);
    EXPECT_THAT(seen.miners, testing::ElementsAre(twice.miner));
    std::multiset<std::size_t> confirming;
    for (const SpentTwice::Payment& payment : twice.payments) {
        EXPECT_EQ(payment.holders, seen.holding[payment.payee].size());
        EXPECT_EQ(payment.confirming, seen.confirming[payment.payee].size());
        confirming.insert(payment.confirming);
    }
    EXPECT_THAT(confirming, testing::ElementsAre(0, everybody));
}

TEST(Cheats, HappenOnTheLedgerOfTheRoundsAndTheirFiguresAreThoseOfTheEvents) {
    for (std::uint64_t seed = 1; seed <= bezant::test::seeds_to_try(200); ++seed) {
        SCOPED_TRACE(seed);
        sim::World world{sim::test::classroom(seed), sim::test::ten_participants()};
        ASSERT_TRUE(world.run());
        Witness seen;
        const Cheats cheats = try_cheats(world, &seen);
        EXPECT_EQ(seen.last_of_rounds, world.archive().blocks()[world.common_tip()].hash);
        ASSERT_TRUE(cheats.altered_past && cheats.spent_twice);
        expect_noticed(*cheats.altered_past, seen, world.graph());
        expect_one_counts(*cheats.spent_twice, seen, world.size());
    }
}

TEST(Cheats, ALedgerWithoutPaymentsHasNoPastToAlter) {
    sim::Scenario scenario = sim::test::classroom(1);
    scenario.workload.payments_per_round = 0;
    sim::World world{scenario, sim::test::ten_participants()};
    ASSERT_TRUE(world.run());
    const Cheats cheats = try_cheats(world);
    EXPECT_FALSE(cheats.altered_past);
    EXPECT_TRUE(cheats.spent_twice);
}

}  // namespace
}  // namespace bezant::report
