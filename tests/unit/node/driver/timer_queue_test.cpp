// SPDX-License-Identifier: Apache-2.0
#include "node/driver/timer_queue.hpp"

#include <gtest/gtest.h>

#include "tests/unit/node/loop.hpp"

namespace bezant::node {
namespace {

constexpr PeerId first_peer{1};
constexpr PeerId second_peer{2};

Timer ping(PeerId peer) { return {.kind = TimerKind::ping, .peer = peer}; }

class TimerQueueTest : public testing::Test {
protected:
    bool wait_for(std::size_t count) {
        return test::run_until(loop_, [&] { return fired_.size() >= count; });
    }

    boost::asio::io_context loop_;
    std::vector<Timer> fired_;
    TimerQueue queue_{loop_.get_executor(), [this](const Timer& timer) {
                          fired_.push_back(timer);
                          if (fired_.size() == 1 && sets_another_)
                              queue_.set(ping(PeerId{9}), milliseconds(0));
                      }};
    bool sets_another_ = false;
};

// Each delay counts from its own call, so the order must not depend on a pause between the calls.
TEST_F(TimerQueueTest, FiresInOrderOfTime) {
    queue_.set(ping(PeerId{3}), seconds(3'600));
    queue_.set(ping(PeerId{1}), milliseconds(10));
    queue_.set(ping(PeerId{2}), milliseconds(20));
    ASSERT_TRUE(wait_for(2));
    EXPECT_EQ(fired_, (std::vector{ping(PeerId{1}), ping(PeerId{2})}));
    EXPECT_EQ(queue_.size(), 1U);
}

TEST_F(TimerQueueTest, FiresAnOverdueTimerAtOnce) {
    queue_.set(ping(first_peer), seconds(3'600));
    queue_.set(ping(second_peer), seconds(-3'600));
    ASSERT_TRUE(wait_for(1));
    EXPECT_EQ(fired_, std::vector{ping(second_peer)});
}

TEST_F(TimerQueueTest, AllowsSettingATimerWhileOneFires) {
    sets_another_ = true;
    queue_.set(ping(first_peer), milliseconds(0));
    ASSERT_TRUE(wait_for(2));
    EXPECT_EQ(fired_.back(), ping(PeerId{9}));
}

TEST_F(TimerQueueTest, CancelsTheTimersOfOnePeer) {
    const Timer tend{.kind = TimerKind::tend_peers, .peer = first_peer};
    const Timer refresh{.kind = TimerKind::refresh_template, .peer = first_peer};
    queue_.set(ping(first_peer), milliseconds(0));
    queue_.set(refresh, milliseconds(1));
    queue_.set(tend, milliseconds(1));
    queue_.set(ping(second_peer), milliseconds(2));
    queue_.forget(first_peer);
    ASSERT_TRUE(wait_for(3));
    EXPECT_EQ(fired_, (std::vector{refresh, tend, ping(second_peer)}));
}

TEST_F(TimerQueueTest, FiresNothingIfItsOnlyTimerWasCancelled) {
    queue_.set(ping(first_peer), milliseconds(0));
    queue_.forget(first_peer);
    loop_.run();
    EXPECT_TRUE(fired_.empty());
}

}  // namespace
}  // namespace bezant::node
