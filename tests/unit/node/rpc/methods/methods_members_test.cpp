// SPDX-License-Identifier: Apache-2.0
// The members of answers that the tests of each group of methods do not read.
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "tests/unit/node/rpc/caller.hpp"

namespace bezant::test {
namespace {

using rpc::shown_hash;

class Members : public testing::Test {
protected:
    std::string hash_of(BlockIndex block) {
        return shown_hash(node.archive().blocks()[block].hash);
    }
    static std::string list_of(const std::string& item, std::size_t count) {
        return fmt::format("[{}]", fmt::join(std::vector(count, item), ","));
    }

    FakeNode node;
    Caller caller{node};
    const Transaction payment = node.payment(node.coin(0), node.miner);
    const std::string id = shown_hash(transaction_id(payment));
    const std::string hex = '"' + to_hex(encoded(payment)) + '"';
};

TEST_F(Members, OfAConfirmedPaymentAndItsBlock) {
    const BlockIndex block = node.extend({payment});
    const std::uint32_t time = node.archive().blocks()[block].header.time;
    const json::object found =
        caller.object("getrawtransaction", arguments(id, "1,\"" + hash_of(block) + '"'));
    EXPECT_EQ(found.at("blocktime"), time);
    EXPECT_EQ(found.at("vin").at(0).at("txid").as_string(),
              shown_hash(payment.inputs[0].previous.transaction));
    EXPECT_EQ(found.at("vin").at(0).at("signature").as_string(),
              to_hex(payment.inputs[0].signature.view()));
    const json::object header = caller.object("getblockheader", arguments(hash_of(block)));
    EXPECT_EQ(header.at("mediantime"), time);
    EXPECT_EQ(header.at("chainwork").as_string(), std::string(63, '0') + "4");
    EXPECT_EQ(caller.object("gettxout", arguments(id, "0")).at("bestblock").as_string(),
              hash_of(block));
    EXPECT_EQ(caller.object("waitfornewblock", "[0,\"" + hash_of(genesis_index) + "\"]"),
              (json::object{{"hash", hash_of(block)}, {"height", 1}}));
}

TEST_F(Members, OfStatisticsDoNotDependOnTheOrderOfPayments) {
    std::vector<Transaction> payments;
    for (const std::uint64_t rate : {40U, 10U, 30U, 20U})
        payments.push_back(node.payment(node.coin(static_cast<std::uint32_t>(payments.size())),
                                        node.miner, Amount{rate * 182}));
    node.extend(payments);
    const json::object all = caller.object("getblockstats", "[1]");
    EXPECT_EQ(all.at("medianfee"), 25 * 182);
    EXPECT_EQ(all.at("minfeerate"), 10);
    EXPECT_FALSE(all.contains("medianfeerate"));
    EXPECT_EQ(all.at("feerate_percentiles"), (json::array{10, 10, 20, 30, 40}));
}

TEST_F(Members, OfATestedPayment) {
    EXPECT_EQ(caller.result("testmempoolaccept", "[[" + hex + "]]").at(0).at("size"), 182);
    node.handle(PaymentSubmitted{node.add_transaction(node.payment(node.coin(0), node.owner))});
    const json::value refused =
        caller.result("testmempoolaccept", "[" + list_of(hex, 25) + "]").at(24);
    EXPECT_TRUE(refused.at("reject-details").as_string().starts_with("conflict: "));
}

TEST_F(Members, OfTipsShowABlockThatWasSetAside) {
    const BlockIndex block = node.extend();
    EXPECT_EQ(caller.error("invalidateblock", arguments(hash_of(genesis_index))), -8);
    EXPECT_EQ(caller.error("invalidateblock", arguments(hash_of(node.announce(block)))), -1);
    EXPECT_EQ(caller.error("invalidateblock", arguments(hash_of(block))), 0);
    EXPECT_EQ(caller.result("getchaintips").at(1).at("status"), "invalid");
    EXPECT_EQ(caller.error("reconsiderblock", arguments(hash_of(block))), 0);
    EXPECT_EQ(caller.result("getblockcount"), 1);
}

TEST_F(Members, OfMiningAndFeesAtTheirLimits) {
    EXPECT_EQ(caller.object("getmininginfo").at("networkhashps"), 0);
    EXPECT_EQ(caller.error("estimatesmartfee", "[1008]"), 0);
    EXPECT_EQ(caller.error("setmining", "[1024]"), 0);
    EXPECT_EQ(caller.error("generatetoaddress",
                           fmt::format(R"([10000,"{}",0])", address_of(node.miner.owner, "tbzt"))),
              0);
    EXPECT_TRUE(caller.complaint("submitblock", R"(["xy"])").contains("hexadecimal digits"));
}

TEST_F(Members, OfHelpAndOfTheDescriptionNameEachDefault) {
    const std::string list{caller.result("help").as_string()};
    EXPECT_EQ(list.find("\ngetblockcount\n"), list.rfind("\ngetblockcount\n"));
    EXPECT_FALSE(list.ends_with('\n'));
    const std::string help{caller.result("help", R"(["waitfornewblock"])").as_string()};
    EXPECT_TRUE(help.contains("; default 0") && help.contains("; optional")) << help;
    const json::value described = caller.result("rpc.discover");
    const auto methods = items_of(described.at("methods"));
    const json::value& method = *std::ranges::find_if(
        methods, [](const auto& each) { return each.at("name") == "waitfornewblock"; });
    EXPECT_EQ(method.at("params").at(0).at("schema").at("default"), 0);
    EXPECT_FALSE(method.at("params").at(1).at("schema").as_object().contains("default"));
}

TEST_F(Members, OfAnErrorNameTheKindOfAValueThatMayBeSecret) {
    EXPECT_TRUE(caller.complaint("walletpassphrase", R"(["a","b"])").contains("a string"));
    EXPECT_TRUE(caller.complaint("walletpassphrase", R"(["a",0.5])").contains("another number"));
    EXPECT_TRUE(caller.complaint("getblocktemplate", R"(["{mode"])").contains("not JSON"));
}

}  // namespace
}  // namespace bezant::test
