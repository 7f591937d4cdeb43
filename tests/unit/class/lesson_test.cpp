// SPDX-License-Identifier: Apache-2.0
// What the tasks of a lesson show, and what real rooms do to a class.
#include <gmock/gmock.h>

#include "core/chain/ledger_verification.hpp"
#include "tests/unit/class/test_class.hpp"

namespace bezant::web {
namespace {

using testing::HasSubstr;

TEST(ClassLesson, PaymentWaitsUntilTheClassMines) {
    TestClass room;
    room.begin(10, 2);
    room.pay(5, 7, " 2,50");
    room.set_mining(true);
    room.run(seconds(30));
    EXPECT_EQ(room.shown(7, "/ledger/waiting"), 1);
    EXPECT_EQ(room.shown(5, "/status/heard"), 10);
    EXPECT_EQ(room.height(7), 0U);
    room.set_mining(false);
    room.command({{"kind", "task"}, {"task", 3}});
    ASSERT_TRUE(room.settle());
    EXPECT_EQ(room.balance(7), Amount{1'250'000'000});
    std::uint64_t sum = 0;
    for (std::size_t who = 0; who < 10; ++who) sum += room.balance(who).value;
    EXPECT_EQ(sum, bezants(100 + 10 * room.height(0)).value);
    DirectVerifier signatures;
    EXPECT_TRUE(verify_ledger(as_bytes(room.host().answer("/api/ledger").body), signatures));
    EXPECT_THAT(room.host().answer("/api/report").body, HasSubstr("12.50"));
}

TEST(ClassLesson, BankDoesWhatTheTeacherSays) {
    TestClass room;
    room.begin(2, 1);
    const json::value payment{{"kind", "bank"}, {"to", 1}, {"amount", "4"}};
    const auto after = [&](std::size_t who) {
        room.run(seconds(1));
        return room.shown(who, "/status/bank/balance");
    };
    room.act(0, payment);
    EXPECT_EQ(after(1), bezants(14).value);
    room.command({{"kind", "undo"}});
    EXPECT_EQ(after(1), bezants(10).value);
    room.command({{"kind", "freeze"}, {"student", room.key(0)}, {"isOn", true}});
    room.act(0, payment);
    EXPECT_EQ(after(0), bezants(10).value);
    EXPECT_EQ(room.shown(0, "/bankRefusal"), "The bank has frozen your account");
    room.command({{"kind", "balance"}, {"student", room.key(1)}, {"amount", 0}});
    EXPECT_EQ(after(1), 0);
    EXPECT_EQ(room.balance(1), bezants(10));
}

TEST(ClassLesson, EachCheatMeetsItsRuleAndTheCheaterStays) {
    TestClass room;
    room.begin(10, 4);
    room.pay(1, 2);
    ASSERT_TRUE(room.settle());
    const std::vector<std::pair<const char*, std::string>> cheats{
        {"forge", "bad_signature"},
        {"inflate", "coinbase_overclaims"},
        {"tamper", "insufficient_work"}};
    for (const auto& [cheat, rule] : cheats) {
        room.act(3, {{"kind", cheat}, {"to", 8}});
        room.run(seconds(6));
        EXPECT_EQ(room.shown(3, "/cheat/verdicts"), (json::array{rule, rule, rule}));
        EXPECT_EQ(room.shown(9, "/ledger/refused/0/rule"), json::value(rule));
        EXPECT_EQ(room.shown(3, "/ledger/neighbours"), (json::array{2, 4, 9}));
        EXPECT_TRUE(room.has_recorded(rule));
    }
    room.act(3, {{"kind", "twice"}, {"to", 6}, {"also", 7}});
    ASSERT_TRUE(room.settle());
    EXPECT_EQ(room.balance(6).value + room.balance(7).value, bezants(21).value);
    EXPECT_EQ(room.balance(8), bezants(10));
    EXPECT_TRUE(room.has_recorded("doubleSpend"));
}

TEST(ClassLesson, CutMakesTwoLedgersAndHealingOne) {
    TestClass room;
    room.begin(10, 5);
    room.command({{"kind", "split"}});
    room.set_mining(true);
    ASSERT_TRUE(room.run_until([&] { return room.height(0) > 2 && room.height(4) > 2; }));
    EXPECT_NE(room.shown(0, "/ledger/chain/0"), room.shown(4, "/ledger/chain/0"));
    EXPECT_EQ(std::ranges::count(room.state().students, true, &Student::is_beyond_split), 5);
    room.command({{"kind", "heal"}});
    EXPECT_TRUE(room.settle());
}

TEST(ClassLesson, TeamWithMostOfTheHashRateTakesAPaymentBack) {
    TestClass room;
    room.begin(6, 6);
    room.command({{"kind", "weight"}, {"student", room.key(5)}, {"weight", 10}});
    // The second payment spends the change of the first, in the same block.
    room.pay(1, 3);
    room.pay(1, 2, "5");
    ASSERT_TRUE(room.settle());
    ASSERT_EQ(room.balance(2), bezants(15));
    room.act(1, {{"kind", "lead"}});
    EXPECT_FALSE(room.try_to(1, {{"kind", "publish"}}));
    room.run(seconds(1));
    room.act(5, {{"kind", "follow"}});
    room.act(0, {{"kind", "mine"}, {"isOn", true}});
    const auto leads = [&] {
        return room.shown(1, "/secretHeight").to_number<std::uint32_t>() > room.height(0) + 4;
    };
    ASSERT_TRUE(room.run_until(leads));
    EXPECT_LE(room.chronicle().blocks().size(), room.height(0) + 1);
    room.act(1, {{"kind", "publish"}});
    ASSERT_TRUE(room.settle());
    EXPECT_EQ(room.balance(2), bezants(10));
    EXPECT_EQ(room.balance(3), bezants(11));
    EXPECT_EQ(room.shown(5, "/secretHeight"), nullptr);
}

TEST(ClassLesson, LeaderPublishesALongChain) {
    TestClass room;
    room.begin(3, 6);
    room.pay(1, 2);
    room.act(1, {{"kind", "lead"}});
    ASSERT_TRUE(
        room.run_until([&] { return room.shown(1, "/secretHeight").to_number<int>() > 60; }));
    room.act(1, {{"kind", "publish"}});
    room.run(seconds(8));
    EXPECT_GT(room.height(2), 60U);
}

TEST(ClassRooms, ClassAgreesWhateverPhonesAndProgramDo) {
    constexpr std::size_t students = 7;
    for (std::uint64_t seed = 1; seed <= 3; ++seed) {
        Random random{seed};
        TestClass room{seed};
        room.begin(students, 3);
        for (int step = 0; step < 40; ++step) {
            const std::size_t who = random.index_below(students);
            const auto what = random.below(8);
            if (what == 0) room.reload(who);
            if (what == 1) room.device(who).is_frozen = !room.device(who).is_frozen;
            if (what == 2) room.restart();
            if (what == 3) room.command({{"kind", random.chance(1, 2) ? "split" : "heal"}});
            // A phone that is away refuses, as it should.
            std::ignore = room.try_to(who, {{"kind", "mine"}, {"isOn", true}});
            std::ignore = room.try_to(
                who,
                {{"kind", "pay"}, {"to", (who + 1) % students}, {"amount", ".1"}, {"fee", "0.01"}});
            room.run(milliseconds(random.between(50, 3'000)));
        }
        for (std::size_t who = 0; who < students; ++who) {
            room.device(who).is_frozen = false;
            room.reload(who);
        }
        room.command({{"kind", "heal"}});
        room.run(seconds(2));
        ASSERT_TRUE(room.settle()) << seed;
        std::uint64_t sum = 0;
        for (std::size_t who = 0; who < students; ++who) sum += room.balance(who).value;
        EXPECT_EQ(sum, bezants(10 * (students + room.height(0))).value) << seed;
    }
}

TEST(ClassRooms, MiningOutlastsAReload) {
    TestClass room;
    room.begin(2, 3);
    room.act(0, {{"kind", "mine"}, {"isOn", true}});
    room.run(milliseconds(50));
    room.reload(0);
    EXPECT_TRUE(room.run_until([&] { return room.height(1) > 2; }));
}

TEST(ClassRooms, AmountThatMayMeanAThousandIsRefused) {
    TestClass room;
    room.begin(2, 2);
    EXPECT_FALSE(room.try_to(0, {{"kind", "pay"}, {"to", 1}, {"amount", "1,000"}, {"fee", "0"}}));
    EXPECT_FALSE(room.try_to(0, {{"kind", "pay"}, {"to", 1}, {"amount", "1.000"}, {"fee", "0"}}));
    room.pay(0, 1, "0,125");
}

TEST(ClassWallet, DoubleSpendLeavesMoneyToPayWith) {
    TestClass room;
    room.begin(4, 4);
    room.pay(1, 0);
    room.act(1, {{"kind", "twice"}, {"to", 2}, {"also", 3}});
    room.pay(1, 0, "5");
    ASSERT_TRUE(room.settle());
    EXPECT_GE(room.balance(1), bezants(3));
}

TEST(ClassWallet, RefusalSaysWhyTheBalanceCannotBeSpentAndWhen) {
    TestClass room;
    room.begin(3, 3);
    const auto refusal = [&](std::size_t who, const char* amount) {
        const auto paid =
            room.try_to(who, {{"kind", "pay"}, {"to", 2}, {"amount", amount}, {"fee", "0.01"}});
        return paid ? "paid" : paid.error().what + ". " + paid.error().advice;
    };
    EXPECT_THAT(refusal(0, "10"), HasSubstr("The fee comes on top"));
    room.pay(0, 1, "8");
    room.run(seconds(2));
    EXPECT_THAT(refusal(0, "5"), HasSubstr("2.00 BZT just now. What you have paid is gone"));
    EXPECT_THAT(refusal(1, "15"), HasSubstr("8.00 BZT that others have sent you count once"));
    const auto mine_one = [&](std::size_t who) {
        for (const std::uint32_t before = room.height(who); room.height(who) == before;)
            for (int count = 0; count < 20; ++count) room.act(who, {{"kind", "attempt"}});
        room.run(seconds(2));
    };
    mine_one(0);
    const std::uint32_t wait = room.chronicle().archive().parameters().coinbase_maturity - 1;
    for (std::uint32_t left = wait; left > 0; --left) {
        EXPECT_THAT(refusal(0, "5"),
                    HasSubstr("10.00 BZT after " + std::to_string(left) + " more"));
        mine_one(1);
    }
    EXPECT_EQ(refusal(0, "5"), "paid");
}

TEST(ClassRooms, AnyClassIsCutIntoHalvesThatOneLinkHeals) {
    for (const std::size_t students : {2U, 7U, 13U}) {
        TestClass room;
        room.begin(students, 5);
        room.command({{"kind", "split"}});
        const auto beyond = [&] {
            return static_cast<std::size_t>(
                std::ranges::count(room.state().students, true, &Student::is_beyond_split));
        };
        EXPECT_EQ(beyond(), students / 2);
        room.command({{"kind", "cut"}, {"one", 0}, {"other", 1}, {"isOn", false}});
        EXPECT_EQ(beyond(), 0U);
    }
}

// Seat 1 is between seats 0 and 3, so the second cut is of the link that bypasses it.
TEST(ClassRooms, LockedPhoneDoesNotBridgeACut) {
    for (const Seat other : {1U, 3U}) {
        TestClass room;
        room.begin(4, 5);
        room.device(1).is_frozen = true;
        room.run(seconds(12));
        room.command({{"kind", "cut"}, {"one", 0}, {"other", other}, {"isOn", true}});
        room.act(0, {{"kind", "mine"}, {"isOn", true}});
        ASSERT_TRUE(room.run_until([&] { return room.height(2) > 1; }));
        EXPECT_EQ(room.height(3), 0U) << other;
        room.device(0).is_frozen = true;
        room.run(seconds(20));
        EXPECT_EQ(room.height(3), 0U) << other;
    }
}

TEST(ClassRooms, TaskOfTheTeamBeginsWithAWholeNetwork) {
    TestClass room;
    room.begin(4, 5);
    room.command({{"kind", "split"}});
    room.command({{"kind", "task"}, {"task", team_task}});
    EXPECT_TRUE(room.settle());
}

TEST(ClassRooms, LateStudentIsPaidAndMines) {
    TestClass room;
    room.begin(3, 3);
    ASSERT_TRUE(room.settle());
    room.join("Late");
    room.pay(1, 3);
    ASSERT_TRUE(room.settle(3));
    EXPECT_EQ(room.balance(3).value % bezants(10).value, bezants(1).value);
    EXPECT_GT(room.balance(3), bezants(20));
}

TEST(ClassRooms, LockedPhoneDoesNotCutTheNetwork) {
    TestClass room;
    room.begin(10, 2);
    room.device(3).is_frozen = true;
    room.run(seconds(12));
    room.pay(0, 5);
    room.run(seconds(10));
    EXPECT_EQ(room.shown(0, "/status/heard"), 9);
}

TEST(ClassRooms, NewProgramShowsTheSameHistory) {
    TestClass room;
    room.begin(4, 4);
    room.pay(1, 2);
    ASSERT_TRUE(room.settle());
    room.act(1, {{"kind", "inflate"}});
    room.run(seconds(5));
    const auto history = [&] {
        json::value part = json_or_null(room.host().answer("/api/run").body);
        part.as_object().erase("now");
        part.as_object().erase("world");
        return json_text(part);
    };
    const std::string before = history();
    room.restart();
    EXPECT_EQ(history(), before);
}

TEST(ClassRooms, PhonesKeepTheLedgerThatTheProgramHasLost) {
    TestClass room;
    room.begin(3, 3);
    room.pay(1, 2);
    ASSERT_TRUE(room.settle());
    room.journal.clear();
    room.restart();
    for (std::size_t who = 0; who < 3; ++who) room.reload(who);
    room.run(seconds(1));
    EXPECT_EQ(room.balance(2), bezants(11));
    EXPECT_TRUE(room.run_until([&] { return room.agree(); }));
}

TEST(ClassRooms, PauseStopsMiningAndMessages) {
    TestClass room;
    room.begin(4, 3);
    room.set_mining(true);
    room.pay(1, 2);
    room.command({{"kind", "pause"}, {"isOn", true}});
    room.run(seconds(1));
    const json::value before = room.shown(2, "/ledger");
    room.run(seconds(120));
    EXPECT_EQ(room.shown(2, "/ledger"), before);
    room.command({{"kind", "pause"}, {"isOn", false}});
    room.run(seconds(1));
    EXPECT_TRUE(room.settle());
}

TEST(ClassRooms, SimulatedStudentsPayAndMineAndComeBack) {
    TestClass room;
    for (int count = 0; count < 3; ++count) room.command({{"kind", "simulate"}});
    room.begin(1, 3);
    ASSERT_TRUE(room.run_until([&] { return room.balance(0) > bezants(10); }));
    room.restart();
    const std::uint32_t before = room.height(0);
    EXPECT_TRUE(room.run_until([&] { return room.height(0) > before + 2; }));
    EXPECT_EQ(room.state().students.size(), 4U);
}

TEST(ClassRooms, SimulatedStudentsDoNotTakeTheInnerSeats) {
    TestClass room;
    for (int count = 0; count < 8; ++count) room.command({{"kind", "simulate"}});
    room.run(seconds(1));
    room.begin(2, 2);
    room.join("Late");
    for (int start = 0; start < 2; ++start) {
        room.run(seconds(1));
        EXPECT_EQ(room.shown(0, "/ledger/neighbours"), (json::array{1, 6, 7}));
        EXPECT_EQ(room.shown(1, "/ledger/neighbours"), (json::array{0, 2}));
        EXPECT_EQ(room.state().seat_of(room.phone(2).public_key()), 10U);
        room.restart();
    }
}

TEST(ClassRooms, HashRatesFollowTheWeightsAndThePace) {
    TestClass room;
    room.begin(3, 3);
    room.command({{"kind", "weight"}, {"student", room.key(0)}, {"weight", 2}});
    room.set_mining(true);
    room.run(seconds(2));
    EXPECT_EQ(room.shown(0, "/status/share"), 500);
    EXPECT_EQ(room.shown(1, "/status/rate"), room.shown(2, "/status/rate"));
    EXPECT_NEAR(room.shown(0, "/status/rate").to_number<double>(), 2'500'000, 1'000);
}

}  // namespace
}  // namespace bezant::web
