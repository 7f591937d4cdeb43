// SPDX-License-Identifier: Apache-2.0
// Methods that are there because programs written for bitcoind call them.
#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "node/rpc/fee_estimate.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "tests/unit/node/rpc/caller.hpp"

namespace bezant::test {
namespace {

using rpc::shown_hash;

class BitcoindMethods : public testing::Test {
protected:
    FakeNode node;
    Caller caller{node};
};

TEST_F(BitcoindMethods, TheVersionIsANumberForThem) {
    const auto reply = caller.reply(R"({"id":1,"method":"getnetworkinfo","params":[]})");
    const json::value info = json::parse(*reply.text).at("result");
    EXPECT_EQ(info.at("version"), 10'203);
    EXPECT_EQ(info.at("subversion"), "/Bezant:1.2.3/");
    EXPECT_EQ(caller.object("getnetworkinfo").at("version"), "1.2.3") << "for all others";
}

TEST_F(BitcoindMethods, BlockStatistics) {
    const Transaction first = node.payment(node.coin(0), node.miner, Amount{1'000});
    const Transaction second = node.payment(node.coin(1), node.miner, Amount{2'500});
    const Transaction third = node.payment(node.coin(2), node.miner, Amount{4'000});
    const BlockIndex block = node.extend({first, second, third}, Amount{7'500});
    const json::object all = caller.object("getblockstats", "[1]");
    const std::string hash = shown_hash(node.archive().blocks()[block].hash);
    EXPECT_EQ(all, caller.object("getblockstats", arguments(hash)));
    EXPECT_EQ(all.at("blockhash").as_string(), hash);
    EXPECT_EQ(all.at("txs"), 4);
    EXPECT_EQ(all.at("ins"), 3);
    EXPECT_EQ(all.at("outs"), 4);
    EXPECT_EQ(all.at("utxo_increase"), 1);
    EXPECT_EQ(all.at("totalfee"), 7'500);
    EXPECT_EQ(all.at("total_out"), 3 * 100'000'000 - 7'500);
    EXPECT_EQ(all.at("minfee"), 1'000);
    EXPECT_EQ(all.at("medianfee"), 2'500);
    EXPECT_EQ(all.at("avgfee"), 2'500);
    EXPECT_EQ(all.at("maxfee"), 4'000);
    const std::uint64_t bytes = encoded_size(first);
    EXPECT_EQ(all.at("total_size"), 3 * bytes);
    EXPECT_EQ(all.at("avgtxsize"), bytes);
    EXPECT_EQ(all.at("avgfeerate"), 2'500 / bytes);
    EXPECT_EQ(
        all.at("feerate_percentiles"),
        (json::array{1'000 / bytes, 1'000 / bytes, 2'500 / bytes, 4'000 / bytes, 4'000 / bytes}));
    EXPECT_EQ(all.at("subsidy"), subsidy_at(Height{1}, node.archive().parameters()).value);
}

TEST_F(BitcoindMethods, BlockStatisticsOfSomeKindsAndBlocks) {
    EXPECT_EQ(caller.object("getblockstats", R"([0,["txs","avgfee"]])"),
              (json::object{{"txs", 1}, {"avgfee", 0}}));
    EXPECT_EQ(caller.error("getblockstats", R"([0,["fees"]])"), -8);
    EXPECT_EQ(caller.error("getblockstats", "[1]"), -8);
    EXPECT_EQ(caller.error("getblockstats", R"(["x"])"), -3);
    EXPECT_EQ(caller.error("getblockstats", arguments(std::string(64, '0'))), -5);
    const BlockIndex stale = node.extend(genesis_index);
    node.extend(node.extend(genesis_index));
    EXPECT_EQ(
        caller.error("getblockstats", arguments(shown_hash(node.archive().blocks()[stale].hash))),
        -5);
}

TEST_F(BitcoindMethods, AFeeIsEstimatedFromThePool) {
    const json::object calm = caller.object("estimatesmartfee", "[6]");
    EXPECT_DOUBLE_EQ(calm.at("feerate").as_double(), 0.00002);
    EXPECT_EQ(calm.at("blocks"), 6);
    for (const char* wrong : {"[0]", "[1009]"})
        EXPECT_EQ(caller.error("estimatesmartfee", wrong), -8) << wrong;
    EXPECT_EQ(caller.error("estimatesmartfee", "[]"), -32602);
}

TEST(FeeEstimate, ExceedsWhatPaymentsPayThatMustWait) {
    const std::vector<rpc::WaitingPayment> waiting{
        {.rate = 3, .bytes = 100}, {.rate = 9, .bytes = 100}, {.rate = 5, .bytes = 100}};
    EXPECT_EQ(rpc::highest_rate_left_out(waiting, 300), 0U);
    EXPECT_EQ(rpc::highest_rate_left_out(waiting, 299), 3U);
    EXPECT_EQ(rpc::highest_rate_left_out(waiting, 199), 5U);
    EXPECT_EQ(rpc::highest_rate_left_out(waiting, 99), 9U);
    EXPECT_EQ(rpc::highest_rate_left_out({}, 0), 0U);
}

TEST_F(BitcoindMethods, NetTotalsIncludeConnectedPeers) {
    node::PeerReport& peer = node.neighbour(1, {.host = ipv4_host(192, 0, 2, 1), .port = 1});
    peer.bytes_sent = 5;
    peer.bytes_received = 7;
    const json::object totals = caller.object("getnettotals");
    EXPECT_EQ(totals.at("totalbytessent"), 5);
    EXPECT_EQ(totals.at("totalbytesrecv"), 7);
    EXPECT_EQ(totals.at("timemillis"), node.now().microseconds / 1'000);
}

TEST_F(BitcoindMethods, WalletMethodsSayThatThereIsNoWallet) {
    const std::string hash = arguments(std::string(64, '0'));
    for (const auto& [method, given] :
         {std::pair<const char*, std::string>{"getbalance", R"(["*",6])"},
          {"getnewaddress", R"(["label"])"},
          {"listunspent", "[1,9999999]"},
          {"listtransactions", R"(["*",10])"},
          {"gettransaction", hash},
          {"listsinceblock", "[]"},
          {"getaddressinfo", R"(["x"])"},
          {"getreceivedbyaddress", R"(["x"])"},
          {"sendmany", R"(["",{"x":1}])"}})
        EXPECT_EQ(caller.error(method, given), -18) << method;
}

}  // namespace
}  // namespace bezant::test
