// SPDX-License-Identifier: Apache-2.0
#include "lab/cases/cases.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "lab/judge/known_blocks.hpp"

namespace bezant::lab {
namespace {

/// Returns what the consensus rules say of each payment and block of a history: "valid", or the
/// rule that it breaks. A new tip empties the mempool.
std::vector<std::string> verdicts_of(const History& history) {
    const Parameters& parameters = history.setting.parameters;
    KnownBlocks blocks{parameters};
    const KnownBlocks::Valid* tip = blocks.valid(parameters.genesis_hash);
    Coins coins = tip->coins;
    std::vector<BlockHash> waiting;
    std::vector<std::string> verdicts;
    for (const Step& step : history.steps) {
        if (const auto* paid = std::get_if<PaymentArrives>(&step.event)) {
            const auto fee =
                coins.check(paid->payment, next(tip->height), parameters, blocks.signatures());
            if (fee) coins.apply(paid->payment, next(tip->height));
            verdicts.emplace_back(fee ? "valid" : to_text(fee.error().reason));
        }
        const auto* arrived = std::get_if<BlockArrives>(&step.event);
        if (arrived == nullptr) continue;
        for (const KnownBlocks::Valid* added : blocks.add(arrived->block, step.time)) {
            verdicts.emplace_back("valid");
            if (added->height > tip->height) coins = (tip = added)->coins;
        }
        if (arrived->block.header.merkle_root == merkle_root(arrived->block))
            waiting.push_back(block_hash(arrived->block.header));
        else
            verdicts.emplace_back("merkle_root_mismatch");
        std::erase_if(waiting, [&](const BlockHash& hash) {
            if (const auto* refused = blocks.refused(hash))
                verdicts.emplace_back(to_text(refused->rejection.reason));
            return blocks.orphan(hash) == nullptr;
        });
    }
    return verdicts;
}

/// Returns the reasons that count for a rule of the lab; none if it is no consensus rule.
std::vector<std::string> reasons_of(std::string_view rule) {
    if (rule == "extra_coinbase" || rule == "unknown_coin")
        return {std::string{rule}, "unexpected_coinbase"};
    if (rule == "outputs_exceed_inputs" || rule == "coinbase_overclaims")
        return {std::string{rule}, "amount_overflow"};
    for (std::size_t i = 0; i < reason_count; ++i) {
        if (to_text(static_cast<Reason>(i)) == rule) return {std::string{rule}};
    }
    return {};
}

class CasesOfStage : public testing::TestWithParam<Stage> {};

// A case that broke another rule first would pass a node that lacks its own.
TEST_P(CasesOfStage, BreakTheirOwnRuleAndHaveAValidNeighbourWithEverySeed) {
    const Cases cases = cases_of(GetParam());
    for (std::size_t i = 0; i < cases.size(); ++i) {
        const auto reasons = reasons_of(cases[i].rule);
        if (reasons.empty()) continue;
        SCOPED_TRACE(std::string{cases[i].rule} + ", case " + std::to_string(i));
        const auto verdicts = verdicts_of(history_of(cases[i], GetParam(), 0));
        EXPECT_THAT(verdicts, testing::Contains(testing::AnyOfArray(reasons)));
        EXPECT_THAT(verdicts, testing::Contains("valid"));
        EXPECT_EQ(verdicts, verdicts_of(history_of(cases[i], GetParam(), i + 1)));
    }
}

INSTANTIATE_TEST_SUITE_P(Lab, CasesOfStage,
                         testing::Values(Stage::payments, Stage::blocks, Stage::mining,
                                         Stage::longest_chain, Stage::gossip,
                                         Stage::among_strangers));

TEST(Cases, BreakEveryConsensusRuleThatABlockInJsonCanBreak) {
    std::set<std::string> unbroken;
    for (std::size_t i = 0; i < reason_count; ++i)
        unbroken.emplace(to_text(static_cast<Reason>(i)));
    for (const Case& each : cases_of(Stage::blocks)) {
        for (const std::string& reason : reasons_of(each.rule)) unbroken.erase(reason);
    }
    // Parents are the subject of stage 5, and to the handout a malformed target is a wrong one.
    EXPECT_THAT(unbroken, testing::UnorderedElementsAre("malformed_block", "malformed_transaction",
                                                        "malformed_target", "unknown_parent",
                                                        "invalid_parent"));
}

}  // namespace
}  // namespace bezant::lab
