// SPDX-License-Identifier: Apache-2.0
// collectrewards: the coins of a node's own key, of which a FakeNode has as many as a test asks
// for.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "tests/unit/node/rpc/caller.hpp"

namespace bezant::test {
namespace {

std::string collection_for(const FakeNode& node, std::string_view rest = "") {
    return arguments(address_of(node.miner.owner, node.archive().parameters().address_prefix),
                     rest);
}

TEST(CollectRewards, PaysManyCoinsInSeveralPaymentsAndCalls) {
    FakeNode node{8'300};
    Caller caller{node};
    const json::object first = caller.object("collectrewards", collection_for(node));
    EXPECT_EQ(first.at("txids").as_array().size(), 10U);
    EXPECT_EQ(first.at("remaining").to_number<double>(), 800);
    const json::object second = caller.object("collectrewards", collection_for(node));
    EXPECT_EQ(second.at("txids").as_array().size(), 2U);
    EXPECT_EQ(second.at("remaining").to_number<double>(), 0);
    const auto bytes = encoded_size_of_transaction(750, 1) + encoded_size_of_transaction(50, 1);
    const double fee = 2e-8 * static_cast<double>(bytes);
    EXPECT_NEAR(second.at("fee").to_number<double>(), fee, 1e-9);
    EXPECT_NEAR(second.at("amount").to_number<double>(), 800 - fee, 1e-9);
    EXPECT_EQ(node.participant().mempool().size(), 12U);
    EXPECT_EQ(node.participant().balance().incoming, Amount{}) << "there is no change";
    EXPECT_EQ(caller.error("collectrewards", collection_for(node)), -6);
}

TEST(CollectRewards, LeavesImmatureRewardsAndCoinsBelowTheirFee) {
    FakeNode node{3};
    Caller caller{node};
    const std::string own =
        address_of(node.owner.owner, node.archive().parameters().address_prefix);
    node.extend({node.payment(node.coin(0), node.owner, Amount{bezants(1).value - 264})},
                Amount{bezants(1).value - 264});
    caller.result("generatetoaddress", "[1,\"" + own + "\"]");
    const json::object paid = caller.object("collectrewards", collection_for(node));
    EXPECT_NEAR(paid.at("amount").to_number<double>() + paid.at("fee").to_number<double>(), 2,
                1e-9);
    EXPECT_NEAR(paid.at("remaining").to_number<double>(), 264e-8, 1e-12);
    EXPECT_EQ(paid.at("immature").to_number<double>(), 10);
    EXPECT_THAT(caller.complaint("collectrewards", collection_for(node)),
                testing::HasSubstr("lower fee_rate"));
    caller.result("collectrewards", collection_for(node, "0"));
    EXPECT_THAT(caller.complaint("collectrewards", collection_for(node)),
                testing::HasSubstr("10.00 BZT are not mature"));
}

TEST(CollectRewards, PaysNothingIfItRefuses) {
    FakeNode node;
    Caller caller{node};
    EXPECT_EQ(caller.error("collectrewards", arguments("tbzt1example")), -5);
    EXPECT_EQ(caller.error("collectrewards", collection_for(node, "10000")), -4);
    EXPECT_EQ(caller.error("collectrewards", collection_for(node, "4294967295")), -6);
    EXPECT_EQ(node.participant().mempool().size(), 0U);
}

}  // namespace
}  // namespace bezant::test
