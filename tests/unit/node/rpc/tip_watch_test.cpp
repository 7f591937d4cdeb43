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

}  // namespace
}  // namespace bezant::test
