// SPDX-License-Identifier: Apache-2.0
// The finality that a run reports is what a naive watcher of every participant's chain sees.
#include <gtest/gtest.h>

#include <map>
#include <set>

#include "sim/world.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::sim::test {
namespace {

/// Reads the whole chain of a participant whenever its tip moves.
class FinalityWatcher final : public Observer {
public:
    std::map<BlockIndex, Duration> final_blocks;  ///< when each was first final
    std::set<TransactionIndex> undone;

    void noticed(const ObservedWorld& world, ParticipantId who, const Notice& notice) override {
        const auto* moved = std::get_if<TipMoved>(&notice);
        if (moved == nullptr) return;
        const Archive& archive = world.archive();
        std::set<TransactionIndex> in_chain;
        std::set<TransactionIndex> now_final;
        std::uint32_t confirmations = 1;
        for (BlockIndex block = moved->change.to; block != genesis_index;
             block = archive.blocks()[block].parent, ++confirmations) {
            const auto payments = archive.body(block).subspan(1);
            in_chain.insert(payments.begin(), payments.end());
            if (confirmations < world.scenario().finality.confirmations) continue;
            final_blocks.try_emplace(block, world.elapsed());
            now_final.insert(payments.begin(), payments.end());
        }
        for (const TransactionIndex payment : std::exchange(final_at_[who], now_final))
            if (!in_chain.contains(payment)) undone.insert(payment);
    }

private:
    std::map<ParticipantId, std::set<TransactionIndex>> final_at_;
};

TEST(Finality, IsWhatANaiveWatcherSeesUnderPartitions) {
    Random random{1};
    std::uint64_t undone = 0;
    for (std::uint64_t seed = 0; seed < bezant::test::seeds_to_try(40); ++seed) {
        Scenario scenario = sampled(seed, 6);
        scenario.finality.confirmations = 1 + static_cast<std::uint32_t>(random.below(4));
        scenario.workload.kind = WorkloadKind::stream;
        scenario.workload.duration = seconds(400);
        scenario.workload.payments_per_1000_seconds = 100;
        scenario.chaos = {.until = seconds(380), .mean_gap = seconds(60), .crashes = false};
        World world{scenario, random_graph(random, scenario.participants)};
        FinalityWatcher watcher;
        world.add_observer(watcher);
        world.keep_history();
        const Summary::Finality finality = world.run().value().finality;

        std::uint64_t final_payments = 0;
        std::set<TransactionIndex> lost = watcher.undone;
        for (BlockIndex block = world.common_tip(); block != genesis_index;
             block = world.archive().blocks()[block].parent) {
            const auto payments = world.archive().body(block).subspan(1);
            for (const TransactionIndex payment : payments) lost.erase(payment);
            const std::optional<Time> reported = world.history(block)->final_at;
            ASSERT_EQ(reported.has_value(), watcher.final_blocks.contains(block)) << seed;
            if (!reported) continue;
            final_payments += payments.size();
            // The notice of a tip comes after the checks and the disk.
            const Duration later =
                *reported - (world.now() - world.elapsed()) - watcher.final_blocks[block];
            EXPECT_TRUE(Duration{} <= later && later < milliseconds(20)) << seed;
        }
        EXPECT_EQ(finality.times.samples, final_payments) << seed;
        EXPECT_EQ(finality.undone, watcher.undone.size()) << seed;
        EXPECT_EQ(finality.lost, lost.size()) << seed;
        undone += finality.undone;
    }
    EXPECT_GT(undone, 0U);
}

}  // namespace
}  // namespace bezant::sim::test
