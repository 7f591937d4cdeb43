// SPDX-License-Identifier: Apache-2.0
#include "node/driver/mining_threads.hpp"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <future>
#include <map>

#include "core/ledger/block.hpp"
#include "core/ledger/parameters.hpp"
#include "core/ledger/target.hpp"
#include "tests/unit/node/loop.hpp"

namespace bezant::node {
namespace {

MiningJob job_on(std::string_view network, std::uint64_t number) {
    BlockHeader header = built_in_parameters(network)->genesis.header;
    header.time = static_cast<std::uint32_t>(number);
    return {.job = number, .header = header};
}

/// Collects the nonces found for each job, from any thread.
class Findings {
public:
    void add(std::uint64_t job, std::uint32_t nonce) {
        const std::scoped_lock lock{mutex_};
        nonces_.emplace(job, nonce);
        changed_.notify_all();
    }
    std::optional<std::uint32_t> wait_for(std::uint64_t job) {
        std::unique_lock lock{mutex_};
        const bool found =
            changed_.wait_for(lock, test::patience, [&] { return nonces_.contains(job); });
        return found ? std::optional{nonces_.find(job)->second} : std::nullopt;
    }
    std::size_t count(std::uint64_t job) {
        const std::scoped_lock lock{mutex_};
        return nonces_.count(job);
    }

private:
    std::mutex mutex_;
    std::condition_variable changed_;
    std::multimap<std::uint64_t, std::uint32_t> nonces_;
};

class MiningThreadsTest : public testing::Test {
protected:
    Findings findings_;
    MiningThreads miner_{
        [this](std::uint64_t job, std::uint32_t nonce) { findings_.add(job, nonce); }};
};

TEST_F(MiningThreadsTest, FindOneSolutionForEachJob) {
    miner_.set_threads(3);
    for (std::uint64_t number = 1; number <= 30; ++number) {
        const MiningJob job = job_on("classroom", number);
        miner_.work_on(job);
        const auto nonce = findings_.wait_for(number);
        ASSERT_TRUE(nonce);
        BlockHeader solved = job.header;
        solved.nonce = *nonce;
        EXPECT_TRUE(meets_target(block_hash(solved), *target_from_compact(solved.target)));
    }
    miner_.set_threads(0);
    for (std::uint64_t number = 1; number <= 30; ++number) EXPECT_EQ(findings_.count(number), 1U);
}

TEST_F(MiningThreadsTest, SwitchToANewJob) {
    miner_.set_threads(2);
    miner_.work_on(job_on("main", 1));  // 2^32 hashes
    miner_.work_on(job_on("classroom", 2));
    EXPECT_TRUE(findings_.wait_for(2));
    EXPECT_EQ(findings_.count(1), 0U);
}

TEST_F(MiningThreadsTest, StopWhilePaused) {
    miner_.work_on(job_on("classroom", 1));
    EXPECT_EQ(miner_.hashes_per_second(), 0);
    miner_.pause();
    miner_.set_threads(1);
    EXPECT_EQ(miner_.hashes_per_second(), 0);
    miner_.work_on(job_on("classroom", 2));
    EXPECT_TRUE(findings_.wait_for(2));
    EXPECT_EQ(findings_.count(1), 0U);
}

TEST_F(MiningThreadsTest, ChangeTheirNumberWhileMining) {
    for (std::uint64_t number = 1; number <= 20; ++number) {
        miner_.work_on(job_on("classroom", number));
        miner_.set_threads(static_cast<unsigned>(1 + number % 4));
        EXPECT_TRUE(findings_.wait_for(number));
        miner_.set_threads(static_cast<unsigned>(number % 3));
    }
    EXPECT_EQ(miner_.threads(), 20U % 3);
}

TEST(MiningThreads, ObeyARateLimit) {
    Findings findings;
    MiningThreads miner{[&](std::uint64_t job, std::uint32_t nonce) { findings.add(job, nonce); },
                        100'000.0};
    miner.set_threads(2);
    const auto began = std::chrono::steady_clock::now();
    std::uint64_t attempts = 0;
    for (std::uint64_t number = 1; number <= 5; ++number) {
        miner.work_on(job_on("classroom", number));
        attempts += *findings.wait_for(number) + 1;
    }
    // Attempt i is made no earlier than i / rate after mining began.
    const std::chrono::duration<double> taken = std::chrono::steady_clock::now() - began;
    EXPECT_GE(taken.count(), static_cast<double>(attempts) / 100'000.0);
}

TEST(MiningThreads, MineAlthoughEachJobIsReplacedBeforeAnAttemptIsDue) {
    MiningThreads miner{[](std::uint64_t, std::uint32_t) {}, 4.0};
    miner.set_threads(3);
    MiningJob job = job_on("main", 1);
    const auto end = std::chrono::steady_clock::now() + test::patience;
    for (; miner.hashes_per_second() == 0; ++job.job) {
        ASSERT_LT(std::chrono::steady_clock::now(), end);
        miner.work_on(job);
        std::this_thread::sleep_for(std::chrono::milliseconds{1});
    }
    EXPECT_LE(miner.hashes_per_second(), 4.0);
}

TEST_F(MiningThreadsTest, ReportTheirRateSinceTheLastPause) {
    using Watch = std::chrono::steady_clock;
    const auto seconds_in = [](Watch::duration span) {
        return std::chrono::duration<double>{span}.count();
    };
    miner_.set_threads(1);
    for (std::uint64_t number = 1; number <= 10; ++number) {
        const MiningJob job = job_on("local", number);
        const auto before_start = Watch::now();
        miner_.work_on(job);
        const auto after_start = Watch::now();
        const double attempts = findings_.wait_for(number).value() + 1.0;
        const auto before_report = Watch::now();
        const double rate = miner_.hashes_per_second();
        EXPECT_GE(rate, attempts / seconds_in(Watch::now() - before_start));
        EXPECT_LE(rate * seconds_in(before_report - after_start), attempts);
        miner_.pause();
        EXPECT_EQ(miner_.hashes_per_second(), 0);
    }
}

TEST(MiningThreads, RunAtLowPriority) {
    Findings findings;
    std::atomic<int> niceness = 0;
    MiningThreads miner{[&](std::uint64_t job, std::uint32_t nonce) {
        niceness = getpriority(PRIO_PROCESS, 0);
        findings.add(job, nonce);
    }};
    miner.set_threads(1);
    miner.work_on(job_on("local", 1));
    ASSERT_TRUE(findings.wait_for(1));
    EXPECT_GE(niceness.load(), 15);
}

}  // namespace
}  // namespace bezant::node
