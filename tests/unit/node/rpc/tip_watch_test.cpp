// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/tip_watch.hpp"

#include <gtest/gtest.h>

#include <boost/asio.hpp>
#include <chrono>
#include <future>

#include "tests/support/awaited.hpp"
#include "tests/support/fake_node.hpp"

namespace bezant::test {
namespace {

TEST(TipWatch, TheLoopRunsDuringBackgroundWork) {
    FakeNode node;
    rpc::TipWatch watch{node};
    boost::asio::io_context loop;
    std::promise<void> loop_goes_on;
    std::optional<bool> done;
    boost::asio::co_spawn(
        loop, watch.run_in_background([&] {
            return loop_goes_on.get_future().wait_for(std::chrono::seconds{20}) ==
                   std::future_status::ready;
        }),
        [&](const std::exception_ptr&, std::optional<bool> result) { done = result; });
    boost::asio::post(loop, [&] { loop_goes_on.set_value(); });
    loop.run();
    EXPECT_EQ(done, true);
}

TEST(TipWatch, NoBackgroundWorkStartsAfterClosing) {
    FakeNode node;
    rpc::TipWatch watch{node};
    EXPECT_EQ(awaited(watch.run_in_background([] { return 7; })), 7);
    watch.close();
    bool done = false;
    EXPECT_EQ(awaited(watch.run_in_background([&] { return done = true; })), std::nullopt);
    EXPECT_FALSE(done);
}

TEST(TipWatch, ClosingWaitsForBackgroundWorkAndDropsItsResult) {
    FakeNode node;
    rpc::TipWatch watch{node};
    boost::asio::io_context loop;
    std::promise<void> begins;
    std::promise<void> is_closed;
    const std::future<void> begun = begins.get_future();
    const std::future<void> closed = is_closed.get_future();
    std::optional<bool> was_overtaken;
    std::optional<int> done = 0;
    boost::asio::co_spawn(loop, watch.run_in_background([&] {
        begins.set_value();
        was_overtaken = closed.wait_for(std::chrono::milliseconds{50}) == std::future_status::ready;
        return 7;
    }),
                          [&](const std::exception_ptr&, std::optional<int> result) {
                              done = result;
                          });
    while (begun.wait_for(std::chrono::milliseconds{1}) != std::future_status::ready)
        loop.poll_one();
    watch.close();
    EXPECT_EQ(was_overtaken, false);
    is_closed.set_value();
    loop.run();
    EXPECT_EQ(done, std::nullopt);
}

}  // namespace
}  // namespace bezant::test
