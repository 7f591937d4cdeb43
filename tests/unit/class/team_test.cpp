// SPDX-License-Identifier: Apache-2.0
#include "tests/unit/class/test_class.hpp"

namespace bezant::web {
namespace {

/// Student 1 leads and finds no block. It has paid student 2, who does not mine.
class ClassTeam : public testing::Test {
protected:
    ClassTeam() { room.begin(5, 6); }

    void lead() {
        room.command({{"kind", "weight"}, {"student", room.key(1)}, {"weight", 0}});
        room.act(1, {{"kind", "lead"}});
        room.run(seconds(1));
    }
    [[nodiscard]] std::uint32_t height() {
        return room.team().at("height").to_number<std::uint32_t>();
    }
    void expect_to_win() {
        ASSERT_TRUE(room.run_until([&] { return height() > room.height(0) + 1; }));
        room.run(seconds(1));
        room.act(1, {{"kind", "publish"}});
        ASSERT_TRUE(room.settle());
        EXPECT_EQ(room.balance(2), bezants(10));
        EXPECT_EQ(room.shown(1, "/cheat/confirmations/0"), 0);
        EXPECT_NE(room.shown(1, "/cheat/confirmations/1"), 0);
        EXPECT_EQ(room.team(), nullptr);
    }

public:
    TestClass room;
};

TEST_F(ClassTeam, MemberTakesBackWhatWasPaidWithAReward) {
    room.pay(1, 0, "10");
    ASSERT_TRUE(room.settle(1));
    ASSERT_TRUE(room.settle());
    room.pay(1, 2, "5");
    ASSERT_TRUE(room.settle());
    lead();
    room.act(3, {{"kind", "follow"}});
    expect_to_win();
}

TEST_F(ClassTeam, LateMemberTakesBackWhatWasPaidWithChange) {
    for (const std::size_t to : {0U, 4U, 2U}) room.pay(1, to);
    ASSERT_TRUE(room.settle());
    lead();
    room.join("Late");
    room.act(5, {{"kind", "follow"}});
    expect_to_win();
}

TEST_F(ClassTeam, WallShowsTheRaceButNoSecretBlock) {
    ASSERT_TRUE(room.settle());
    const std::uint32_t fork = room.height(0);
    room.pay(1, 2);
    ASSERT_TRUE(room.settle());
    const std::size_t shown = room.chronicle().blocks().size();
    lead();
    room.act(3, {{"kind", "follow"}});
    ASSERT_TRUE(room.run_until([&] { return height() > fork + 3; }));
    EXPECT_EQ(room.team().at("forkHeight"), fork);
    EXPECT_EQ(room.shown(4, "/status/team/members"), (json::array{1, 3}));
    EXPECT_EQ(room.chronicle().blocks().size(), shown);
}

TEST_F(ClassTeam, LockedScreensAndAReloadLoseNoBlock) {
    room.pay(1, 2);
    ASSERT_TRUE(room.settle());
    lead();
    room.act(3, {{"kind", "follow"}});
    ASSERT_TRUE(room.run_until([&] { return height() > 2; }));
    const std::uint32_t before = height();
    room.device(1).is_frozen = room.device(3).is_frozen = true;
    room.run(seconds(300));
    room.device(3).is_frozen = false;
    room.forget_blocks(1);
    room.run(seconds(1));
    for (const std::size_t who : {1U, 3U})
        EXPECT_GE(room.shown(who, "/secretHeight").to_number<std::uint32_t>(), before);
    expect_to_win();
}

TEST_F(ClassTeam, LeavingAndJoiningWithinAMomentDoesNotStallIt) {
    room.pay(1, 2);
    lead();
    room.act(3, {{"kind", "follow"}});
    for (const int apart : {50, 0, 100, 0}) {
        room.act(3, {{"kind", "leave"}});
        room.run(milliseconds(apart));
        room.act(3, {{"kind", "follow"}});
    }
    expect_to_win();
}

TEST_F(ClassTeam, ChainArrivesThoughTheLeaderLocksAfterPublishing) {
    room.pay(1, 2);
    lead();
    room.act(3, {{"kind", "follow"}});
    ASSERT_TRUE(room.run_until([&] { return height() > 2; }));
    room.act(1, {{"kind", "publish"}});
    room.run(milliseconds(50));
    room.device(1).is_frozen = true;
    room.run(seconds(1));
    EXPECT_GT(room.height(3), 2U);
}

TEST_F(ClassTeam, RestartEndsItAndAnotherCanBegin) {
    room.pay(1, 2);
    ASSERT_TRUE(room.settle());
    lead();
    room.act(3, {{"kind", "follow"}});
    room.run(seconds(5));
    room.restart();
    room.run(seconds(1));
    EXPECT_EQ(room.shown(3, "/secretHeight"), nullptr);
    EXPECT_EQ(room.shown(3, "/status/endedTeam"),
              (json::object{{"leader", 1}, {"isByRestart", true}}));
    lead();
    EXPECT_EQ(room.shown(3, "/status/endedTeam"), nullptr);
    room.act(3, {{"kind", "follow"}});
    expect_to_win();
    room.restart();
    EXPECT_EQ(page_json(room.room().wall()).at("endedTeam"), nullptr);
}

TEST_F(ClassTeam, RestartIsNotBlamedForOneThatGaveUp) {
    room.pay(1, 2);
    lead();
    room.act(1, {{"kind", "leave"}});
    room.run(seconds(1));
    room.restart();
    EXPECT_EQ(page_json(room.room().wall()).at("endedTeam"),
              (json::object{{"leader", 1}, {"isByRestart", false}}));
}

TEST_F(ClassTeam, ItEndsWhenItsAbsentLeaderIsRemoved) {
    room.pay(1, 2);
    lead();
    room.device(1).is_frozen = true;
    room.run(seconds(12));
    room.command({{"kind", "remove"}, {"student", room.key(1)}});
    EXPECT_EQ(room.team(), nullptr);
}

}  // namespace
}  // namespace bezant::web
