// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>

#include "tests/unit/class/test_class.hpp"

namespace bezant::web {
namespace {

TEST(ClassCheats, WallHearsWhoTriedEachCheatBeforeItsRefusals) {
    TestClass room;
    room.begin(10, 4);
    room.pay(1, 2);
    ASSERT_TRUE(room.settle());
    for (const std::string cheat : {"forge", "inflate", "tamper", "twice"}) {
        // The second student may make the very same block.
        for (const std::size_t who : {5U, 8U}) {
            room.journal.clear();
            room.act(who, {{"kind", cheat}, {"to", 6}, {"also", 7}});
            room.run(seconds(6));
            const auto tried = room.events("cheat");
            ASSERT_EQ(tried.size(), 1U) << cheat;
            EXPECT_EQ(tried[0].at("who"), who);
            EXPECT_EQ(tried[0].at("cheat"), json::value(cheat));
            const std::string what = cheat == "forge" || cheat == "twice" ? "payment" : "block";
            EXPECT_TRUE(std::ranges::any_of(room.events(what + "Refused"), [&](const auto& each) {
                return each.at(what) == tried[0].at(what);
            })) << cheat;
            EXPECT_LT(room.journal.find(R"("kind":"cheat")"), room.journal.find("Refused"));
            EXPECT_THAT(room.shown(who, "/cheat/refusers").as_array(), testing::Contains(4));
        }
    }
}

TEST(ClassCheats, StudentWithOneNeighbourMakesARace) {
    TestClass room;
    room.begin(10, 4);
    ASSERT_EQ(room.shown(5, "/ledger/neighbours"), json::array{4});
    room.act(5, {{"kind", "twice"}, {"to", 8}, {"also", 6}});
    room.run(seconds(8));
    for (const std::size_t payee : {8U, 6U})
        EXPECT_EQ(room.shown(payee, "/ledger/payments/0/waits"), true);
    EXPECT_EQ(room.shown(6, "/status/heard"), 0);
    ASSERT_TRUE(room.settle(7));
    EXPECT_EQ(room.balance(6), bezants(11));
    EXPECT_EQ(room.balance(8), bezants(10));
    EXPECT_EQ(room.balance(5), bezants(9));
}

TEST(ClassCheats, DoubleSpendDoesNotCrossACut) {
    TestClass room;
    room.begin(10, 5);
    room.command({{"kind", "split"}});
    room.run(seconds(1));
    room.act(5, {{"kind", "twice"}, {"to", 8}, {"also", 6}});
    room.run(seconds(8));
    EXPECT_EQ(room.shown(6, "/ledger/waiting"), 0);
    EXPECT_EQ(room.shown(5, "/cheat/verdicts/0"), "conflict");
}

TEST(ClassCheats, NeighboursWhoCheatAtOnceBothGetAnAnswer) {
    for (const int apart : {0, 150, 400}) {
        TestClass room;
        room.begin(2, 4);
        room.act(0, {{"kind", "inflate"}});
        room.run(milliseconds(apart));
        room.act(1, {{"kind", "inflate"}});
        room.run(seconds(1));
        EXPECT_EQ(room.shown(0, "/cheat/refusers"), json::array{1});
        EXPECT_EQ(room.shown(1, "/cheat/refusers"), json::array{0});
    }
}

TEST(ClassCheats, CheaterWhoseOnlyNeighbourIsAwayGetsAnAnswer) {
    TestClass room;
    room.begin(4, 4);
    room.device(1).is_frozen = true;
    room.act(3, {{"kind", "inflate"}});
    room.run(seconds(3));
    EXPECT_EQ(room.shown(3, "/cheat/verdicts/0"), "coinbase_overclaims");
    EXPECT_EQ(room.shown(3, "/cheat/refusers/0"), 0);
    EXPECT_EQ(room.events("cheat").size(), 1U);
}

TEST(ClassCheats, RestartNeitherLosesACheatNorCountsItTwice) {
    TestClass room;
    room.begin(3, 4);
    room.act(2, {{"kind", "forge"}, {"to", 1}});
    room.run(milliseconds(100));
    room.restart();
    room.run(seconds(4));
    EXPECT_EQ(room.shown(2, "/cheat/verdicts/0"), "bad_signature");
    EXPECT_EQ(room.events("cheat").size(), 1U);
}

}  // namespace
}  // namespace bezant::web
