// SPDX-License-Identifier: Apache-2.0
#include "tests/support/project_file.hpp"
#include "tests/unit/class/test_class.hpp"

namespace bezant::web {
namespace {

/// Runs for some seconds, in each step of which the saved ledger is this one.
void expect_saved_throughout(TestClass& room, const std::string& ledger) {
    for (int step = 0; step < 60; ++step) {
        ASSERT_TRUE(room.saved_ledger() == ledger) << step;
        room.run(room.step_time);
    }
}

TEST(ClassContinued, SimulatedStudentsDoNotLoseTheChain) {
    TestClass room;
    for (int count = 0; count < 5; ++count) room.command({{"kind", "simulate"}});
    room.run(seconds(1));
    room.begin(0, 3);
    room.run(seconds(30));
    room.command({{"kind", "task"}, {"task", 2}});
    room.run(seconds(5));
    room.command({{"kind", "pause"}, {"isOn", true}});
    room.run(seconds(1));
    const std::string before = room.saved_ledger();
    const BlockHash last = room.chronicle().archive().blocks()[room.chronicle().common_tip()].hash;
    const std::size_t shown = room.chronicle().blocks().size();
    room.restart();
    expect_saved_throughout(room, before);
    room.command({{"kind", "task"}, {"task", 3}});
    room.command({{"kind", "pause"}, {"isOn", false}});
    ASSERT_TRUE(room.run_until([&] { return room.chronicle().blocks().size() > shown; }));
    const BlockTree& blocks = room.chronicle().archive().blocks();
    EXPECT_EQ(blocks[room.chronicle().blocks()[shown]].header.previous, last);
}

/// Later releases may add members to objects.
bool has_all_of(const json::value& got, const json::value& expected) {
    if (expected.is_array())
        return std::ranges::equal(items_of(got), items_of(expected), has_all_of);
    if (!expected.is_object()) return got == expected;
    return std::ranges::all_of(expected.get_object(), [&](const auto& member) {
        return has_all_of(member_of(got, member.key()), member.value());
    });
}

TEST(ClassContinued, FolderOfBecb13aOpensWholeAndGoesOn) {
    const auto file = [](const std::string& name) {
        return project_file("tests/samples/becb13a/class/" + name);
    };
    TestClass room;
    room.state_file = file("class.json");
    room.journal = file("journal-1.jsonl") + file("journal-2.jsonl");
    room.restart();
    EXPECT_TRUE(
        has_all_of(json_or_null(state_file_of(room.state())), json_or_null(room.state_file)));
    const json::value shown = json_or_null(room.host().answer("/api/run").body);
    const json::value then = json_or_null(file("run.json"));
    for (const char* list : {"events", "blocks", "payments", "transfers"})
        EXPECT_TRUE(has_all_of(shown.at(list), then.at(list))) << list;
    EXPECT_TRUE(has_all_of(shown.at("world").at("links"), then.at("world").at("links")));
    room.join("Student 0");
    expect_saved_throughout(room, file("ledger.bzt"));
    EXPECT_EQ(room.height(0), 5U);
    room.command({{"kind", "pause"}, {"isOn", false}});
    room.command({{"kind", "task"}, {"task", 3}});
    EXPECT_TRUE(room.run_until([&] { return room.height(0) > 5; }));
    EXPECT_EQ(room.state().students.size(), 5U);
}

TEST(ClassContinued, NobodyMinesOrPaysAfterTheEndOfTheLesson) {
    TestClass room;
    for (int count = 0; count < 3; ++count) room.command({{"kind", "simulate"}});
    room.run(seconds(1));
    room.begin(0, 3);
    room.run(seconds(20));
    room.command({{"kind", "task"}, {"task", end_task}});
    room.run(seconds(5));
    const auto counts = [&] {
        return std::pair{room.events("mined").size(), room.events("paid").size()};
    };
    const auto before = counts();
    EXPECT_GT(before.first, 0U);
    room.restart();
    room.run(seconds(200));
    EXPECT_EQ(room.state().task, end_task);
    EXPECT_EQ(counts(), before);
}

TEST(ClassContinued, ChainOutlastsAllWhoMinedIt) {
    TestClass room;
    room.begin(3, 3);
    ASSERT_TRUE(room.settle());
    const std::string before = room.saved_ledger();
    for (std::size_t who = 0; who < 3; ++who) room.device(who).is_frozen = true;
    room.restart();
    expect_saved_throughout(room, before);
    room.step_time = milliseconds(200);
    for (const char* name : {"New", "Newer"}) room.join(name);
    expect_saved_throughout(room, before);
    EXPECT_EQ(room.shown(4, "/ledger/tip"), room.shown(0, "/ledger/tip"));
}

TEST(ClassContinued, PhonesWithoutBlocksGetThoseOfTheirSideOfACut) {
    TestClass room;
    room.begin(4, 5);
    room.command({{"kind", "split"}});
    room.set_mining(true);
    room.run_until([&] { return room.height(0) > 2 && room.height(1) > room.height(0); });
    room.set_mining(false);
    room.run(seconds(3));
    const json::array tips{room.shown(0, "/ledger/tip"), room.shown(1, "/ledger/tip")};
    room.device(3).is_frozen = true;
    room.restart();
    for (std::size_t who = 0; who < 3; ++who) room.forget_blocks(who);
    room.run(seconds(1));
    EXPECT_EQ((json::array{room.shown(2, "/ledger/tip"), room.shown(1, "/ledger/tip")}), tips);
}

TEST(ClassContinued, BlockOutlastsTheScreenOfItsFinder) {
    TestClass room;
    room.begin(3, 3);
    while (room.height(2) == 0) room.act(2, {{"kind", "attempt"}});
    room.run(room.step_time);
    room.device(2).is_frozen = true;
    room.run(seconds(12));
    EXPECT_TRUE(room.agree());
}

}  // namespace
}  // namespace bezant::web
