// SPDX-License-Identifier: Apache-2.0
#include "node/serving/thread_share.hpp"

#include <gtest/gtest.h>

#include <boost/asio/post.hpp>
#include <list>

#include "node/serving/wallet_service.hpp"
#include "tests/unit/node/loop.hpp"

namespace bezant::serving {
namespace {

class ThreadShareTest : public testing::Test {
protected:
    /// Asks for a turn for a job that says it has cost so much.
    Pause& ask(std::size_t line, Duration cost, Duration patience = seconds(600), Byte client = 0) {
        Pause& pause = pauses_.emplace_back(loop_.get_executor());
        node::spawn(loop_.get_executor(), run(line, client, cost, patience, pause));
        return pause;
    }
    bool finish() {
        return test::run_until(loop_, [&] { return served_.size() + refused_ == pauses_.size(); });
    }

    node::Task<> run(std::size_t line, Byte client, Duration cost, Duration patience,
                     Pause& pause) {
        const ThreadShare::Job job = [&] {
            served_.push_back(line);
            clients_.push_back(client);
            if (after_job_) after_job_(client);
            return cost;
        };
        const Host host = ipv4_host(10, 0, 0, client);
        const bool is_done = co_await share_.run(line, host, job, pause, patience);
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
    std::vector<Byte> clients_;  ///< of the jobs that were served
    std::function<void(Byte)> after_job_;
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
    EXPECT_EQ(share_.clients_in(0) + share_.clients_in(1), 0);
}

TEST_F(ThreadShareTest, ManyJobsOfOneClientDelayAnotherClientByOne) {
    ask(0, milliseconds(100));
    for (int i = 0; i < 1'500; ++i) ask(0, {}, seconds(600), 1);
    ask(0, {}, seconds(600), 2);
    ASSERT_TRUE(finish());
    EXPECT_EQ(std::vector(clients_.begin(), clients_.begin() + 4), (std::vector<Byte>{0, 1, 2, 1}));
    EXPECT_EQ(share_.clients_in(0), 0);
}

TEST_F(ThreadShareTest, ClientsThatAlwaysComeBackStarveNobody) {
    after_job_ = [&](Byte client) {
        if (client > 1 && clients_.size() < 40)
            boost::asio::post(loop_,
                              [this, client] { ask(0, milliseconds(3), seconds(600), client); });
    };
    ask(0, milliseconds(100));
    for (const Byte client : std::vector<Byte>{1, 1, 1, 2, 3, 4})
        ask(0, milliseconds(3), seconds(600), client);
    ASSERT_TRUE(finish());
    const auto first = std::span{clients_}.first(std::min<std::size_t>(clients_.size(), 13));
    EXPECT_EQ(std::ranges::count(first, 1), 3);
}

TEST(ClientOfARequest, IsForwardedOnlyFromLoopbackAndIsAWholePublicIpv6Network) {
    std::uint64_t requests = 0;
    const auto client = [&](std::string_view peer, std::string_view forwarded = {}) {
        return to_text(client_of({.method = "POST",
                                  .target = "/light",
                                  .client = host_from_text(peer).value(),
                                  .forwarded_for = host_from_text(forwarded)},
                                 ++requests));
    };
    for (const char* proxy : {"127.0.0.1", "::1"}) {
        const std::string first = client(proxy);
        EXPECT_NE(client(proxy), first) << "a proxy that names nobody stands for many";
    }
    EXPECT_EQ(client("127.0.0.2"), "127.0.0.2");
    EXPECT_EQ(client("127.0.0.1", "192.0.2.7"), "192.0.2.7");
    EXPECT_EQ(client("10.0.0.1", "192.0.2.7"), "10.0.0.1");
    EXPECT_EQ(client("::1", "2a00:1:2:3:4:5:6:7"), "2a00:1:2:3::");
    EXPECT_EQ(client("fd00::7"), "fd00::7");
}

}  // namespace
}  // namespace bezant::serving
