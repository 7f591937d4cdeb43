// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "core/mempool/refusal.hpp"
#include "core/text/json.hpp"
#include "sim/scenario_file.hpp"

namespace bezant::web {
namespace {

template <std::size_t... index>
std::vector<Refusal> refusals_of_each_kind(std::index_sequence<index...>) {
    return {Refusal{std::in_place_index<index>}...};
}

TEST(RuleTable, HasEachRuleInTheOrderOfTheChecksAndEachRefusalOfTheMempool) {
    const json::value table = json_or_null(sim::built_in_file("rules.json").value());
    std::size_t next = 1;  // bytes that are no block come before all steps
    for (const json::value& step : items_of(member_of(table, "steps")))
        for (const json::value& rule : items_of(member_of(step, "rules")))
            ASSERT_EQ(text_in(rule, "name"), bezant::to_text(static_cast<Reason>(next++)));
    EXPECT_EQ(next, reason_count);
    for (const Refusal& refusal :
         refusals_of_each_kind(std::make_index_sequence<std::variant_size_v<Refusal>>{})) {
        const std::string_view name = bezant::to_text(refusal);
        EXPECT_TRUE(std::ranges::any_of(
            items_of(member_of(table, "others")),
            [&](const json::value& rule) { return text_in(rule, "name") == name; }))
            << name;
    }
}

}  // namespace
}  // namespace bezant::web
