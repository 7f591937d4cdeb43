// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/user_actions.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/scenario_file.hpp"
#include "sim/world.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::sim {
namespace {

using test::classroom;
using test::ten_participants;
using test::text_of;
using testing::ElementsAre;
using testing::Field;
using testing::HasSubstr;

/// Remembers who paid and who mined, and when.
class Diary final : public Observer {
public:
    struct Entry {
        ParticipantId who = 0;
        Duration at;
    };

    void noticed(const ObservedWorld& world, ParticipantId who, const Notice& notice) override {
        const Entry entry{.who = who, .at = world.elapsed()};
        if (std::holds_alternative<BlockMined>(notice)) mined.push_back(entry);
        const auto* accepted = std::get_if<PaymentAccepted>(&notice);
        if (accepted != nullptr && !accepted->from) paid.push_back(entry);
        if (const auto* refusal = std::get_if<PaymentRefused>(&notice))
            refused.emplace_back(who, to_text(refusal->refusal));
    }

    std::vector<Entry> mined;
    std::vector<Entry> paid;
    std::vector<std::pair<ParticipantId, std::string>> refused;
};

Scenario without_workload(std::vector<Action> actions) {
    Scenario scenario = classroom(1);
    scenario.workload.rounds = 1;
    scenario.workload.payments_per_round = 0;
    scenario.actions = std::move(actions);
    return scenario;
}

Summary run(const Scenario& scenario, Observer& observer) {
    World world{scenario, ten_participants()};
    world.add_observer(observer);
    auto summary = world.run();
    EXPECT_TRUE(summary) << text_of(summary.error());
    return summary.value_or(Summary{});
}

TEST(UserActions, PayAtTheirMoment) {
    Diary diary;
    const Summary summary = run(without_workload({{.kind = ActionKind::pay,
                                                   .at = seconds(2),
                                                   .participant = 3,
                                                   .payee = 5,
                                                   .amount = bezants(4)}}),
                                diary);
    ASSERT_EQ(diary.paid.size(), 1U);
    EXPECT_EQ(diary.paid.front().who, 3U);
    EXPECT_GE(diary.paid.front().at, seconds(2));
    EXPECT_LT(diary.paid.front().at, seconds(2) + milliseconds(1));
    EXPECT_EQ(summary.transactions.confirmed, 1U);
}

Action handing(std::uint32_t payee, Amount amount) {
    return {.kind = ActionKind::hand,
            .at = seconds(2),
            .participant = 9,
            .payee = payee,
            .amount = amount};
}

TEST(UserActions, HandOneCoinToTwoPayeesOfWhomOneKeepsIt) {
    Diary diary;
    const Summary summary =
        run(without_workload({handing(6, bezants(8)), handing(8, bezants(8))}), diary);
    EXPECT_THAT(diary.paid, testing::UnorderedElementsAre(Field(&Diary::Entry::who, 6U),
                                                          Field(&Diary::Entry::who, 8U)));
    EXPECT_EQ(summary.transactions.confirmed, 1U);
    EXPECT_THAT(summary.deviations, testing::IsEmpty());
}

TEST(UserActions, CannotHandOverTheCoinOfAnother) {
    Action forgery = handing(3, bezants(8));
    forgery.owner = 0;
    Diary diary;
    EXPECT_EQ(run(without_workload({forgery}), diary).transactions.confirmed, 0U);
    EXPECT_THAT(diary.refused, ElementsAre(testing::Pair(3U, "bad_signature")));
}

TEST(UserActions, WarnOfAHandedPaymentThatNoCoinCovers) {
    Diary diary;
    const Summary summary = run(without_workload({handing(3, bezants(10))}), diary);
    EXPECT_TRUE(diary.paid.empty());
    EXPECT_EQ(summary.deviations.size(), 1U);
}

// The last round has ended by then, and nobody else mines.
TEST(UserActions, MineOneBlockAfterTheWorkload) {
    Diary diary;
    const Summary before = run(without_workload({}), diary);
    const Duration late = before.virtual_time + seconds(100);
    diary.mined.clear();
    const Summary after =
        run(without_workload({{.kind = ActionKind::mine, .at = late, .participant = 7}}), diary);
    ASSERT_EQ(diary.mined.size(), before.blocks.mined + 1);
    EXPECT_EQ(diary.mined.back().who, 7U);
    EXPECT_GT(diary.mined.back().at, late);
    EXPECT_EQ(after.agreement.height.value, before.agreement.height.value + 1);
}

// All mine when this participant begins, and stop before it has found a block.
TEST(UserActions, MineOnWhenAllOthersStop) {
    Scenario scenario =
        without_workload({{.kind = ActionKind::mine, .at = seconds(5), .participant = 2}});
    scenario.mining.shares = {500'000, 0, 1'000, 499'000, 0, 0, 0, 0, 0, 0};
    Diary diary;
    const Summary summary = run(scenario, diary);
    EXPECT_EQ(summary.agreement.tips, 1U);
    EXPECT_EQ(diary.mined.back().who, 2U);
}

TEST(UserActions, EndWithAParticipantThatCannotDoThem) {
    Scenario scenario = without_workload({
        {.kind = ActionKind::mine, .at = seconds(1), .participant = 2},   // it has no hash rate
        {.kind = ActionKind::mine, .at = seconds(50), .participant = 3},  // it does not run
        {.kind = ActionKind::pay, .at = seconds(50), .participant = 3, .payee = 1},
    });
    scenario.mining.shares = {500'000, 0, 0, 500'000, 0, 0, 0, 0, 0, 0};
    scenario.faults = {
        {.kind = FaultKind::crash, .at = seconds(49), .participants = {3}, .neighbour = {}},
        {.kind = FaultKind::restart, .at = seconds(51), .participants = {3}, .neighbour = {}}};
    Diary diary;
    EXPECT_EQ(run(scenario, diary).agreement.tips, 1U);
    EXPECT_TRUE(diary.paid.empty());
}

TEST(UserActions, AreReadFromAScenario) {
    const std::string head = "topology.generator = \"ring\"\n[[action]]\nat = \"3 s\"\n";
    const auto scenario = scenario_from_toml(
        head + "kind = \"pay\"\nparticipant = 1\npayee = 2\namount = \"0.5\"\n", "x.toml");
    ASSERT_TRUE(scenario) << to_text(scenario.error());
    ASSERT_EQ(scenario->actions.size(), 1U);
    EXPECT_EQ(scenario->actions.front().amount, Amount{50'000'000});
    EXPECT_TRUE(check_scenario(*scenario));
    const auto text = scenario_to_toml(*scenario);
    EXPECT_THAT(text, HasSubstr("[[action]]\nkind = \"pay\"\nat = \"3 s\"\n"));

    const auto error_of = [&](const std::string& rest) {
        const auto wrong = scenario_from_toml(head + rest, "x.toml");
        if (!wrong) return to_text(wrong.error());
        const auto checked = check_scenario(*wrong);
        return checked ? std::string{} : to_text(checked.error());
    };
    EXPECT_THAT(error_of(""), HasSubstr("this action has no 'kind'"));
    EXPECT_THAT(error_of("kind = \"steal\""), HasSubstr("write one of"));
    EXPECT_THAT(error_of("kind = \"mine\"\nparticipant = 10"),
                HasSubstr("there is no participant 10"));
    EXPECT_THAT(error_of("kind = \"pay\"\nparticipant = 1\npayee = 1"),
                HasSubstr("it would pay itself"));
    EXPECT_THAT(error_of("kind = \"pay\"\npayee = 1\namount = 0"), HasSubstr("it is 0"));
    EXPECT_THAT(error_of("kind = \"pay\"\npayee = 1\nowner = 2"), HasSubstr("has no owner"));
    EXPECT_THAT(error_of("kind = \"hand\"\npayee = 1\nowner = 10"),
                HasSubstr("no such participant"));
}

}  // namespace
}  // namespace bezant::sim
