// SPDX-License-Identifier: Apache-2.0
#include "sim/engine/event_prefetch.hpp"

#include <gtest/gtest.h>

#include "tests/unit/sim/scenarios.hpp"

namespace bezant::sim {
namespace {

// Prefetching follows pointers into participants and connections that may be gone before their
// event is due. The address sanitizer watches this run.
TEST(EventPrefetch, SurvivesCrashesAndCutLinks) {
    Scenario scenario = test::sampled(1, 200);
    ASSERT_GT(EventPrefetch::events_ahead(scenario.participants), 0U);
    scenario.workload.kind = WorkloadKind::stream;
    scenario.workload.duration = scenario.chaos.until = seconds(20);
    scenario.workload.payments_per_1000_seconds = 2'000;
    scenario.chaos.mean_gap = milliseconds(300);
    Random random{1};
    World world{scenario, test::random_graph(random, scenario.participants)};
    const auto summary = world.run();
    ASSERT_TRUE(summary) << test::text_of(summary.error());
    EXPECT_GT(summary->transactions.created, 10U);
}

}  // namespace
}  // namespace bezant::sim
