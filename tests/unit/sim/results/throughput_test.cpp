// SPDX-License-Identifier: Apache-2.0
// Throughput, warm-up, and the size and propagation of payments.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/ledger/codec.hpp"
#include "tests/unit/sim/whole_kinds/trials.hpp"

namespace bezant::sim::test {
namespace {

/// Three miners whose blocks have room for four payments, and come every second on average.
Settings paying_miners() {
    return {"participants=3",
            "topology.generator=line",
            "network.proof_of_work=sampled",
            "network.block_interval_seconds=1",
            "network.block_bytes_max=1200",
            "workload.kind=stream",
            "workload.duration=40s",
            "workload.payment_bytes=222",
            "workload.payments_per_1000_seconds=1000"};
}

/// Three signers on slow links.
Settings paying_signers() {
    return paying_miners() + Settings{"network.signers=3", "link.bandwidth_bps=40000"};
}

Summary summary_with(const Settings& settings) {
    const LoadedScenario loaded = load_built_in("classroom", settings).value();
    return World{loaded.scenario, loaded.topology.graph}.run().value();
}

std::string refusal_with(const Settings& settings) {
    const auto loaded = load_built_in("classroom", paying_miners() + settings);
    return loaded ? "" : loaded.error().message();
}

TEST(Throughput, FollowsALightLoadAndStaysLevelUnderOverload) {
    for (const Settings& network : {paying_miners(), paying_signers()}) {
        const auto under = [&](int rate) {
            return summary_with(
                       network +
                       Settings{"workload.warm_up=5s",
                                fmt::format("workload.payments_per_1000_seconds={}", rate)})
                .throughput;
        };
        const Summary::Throughput light = under(1'000);
        EXPECT_EQ(light.window, seconds(35));
        EXPECT_NEAR(light.offered_per_second().value(), 1, 0.4);
        EXPECT_NEAR(*light.confirmed_per_second(), *light.offered_per_second(), 0.15);
        const Summary::Throughput heavy = under(10'000);
        const Summary::Throughput heavier = under(20'000);
        EXPECT_NEAR(*heavier.offered_per_second(), 20, 3);
        EXPECT_LT(heavy.confirmed, heavy.offered * 2 / 3);
        EXPECT_GT(heavy.confirmed, light.confirmed * 2);
        EXPECT_LT(heavier.confirmed, heavy.confirmed * 6 / 5);
    }
}

TEST(Throughput, EndsItsWindowWithTheLastPayment) {
    const Settings few = paying_signers() + Settings{"workload.payments_max=10"};
    const Summary::Throughput first = summary_with(few).throughput;
    const Summary::Throughput longer =
        summary_with(few + Settings{"workload.duration=10min"}).throughput;
    EXPECT_EQ(longer.window, first.window);
    EXPECT_EQ(longer.confirmed, first.confirmed);
    EXPECT_EQ(first.offered, 10U);

    const Summary late = summary_with(few + Settings{"workload.warm_up=39s"});
    EXPECT_EQ(late.throughput.confirmed_per_second(), std::nullopt);
    EXPECT_THAT(late.deviations,
                testing::Contains(
                    testing::Field(&Deviation::warning, testing::HasSubstr("within the warm-up"))));
    EXPECT_THAT(refusal_with({"workload.warm_up=40s"}), testing::HasSubstr("no time to measure"));
}

TEST(Throughput, CountsAllPaymentsOfRounds) {
    const Summary summary = summary_with({"network.proof_of_work=sampled", "workload.rounds=2"});
    EXPECT_EQ(summary.throughput.offered, summary.transactions.created);
    EXPECT_EQ(summary.throughput.confirmed, summary.transactions.confirmed);
}

TEST(WarmUp, ChangesNoRunAndCountsWhatItLeavesOut) {
    const Settings faulty =
        paying_miners() +
        Settings{R"(fault=[{kind="crash", at="25s", duration="8s", participants=[2]}])"};
    const Summary whole = summary_with(faulty);
    const Summary part = summary_with(faulty + Settings{"workload.warm_up=20s"});
    const std::uint64_t early = whole.throughput.offered - part.throughput.offered;
    EXPECT_EQ(part.digest, whole.digest);
    EXPECT_GT(early, 0U);
    for (const Summary::Confirmation& times : {part.confirmation, part.finality.times}) {
        EXPECT_EQ(times.warm_up, early);
        EXPECT_EQ(times.samples + times.censored + times.refused + times.warm_up,
                  part.transactions.created);
    }
    const Summary::Propagation& arrivals = part.payment_propagation;
    EXPECT_EQ(arrivals.warm_up, 2 * early);
    EXPECT_EQ(arrivals.samples + arrivals.offline + arrivals.unobserved,
              2 * part.throughput.offered);
    EXPECT_GT(arrivals.offline, 0U);
    EXPECT_LT(arrivals.p99, seconds(2));
}

// A hop takes an announcement, a request and the payment.
TEST(PaymentPropagation, TakesThreeLatenciesAHop) {
    const Summary summary = summary_with(
        paying_miners() + Settings{"link.latency=50ms", "network.block_interval_seconds=60",
                                   "participant.announce_interval=0"});
    const Summary::Propagation& arrivals = summary.payment_propagation;
    EXPECT_EQ(arrivals.samples, 2 * summary.transactions.created);
    EXPECT_NEAR(static_cast<double>(arrivals.p50.microseconds), 150e3, 5e3);
    EXPECT_NEAR(static_cast<double>(arrivals.p90.microseconds), 300e3, 5e3);
}

TEST(PaymentPropagation, CountsPaymentsThatComeInABlock) {
    const Summary summary =
        summary_with(paying_miners() + Settings{"participant.announce_interval=1h"});
    EXPECT_GE(summary.payment_propagation.samples, 2 * summary.transactions.confirmed);
    EXPECT_GT(summary.transactions.confirmed, 0U);
}

std::vector<std::size_t> payment_sizes_in(const World& world) {
    std::vector<std::size_t> sizes;
    world.archive().transactions().for_each_known(
        [&](TransactionIndex, const TransactionFact& fact) {
            if (!fact.transaction.is_coinbase()) sizes.push_back(encoded_size(fact.transaction));
        });
    return sizes;
}

TEST(PaymentBytes, IsTheSizeOfEveryPayment) {
    const Settings currency{"network.signers=3", "network.currency=true"};
    const Settings large{"network.block_bytes_max=100000"};
    for (const auto& [bytes, more] : std::vector<std::pair<std::size_t, Settings>>{
             {222, {}}, {262, currency}, {902, {}}, {902, currency}, {10'222, large}}) {
        const Settings size{fmt::format("workload.payment_bytes={}", bytes),
                            "workload.duration=20s"};
        const LoadedScenario loaded =
            load_built_in("classroom", paying_miners() + more + size).value();
        World world{loaded.scenario, loaded.topology.graph};
        const Summary summary = world.run().value();
        EXPECT_GT(summary.transactions.confirmed, 5U) << bytes;
        EXPECT_TRUE(summary.deviations.empty()) << bytes;
        EXPECT_THAT(payment_sizes_in(world), testing::Each(bytes));
    }
}

TEST(PaymentBytes, CountsForAPaymentThatAnAttackOrders) {
    const Settings settings{"workload.payments_per_1000_seconds=0", "workload.amount_min=50",
                            "workload.amount_max=50", "workload.payment_bytes=462"};
    const LoadedScenario loaded = load_built_in("censor", settings).value();
    World world{loaded.scenario, loaded.topology.graph};
    ASSERT_TRUE(world.run());
    EXPECT_THAT(payment_sizes_in(world), testing::ElementsAre(462U));
}

TEST(PaymentBytes, RefusesOtherSizesWithTheRange) {
    for (const std::string_view bytes : {"1", "182", "250", "942"}) {
        EXPECT_THAT(refusal_with({fmt::format("workload.payment_bytes={}", bytes)}),
                    testing::HasSubstr("from 222 to 902 bytes in steps of 40"));
    }
}

}  // namespace
}  // namespace bezant::sim::test
