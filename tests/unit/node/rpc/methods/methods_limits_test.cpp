// SPDX-License-Identifier: Apache-2.0
// Calls at their limits, with warnings, and while the node stops.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "node/rpc/client/command_line.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/stratum/getwork.hpp"
#include "tests/unit/node/rpc/caller.hpp"

namespace bezant::test {
namespace {

class CallsAtTheirLimits : public testing::Test {
protected:
    std::string warning_for(std::string_view method, const std::string& digits) {
        return std::string{
            json::parse(caller.answer(method, arguments(digits))).at("warning").as_string()};
    }

    FakeNode node;
    Caller caller{node};
    const std::string payee = address_of(node.miner.owner, "tbzt");
};

TEST_F(CallsAtTheirLimits, EachCallOfABatchHasItsWarningAndTheFirstBecomesAHeader) {
    const auto reply = caller.reply(R"([{"method":"getwork"},
                                        {"method":"gettxoutsetinfo","params":["muhash"]},
                                        {"method":"gettxoutsetinfo","params":["none"]},
                                        {"method":"gettxoutsetinfo"}])");
    const json::value answers = json::parse(*reply.text);
    const std::string warning = "this node takes no notice of 'hash_type'";
    EXPECT_EQ(answers.at(1).at("warning").as_string(), warning);
    EXPECT_EQ(answers.at(2).at("warning").as_string(), warning);
    EXPECT_FALSE(answers.at(3).as_object().contains("warning"));
    EXPECT_THAT(reply.afterwards.headers,
                testing::ElementsAre(testing::Key("X-Long-Polling"),
                                     testing::Pair(rpc::warning_header, warning)));
}

TEST_F(CallsAtTheirLimits, ABatchEndsWhenItsAnswersExceedTheSizeLimit) {
    // An answer repeats the id, so the first one has exactly the size of the limit.
    const std::size_t frame = std::string_view{R"({"result":0,"error":null,"id":""},)"}.size();
    const auto reply = caller.reply(
        R"([{"method":"getblockcount","id":")" + std::string(rpc::answer_bytes_max - frame, 'x') +
        R"("},{"method":"setmining","params":[3]},{"method":"setmining","params":[4]}])");
    EXPECT_THAT(reply.text->substr(rpc::answer_bytes_max), testing::HasSubstr("a smaller batch"));
    EXPECT_EQ(node.mining().threads, 3U);
}

TEST_F(CallsAtTheirLimits, NothingWaitsOrChangesTheNodeAfterClosing) {
    rpc::Statistics statistics;
    rpc::Dispatcher dispatcher{node, statistics};
    dispatcher.close();
    EXPECT_FALSE(awaited(dispatcher.answer(R"([{"method":"setmining","params":[3]}])")).text);
    EXPECT_EQ(node.mining().threads, 0U);
    EXPECT_THAT(*awaited(dispatcher.answer(R"({"method":"waitfornewblock"})")).text,
                testing::HasSubstr("the node is stopping"));
    const std::string mining = R"({"method":"generatetoaddress","params":[1,")" + payee + "\"]}";
    (void)awaited(dispatcher.answer(mining));
    EXPECT_EQ(node.participant().chain().height(), Height{});
}

TEST_F(CallsAtTheirLimits, ARefusedBlockIsExplainedAndIsNoTip) {
    Block early = node.participant().next_block(node.now());
    early.header.time += 1'000'000;
    mine(early.header);
    EXPECT_THAT(warning_for("submitblock", to_hex(encoded(early))),
                testing::HasSubstr("time_too_late"));
    const auto data = from_hex(caller.object("getwork").at("data").as_string());
    BlockHeader weak = stratum::header_in_getwork_data(*data).value();
    while (block_hash(weak).bytes.back() < 0x80) ++weak.nonce;
    EXPECT_THAT(warning_for("getwork", to_hex(stratum::getwork_data(weak))),
                testing::HasSubstr("insufficient_work"));
    EXPECT_EQ(caller.result("getchaintips").as_array().size(), 1U);
}

TEST_F(CallsAtTheirLimits, ATemplateHasTheFeesOfItsOwnPayments) {
    for (const std::uint32_t number : {1U, 2U}) {
        const Amount fee{1'000U * number};
        const Transaction payment = node.payment(node.coin(number), node.miner, fee);
        node.handle(PaymentSubmitted{node.add_transaction(payment)});
        EXPECT_EQ(caller.result("getblocktemplate").at("transactions").at(0).at("fee"), fee.value);
        node.extend({payment}, fee);
    }
}

TEST_F(CallsAtTheirLimits, TheAverageFeeRateWeighsPaymentsByTheirSize) {
    const std::vector<Spend> coins{node.coin(1), node.coin(2)};
    node.extend(
        {node.payment(node.coin(0), node.miner, Amount{100'000}),
         make_payment(coins, {{bezants(2), node.miner.owner}}, node.archive().parameters())});
    EXPECT_EQ(caller.object("getblockstats", "[1]").at("avgfeerate"),
              100'000 / (encoded_size_of_transaction(1, 1) + encoded_size_of_transaction(2, 1)));
}

TEST_F(CallsAtTheirLimits, RewardsAreCollectedForExactlyTheHighestFee) {
    const std::size_t fee = 2 * encoded_size_of_transaction(10, 1);
    const auto error_with = [&](std::size_t fee_max) {
        return caller.error("collectrewards", arguments(payee, fmt::format("2,0.{:08}", fee_max)));
    };
    EXPECT_EQ(error_with(fee - 1), -4);
    EXPECT_EQ(error_with(fee), 0);
}

TEST_F(CallsAtTheirLimits, AWorkerHasTheHashRateOfItsShares) {
    stratum::WorkerBook book;
    book.count_accepted("rig", stratum::ShareDifficulty::of_exponent(1), node.now());
    rpc::Statistics statistics;
    rpc::Dispatcher dispatcher{node, statistics, &book};
    const auto reply = awaited(dispatcher.answer(R"({"method":"getstratuminfo"})"));
    EXPECT_GT(json::parse(*reply.text).at_pointer("/result/workers/0/hashps").to_number<double>(),
              0);
}

TEST_F(CallsAtTheirLimits, AnErrorQuotesUpTo80Characters) {
    const std::string word(78, 'x');  // and two quotes
    EXPECT_THAT(caller.complaint("getblockhash", arguments(word)), testing::HasSubstr(word));
    EXPECT_THAT(caller.complaint("getblockhash", arguments(word + "x")),
                testing::HasSubstr("81 characters"));
}

TEST_F(CallsAtTheirLimits, AllOfBitcoindsArgumentsMayBeGiven) {
    EXPECT_THAT(caller.complaint("listtransactions", R"(["*",2,1,false])"),
                testing::HasSubstr("has no wallet"));
}

TEST_F(CallsAtTheirLimits, NamedWordsNeedNoKnownMethodButDifferentNames) {
    std::vector<std::string> words{"a=1"};
    EXPECT_THAT(rpc::request_of_named_words("nosuch", words).value(),
                testing::HasSubstr(R"("params":{"a":1})"));
    words.emplace_back("a=2");
    EXPECT_FALSE(rpc::request_of_named_words("nosuch", words));
}

TEST_F(CallsAtTheirLimits, AMalformedTargetHasNoDifficulty) {
    EXPECT_EQ(rpc::difficulty_of(CompactTarget{0xff7f'ffff}), 0);
}

}  // namespace
}  // namespace bezant::test
