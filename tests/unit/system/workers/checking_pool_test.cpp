// SPDX-License-Identifier: Apache-2.0
#include "system/workers/checking_pool.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <future>

#include "core/rules/sound_payment.hpp"
#include "tests/support/block_builder.hpp"

namespace bezant::system {
namespace {

using test::Person;

/// Payments, every third of which is not signed by the owner of its coins.
class CheckingPoolTest : public testing::Test {
protected:
    CheckingPoolTest() {
        const Output coin{bezants(1), owner_.owner};
        for (std::uint32_t i = 0; i < 300; ++i) {
            const std::array spends{
                test::Spend{.outpoint = {{}, i}, .coin = coin, .owner = &owner_}};
            payments_.push_back(test::make_payment(
                spends, {{Amount{bezants(1).value - i}, owner_.owner}}, parameters_));
            if (i % 3 == 0) payments_.back().inputs[0].signature.bytes[5] ^= 1U;
        }
    }

    std::vector<PaymentCheck> checks() const {
        std::vector<PaymentCheck> checks;
        for (const Transaction& payment : payments_)
            checks.push_back({.payment = &payment, .spent = {{bezants(1), owner_.owner}}});
        return checks;
    }

    static void expect_found_out(const std::vector<PaymentCheck>& checks) {
        for (std::uint32_t i = 0; i < checks.size(); ++i)
            EXPECT_EQ(checks[i].fee, i % 3 == 0 ? std::nullopt : std::optional{Amount{i}});
    }

    Person owner_{"owner"};
    Parameters parameters_ = *built_in_parameters("local");
    std::vector<Transaction> payments_;
};

TEST_F(CheckingPoolTest, ChecksEachPayment) {
    for (const unsigned threads : {1U, 2U, 5U}) {
        CheckingPool pool{parameters_, threads};
        std::vector<PaymentCheck> asked = checks();
        pool.check_all(asked);
        expect_found_out(asked);
    }
}

TEST_F(CheckingPoolTest, ChecksPaymentsWithMoreInputsThanAThreadTakesAtOnce) {
    const Output coin{bezants(1), owner_.owner};
    std::vector<PaymentCheck> asked;
    for (const std::uint32_t inputs : {33U, 70U, 1U, 31U, 32U, 2U, 31U, 1U, 40U}) {
        std::vector<test::Spend> spends(inputs, {.outpoint = {}, .coin = coin, .owner = &owner_});
        for (std::uint32_t i = 0; i < inputs; ++i) spends[i].outpoint.index = i;
        const Output paid{Amount{bezants(inputs).value - asked.size()}, owner_.owner};
        Transaction& payment = payments_[asked.size()];
        payment = test::make_payment(spends, {paid}, parameters_);
        if (asked.size() % 3 == 0) payment.inputs.back().signature.bytes[5] ^= 1U;
        asked.push_back({.payment = &payment, .spent = std::vector<Output>(inputs, coin)});
    }
    CheckingPool{parameters_, 2}.check_all(asked);
    expect_found_out(asked);
}

TEST_F(CheckingPoolTest, CallsDoneOnce) {
    CheckingPool pool{parameters_, 3};
    std::array<std::promise<void>, 4> done;  // a second time would throw
    std::vector<std::shared_ptr<CheckingPool::Work>> begun;
    for (std::promise<void>& each : done)
        begun.push_back(pool.begin(checks(), [&each] { each.set_value(); }));
    for (std::size_t i = 0; i < done.size(); ++i) {
        done[i].get_future().wait();
        EXPECT_TRUE(CheckingPool::is_done(*begun[i]));
        expect_found_out(pool.finish(*begun[i]));
    }
}

TEST_F(CheckingPoolTest, ChecksUrgentPaymentsFirst) {
    CheckingPool pool{parameters_, 1};
    std::vector<std::shared_ptr<CheckingPool::Work>> begun;
    begun.reserve(20);
    for (int i = 0; i < 20; ++i) begun.push_back(pool.begin(checks(), [] {}));
    std::vector<PaymentCheck> urgent = checks();
    pool.check_all(urgent);
    expect_found_out(urgent);
    EXPECT_FALSE(CheckingPool::is_done(*begun.back()));
    expect_found_out(pool.finish(*begun.back()));
    expect_found_out(pool.finish(*begun.front()));
}

TEST_F(CheckingPoolTest, CanBeDestroyedWhileItWorks) {
    std::atomic<int> done = 0;
    {
        CheckingPool pool{parameters_, 2};
        for (int i = 0; i < 50; ++i) (void)pool.begin(checks(), [&] { ++done; });
    }
    EXPECT_LT(done, 50);
}

}  // namespace
}  // namespace bezant::system
