// SPDX-License-Identifier: Apache-2.0
// Runs whose building never ends, fails, or takes too much memory.
#include "cli/view/run_process.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <vector>

#include "tests/support/awaited.hpp"
#include "tests/unit/cli/view/test_worker.hpp"

namespace bezant::cli {
namespace {

constexpr std::string_view choice_text = R"({"scenario": "classroom"})";

TEST(RunProcess, IsCancelledWhileItIsBuiltAndRefusesRequestsThatPileUp) {
    RunProcess run{test_worker("endless")};
    boost::asio::io_context loop;
    std::vector<unsigned> statuses;
    for (int i = 0; i < 17; ++i) {
        boost::asio::co_spawn(loop, run.ask("/api/run", choice_text),
                              [&](const std::exception_ptr&, const web::Reply& reply) {
                                  statuses.push_back(reply.status);
                              });
    }
    while (statuses.empty()) loop.run_one();
    EXPECT_THAT(statuses, testing::ElementsAre(503U));
    statuses.clear();
    run.cancel();
    loop.run();
    EXPECT_EQ(statuses, std::vector(16, 410U));
}

TEST(RunProcess, IsEndedWhenItUsesTooMuchMemory) {
    RunProcess run{test_worker("hungry")};
    const web::Reply reply = test::awaited(run.ask("/api/run", choice_text));
    EXPECT_EQ(reply.status, 400U);
    EXPECT_THAT(reply.body, testing::HasSubstr("of memory that the page allows"));
}

TEST(RunProcess, ReportsThatItsProcessHasDied) {
    RunProcess run{test_worker("dying")};
    EXPECT_EQ(test::awaited(run.ask("/api/run", choice_text)).status, 500U);
    EXPECT_THAT(test::awaited(run.ask("/api/run", "")).body, testing::HasSubstr("unexpectedly"));
}

}  // namespace
}  // namespace bezant::cli
