// SPDX-License-Identifier: Apache-2.0
#include "web/choice.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace bezant::web {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

TEST(Choice, HasAScenarioSettingsAndActions) {
    const auto choice = choice_from_json(R"({
        "scenario": "classroom",
        "settings": ["seed=7", "link.loss=0.01"],
        "actions": [
            {"kind": "pay", "at": 2.5, "participant": 1, "payee": 2, "amount": 150000000},
            {"kind": "mine", "at": 3, "participant": 4},
            {"kind": "partition", "at": 4, "participants": [0, 6]},
            {"kind": "heal", "at": 5},
            {"kind": "disconnect", "at": 6, "participant": 3, "neighbour": 4, "duration": 15}]})");
    ASSERT_TRUE(choice) << choice.error().what;
    EXPECT_EQ(choice->scenario, "classroom");
    EXPECT_THAT(choice->settings, ElementsAre("seed=7", "link.loss=0.01"));
    ASSERT_EQ(choice->orders.size(), 5U);
    const auto action = [&](std::size_t i) { return std::get<sim::Action>(choice->orders[i]); };
    const auto fault = [&](std::size_t i) { return std::get<sim::Fault>(choice->orders[i]); };
    EXPECT_EQ(action(0).at, milliseconds(2'500));
    EXPECT_EQ(action(0).payee, 2U);
    EXPECT_EQ(action(0).amount, Amount{150'000'000});
    EXPECT_EQ(action(1).kind, sim::ActionKind::mine);
    EXPECT_THAT(fault(2).participants, ElementsAre(0, 6));
    EXPECT_EQ(fault(3).kind, sim::FaultKind::heal);
    EXPECT_THAT(fault(4).participants, ElementsAre(3));
    EXPECT_EQ(fault(4).neighbour, 4U);
    EXPECT_EQ(fault(4).duration, seconds(15));
}

TEST(Choice, TakesWholeNumbersThatAreWrittenWithAFraction) {
    const auto choice = choice_from_json(R"({"scenario": "classroom", "actions": [
        {"kind": "pay", "at": 1, "participant": 1.0, "payee": 2, "amount": 1e3}]})");
    ASSERT_TRUE(choice) << choice.error().what;
    EXPECT_EQ(std::get<sim::Action>(choice->orders[0]).amount, Amount{1'000});
}

std::string error_of(std::string_view text) {
    const auto choice = choice_from_json(text);
    return choice ? std::string{} : choice.error().what + "; " + choice.error().advice;
}

TEST(Choice, SaysWhatIsWrong) {
    const auto with_action = [](const std::string& action) {
        return error_of(R"({"scenario":"x","actions":[)" + action + "]}");
    };
    EXPECT_THAT(error_of("{"), HasSubstr("this is not JSON"));
    EXPECT_THAT(error_of("[]"), HasSubstr("the choice is not a JSON object"));
    EXPECT_THAT(error_of("{}"), HasSubstr("no valid 'scenario'"));
    EXPECT_THAT(error_of(R"({"scenario":"x","settings":[1]})"),
                HasSubstr("'settings'; give a text"));
    EXPECT_THAT(error_of(R"({"scenario":"x","actions":{}})"), HasSubstr("give a list"));
    EXPECT_THAT(with_action("7"), HasSubstr("no valid 'actions'; give an object"));
    EXPECT_THAT(with_action(R"({"kind":"steal","at":1})"),
                HasSubstr("no valid 'kind'; give pay or hand or mine or crash or"));
    EXPECT_THAT(with_action(R"({"kind":"hand","at":1,"participant":0,"payee":1,"amount":1})"),
                HasSubstr("no valid 'owner'"));
    EXPECT_THAT(with_action(R"({"kind":"mine","at":-1,"participant":0})"),
                HasSubstr("no valid 'at'"));
    EXPECT_THAT(with_action(R"({"kind":"mine","at":1,"participant":1.5})"),
                HasSubstr("no valid 'participant'"));
    EXPECT_THAT(with_action(R"({"kind":"partition","at":1,"participants":["Bob"]})"),
                HasSubstr("no valid 'participants'"));
    std::string many = R"({"kind":"heal","at":1})";
    for (int i = 0; i < 1'000; ++i) many += R"(,{"kind":"heal","at":1})";
    EXPECT_THAT(with_action(many), HasSubstr("at most 1,000"));
    std::string settings = R"("seed=1")";
    for (int i = 0; i < 1'000; ++i) settings += R"(,"seed=1")";
    EXPECT_THAT(error_of(R"({"scenario":"x","settings":[)" + settings + "]}"),
                HasSubstr("'settings'; give at most 1,000"));
}

}  // namespace
}  // namespace bezant::web
