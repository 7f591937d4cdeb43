// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/fee_estimate.hpp"

#include <gtest/gtest.h>

#include <vector>

#include "core/ledger/codec.hpp"
#include "tests/support/fake_node.hpp"

namespace bezant::test {
namespace {

TEST(FeeOfAFullPool, IsOneMoreThanThatOfThePaymentsThatDoNotFit) {
    constexpr std::uint32_t coins = 100;
    constexpr std::uint64_t rate = 5;
    FakeNode node{coins};
    const Parameters& parameters = node.archive().parameters();
    const Mempool& pool = node.participant().mempool();
    const auto large_payment = [&](std::uint32_t coin, std::uint64_t fee) {
        constexpr std::uint64_t parts = 2'000;
        constexpr std::uint64_t part = 40'000;
        const Spend spend = node.coin(coin);
        std::vector<Output> outputs(parts, Output{Amount{part}, node.miner.owner});
        outputs.back().amount.value += spend.coin.amount.value - parts * part - fee;
        return make_payment(std::span{&spend, 1}, std::move(outputs), parameters);
    };
    const std::uint64_t fee = rate * encoded(large_payment(0, 0)).size();
    for (std::uint32_t coin = 0; pool.bytes() <= parameters.block_bytes_max; ++coin) {
        ASSERT_LT(coin, coins);
        EXPECT_EQ(rpc::fee_rate_within(node, 1).value(), rpc::fee_rate_min);
        node.handle(PaymentSubmitted{node.add_transaction(large_payment(coin, fee))});
    }
    EXPECT_EQ(rpc::fee_rate_within(node, 1).value(), rate + 1);
    EXPECT_EQ(rpc::fee_rate_within(node, 2).value(), rpc::fee_rate_min);
}

}  // namespace
}  // namespace bezant::test
