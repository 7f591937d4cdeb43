// SPDX-License-Identifier: Apache-2.0
// Ten participants as they are deployed, for a long time: payments of all sizes, more than blocks
// can hold, so that pools overflow; links that break, and participants that restart. No honest peer
// is blamed, blocks and payments with sufficient fees reach everyone in time, and memory is
// bounded.
#include <gtest/gtest.h>

#include <deque>

#include "tests/seeds.hpp"
#include "tests/support/byte_world.hpp"

namespace bezant::test {
namespace {

constexpr std::size_t lasting = 8;   ///< participants that never restart
constexpr std::size_t restarts = 2;  ///< participants that restart
constexpr std::size_t outputs_max = 2'400;
constexpr Duration travel_max = seconds(10);
constexpr std::size_t memory_max = 60'000'000;

class LongRun {
public:
    explicit LongRun(std::size_t payments)
        : random_(payments),
          world_(parameters(payments), {.delay = milliseconds(50), .has_stores = true}),
          payments_(payments) {
        for (std::size_t i = 0; i < lasting + restarts; ++i) world_.add(options());
        for (std::size_t i = 0; i < world_.size(); ++i) join(i);
    }

    [[nodiscard]] bool is_over() const { return paid_ == payments_; }

    /// Mines a block and runs until the next one.
    void step() {
        for (int i = 0; i < 400 && !is_over(); ++i) {
            pay();
            world_.run_for(random_.exponential(milliseconds(20)));
        }
        if (random_.chance(1, 2)) break_link();
        if (random_.chance(1, 4)) start_anew(lasting + random_.below(restarts));
        world_.happen(random_.below(lasting), BlockGranted{});
        world_.run_for(travel_max);
    }

    void check() {
        ASSERT_EQ(world_.blamed(), "");
        for (std::size_t i = 0; i < world_.size(); ++i) {
            ASSERT_EQ(world_.tip(i), world_.tip(0)) << i << " lacks a block";
            ASSERT_LE(world_.memory_bytes(i), memory_max) << i;
        }
        for (; !urgent_.empty() && urgent_.front().at + travel_max <= world_.now();
             urgent_.pop_front()) {
            for (std::size_t i = 0; i < lasting; ++i)
                ASSERT_TRUE(has(i, urgent_.front().id)) << i << " lacks a payment";
        }
    }

    [[nodiscard]] std::size_t overflowed() const { return overflowed_; }

private:
    struct Urgent {
        FullTransactionId id;
        Time at;
    };

    Parameters parameters(std::size_t payments) {
        const std::vector<Output> coins(payments, {.amount = bezants(1), .owner = payer_.owner});
        Parameters parameters = built_in_parameters("local", coins).value();
        parameters.proof_of_work = ProofOfWork::sampled;
        parameters.block_bytes_max = 200'000;
        return parameters;
    }
    static ParticipantOptions options() {
        ParticipantOptions chosen;
        chosen.mempool.bytes_max = 400'000;
        chosen.transactions_in_memory_min = 1'000;
        chosen.block_relay = BlockRelay::compact;
        return chosen;
    }

    void join(std::size_t i) {
        for (std::size_t count = 0; count < 3;) {
            const std::size_t other = random_.below(world_.size());
            if (other == i) continue;
            if (!world_.are_connected(i, other)) world_.connect(i, other);
            ++count;
        }
    }
    void break_link() {
        const std::size_t left = random_.below(lasting);
        const std::size_t right = (left + 1 + random_.below(lasting - 1)) % lasting;
        world_.disconnect(left, right);
        world_.run_for(seconds(1));
        world_.connect(left, right);
    }
    void start_anew(std::size_t i) {
        world_.restart(i);
        join(i);
    }

    /// Sizes vary over all orders of magnitude. One payment in ten has a higher fee than all
    /// others.
    void pay() {
        const bool is_urgent = random_.chance(1, 10);
        const std::size_t outputs =
            1 + random_.below(random_.chance(1, 10) ? outputs_max >> random_.below(12) : 2);
        const std::uint64_t fee = (is_urgent ? 20'000 : 1 + random_.below(2'000)) * (outputs + 4);
        const std::uint64_t each = (bezants(1).value - fee) / outputs;
        const Spend spend{{genesis_payment_, static_cast<std::uint32_t>(paid_)},
                          {bezants(1), payer_.owner},
                          &payer_};
        const Transaction payment = make_payment(
            std::span{&spend, 1}, std::vector<Output>(outputs, {Amount{each}, payer_.owner}),
            world_.parameters());
        const std::size_t to = random_.below(lasting);
        world_.pay(to, payment);
        ++paid_;
        if (world_[to].mempool().fee_floor() > Amount{0}) ++overflowed_;
        if (is_urgent) urgent_.push_back({full_transaction_id(payment), world_.now()});
    }
    bool has(std::size_t i, const FullTransactionId& id) {
        const auto payment = world_.archive(i).transactions().find(id);
        if (!payment || !world_.archive(i).transactions().is_known(*payment)) return false;
        const CoinIndex coin = world_.archive(i).transactions()[*payment].creates.front();
        return world_[i].mempool().contains(*payment) ||
               world_[i].chain().coin(coin).state != CoinState::unknown;
    }

    Person payer_{"payer"};
    Random random_;
    ByteWorld world_;
    TransactionId genesis_payment_ =
        transaction_id(world_.parameters().genesis.transactions.front());
    std::size_t payments_;
    std::size_t paid_ = 0;
    std::size_t overflowed_ = 0;
    std::deque<Urgent> urgent_;
};

TEST(LongRun, NoPeerIsBlamedAndEverythingArrivesInTime) {
    constexpr std::uint64_t enough_to_overflow = 1'500;
    LongRun run{std::max(enough_to_overflow, seeds_to_try(3'000))};
    while (!run.is_over() && !testing::Test::HasFatalFailure()) {
        run.step();
        run.check();
    }
    EXPECT_GT(run.overflowed(), 0U) << "the mempools must overflow in this test";
}

}  // namespace
}  // namespace bezant::test
