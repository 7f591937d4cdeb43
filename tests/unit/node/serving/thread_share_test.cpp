// SPDX-License-Identifier: Apache-2.0
#include "node/serving/thread_share.hpp"

#include <gtest/gtest.h>

#include "tests/unit/node/loop.hpp"

namespace bezant::serving {
namespace {

class ThreadShareTest : public testing::Test {
protected:
    /// Asks for a turn for a job that says it has cost so much.
    Pause& ask(std::size_t line, Duration cost, Duration patience = seconds(600)) {
        Pause& pause = pauses_.emplace_back(loop_.get_executor());
        node::spawn(loop_.get_executor(), run(line, cost, patience, pause));
        return pause;
    }
    bool finish() {
        return test::run_until(loop_, [&] { return served_.size() + refused_ == pauses_.size(); });
    }

    node::Task<> run(std::size_t line, Duration cost, Duration patience, Pause& pause) {
        const ThreadShare::Job job = [&] {
            served_.push_back(line);
            return cost;
        };
        const bool is_done = co_await share_.run(line, job, pause, patience);
        if (!is_done) ++refused_;
    }
    void TearDown() override {
        for (Pause& pause : pauses_) pause.abandon();
        loop_.restart();
        loop_.poll();
    }

    boost::asio::io_context loop_;
    ThreadShare share_{loop_.get_executor(), 2};
    std::list<Pause> pauses_;
    std::vector<std::size_t> served_;
    std::size_t refused_ = 0;
};

TEST_F(ThreadShareTest, JobsGetNoMoreThanTheirShareOfTheTime) {
    const auto start = Clock::now();
    for (int i = 0; i < 11; ++i) ask(0, milliseconds(10));
    ASSERT_TRUE(finish());
    EXPECT_EQ(refused_, 0);
    EXPECT_GE(node::passed(Clock::now() - start), (milliseconds(100) - burst_max) * thread_parts);
}

TEST_F(ThreadShareTest, CheapJobsOvertakeALineOfCostlyOnes) {
    for (int i = 0; i < 5; ++i) ask(0, milliseconds(50));
    for (int i = 0; i < 5; ++i) ask(1, microseconds(10));
    ASSERT_TRUE(finish());
    EXPECT_EQ(std::vector(served_.end() - 2, served_.end()), std::vector<std::size_t>(2, 0));
}

TEST_F(ThreadShareTest, AJobIsNotRunAfterItsPatienceOrForNobody) {
    ask(0, seconds(600));
    ask(0, {}, milliseconds(1));
    Pause& abandoned = ask(1, {});
    loop_.poll();
    abandoned.abandon();
    ASSERT_TRUE(finish());
    EXPECT_EQ(refused_, 2);
}

}  // namespace
}  // namespace bezant::serving
