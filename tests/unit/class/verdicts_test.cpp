// SPDX-License-Identifier: Apache-2.0
// What phones, wall and report are told must agree with the phones' own ledgers.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include "tests/seeds.hpp"
#include "tests/unit/class/test_class.hpp"

namespace bezant::web {
namespace {

/// Returns the report with one bar in place of each run of tags.
std::string report_cells(TestClass& room) {
    std::string text;
    bool is_tag = false;
    for (const char letter : room.host().answer("/api/report").body) {
        if (letter == '<' && !text.ends_with('|')) text += '|';
        if (!is_tag && letter != '<' && letter != '\n') text += letter;
        is_tag = letter == '<' || (is_tag && letter != '>');
    }
    return text;
}

void expect_report_to_agree_with_phones(TestClass& room) {
    const std::string report = report_cells(room);
    for (std::size_t who = 0; who < room.size(); ++who) {
        const json::value deeds = room.shown(who, "/ledger/deeds");
        EXPECT_THAT(report, testing::HasSubstr(fmt::format(
                                "|Student {}|{}|{}|{}|", who, json_text(deeds.at("mined")),
                                json_text(deeds.at("paid")), to_text(room.balance(who)))));
        const std::size_t stale = deeds.at("stale").as_array().size();
        const std::string row = fmt::format("|Student {}|mined a block that the chain lacks|", who);
        EXPECT_TRUE(stale > 0 ? report.contains(fmt::format("{}{}|", row, stale))
                              : !report.contains(row))
            << row << stale;
    }
}

TEST(ClassVerdicts, DoubleSpendWaitsUntilABlockPaysOneOfTheTwo) {
    for (std::uint64_t seed = 1; seed <= bezant::test::seeds_to_try(10); ++seed) {
        SCOPED_TRACE(seed);
        TestClass room{seed};
        room.begin(5, 4);
        const std::size_t cheater = seed % 5;
        const std::array payees{(seed + 1) % 5, (seed + 2 + seed % 3) % 5};
        room.act(cheater, {{"kind", "twice"}, {"to", payees[0]}, {"also", payees[1]}});
        room.run(seconds(8));
        EXPECT_EQ(room.shown(cheater, "/cheat/waits"), true);
        EXPECT_EQ(room.events("cheat").at(0).at("rival"), room.events("paid").at(0).at("payment"));
        ASSERT_TRUE(room.settle(payees.at(seed % 2)));
        EXPECT_EQ(room.shown(cheater, "/cheat/waits"), false);
        for (const std::size_t which : {0U, 1U}) {
            EXPECT_EQ(room.shown(cheater, "/cheat/confirmations").at(which) != 0,
                      room.shown(payees.at(which), "/ledger/deeds/received") == 1);
        }
        expect_report_to_agree_with_phones(room);
    }
}

TEST(ClassVerdicts, ReportKeepsWhatATeamHasUndone) {
    for (std::uint64_t seed = 1; seed <= bezant::test::seeds_to_try(5); ++seed) {
        SCOPED_TRACE(seed);
        TestClass room{seed};
        room.begin(4, 6);
        room.act(3, {{"kind", "inflate"}});
        room.pay(1, 2);
        ASSERT_TRUE(room.settle());
        room.act(1, {{"kind", "lead"}});
        room.run(seconds(1));
        room.act(3, {{"kind", "follow"}});
        ASSERT_TRUE(
            room.run_until([&] { return index_in(room.team(), "height") > room.height(0) + 1; }));
        room.run(seconds(1));
        room.act(1, {{"kind", "publish"}});
        ASSERT_TRUE(room.settle());
        EXPECT_EQ(room.shown(2, "/status/stake"), room.shown(2, "/ledger/payments/0/id"));
        EXPECT_EQ(room.events("fault").at(0).at("payment"),
                  room.events("paid").at(0).at("payment"));
        room.restart();
        expect_report_to_agree_with_phones(room);
        EXPECT_THAT(report_cells(room),
                    testing::HasSubstr(
                        "|Student 3|tried to take too large a reward|1|Student 3|was in a team"));
    }
}

TEST(ClassVerdicts, PhonesOfOneSideHearTheSamePayment) {
    for (const std::size_t students : {2U, 5U, 10U}) {
        TestClass room;
        room.begin(students, 5);
        EXPECT_EQ(room.shown(0, "/status/side"), nullptr);
        room.command({{"kind", "split"}});
        room.run(seconds(1));
        room.pay(0, 1);
        room.run(seconds(8));
        for (std::size_t who = 0; who < students; ++who)
            EXPECT_EQ(room.shown(who, "/status/side"),
                      room.shown(who, "/ledger/waiting") == 1 ? 0 : 1);
    }
}

}  // namespace
}  // namespace bezant::web
