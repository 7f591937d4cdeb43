// SPDX-License-Identifier: Apache-2.0
// What a child process and a browser's worker both do.
#include "web/run_host.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <string>

#include "core/crypto/base64.hpp"
#include "study/report/run_ledger.hpp"

namespace bezant::web {
namespace {

using testing::HasSubstr;
using Texts = std::map<std::string, std::string>;

std::string choice_with(std::string_view scenario, const json::array& settings,
                        const Texts& texts) {
    json::array files;
    for (const auto& [name, text] : texts)
        files.push_back(json::object{{"name", name}, {"base64", base64(text)}});
    return json_text(
        json::object{{"scenario", scenario}, {"settings", settings}, {"files", files}});
}

class Host : public testing::Test {
protected:
    json::value part() { return json_or_null(host_.answer("/api/run?run=1", "").body); }
    std::string refusal(const std::string& choice) {
        const Reply reply = host_.answer("/api/run", choice);
        EXPECT_EQ(reply.status, 400U);
        return reply.body;
    }

    RunHost host_{loader_of_requests(KeptFiles{nullptr}, {})};
};

TEST_F(Host, ShowsTheBeginningAndEndsAsARunInOnePiece) {
    ASSERT_EQ(host_.answer("/api/run", choice_with("classroom", {"seed=4"}, {})).status, 200U);
    for (int i = 0; i < 50; ++i) ASSERT_TRUE(host_.advance());
    EXPECT_FALSE(part().at("events").as_array().empty());
    EXPECT_FALSE(part().at("isOver").as_bool());
    EXPECT_EQ(host_.answer("/api/ledger?run=1", "").status, 409U);
    while (host_.advance()) {
    }
    EXPECT_FALSE(host_.advance());

    const auto setup = load_run({.scenario = "classroom", .settings = {"seed=4"}},
                                {.files = KeptFiles{nullptr}.reader()});
    sim::World world{setup->scenario, setup->graph};
    world.keep_history();
    EXPECT_EQ(std::string{part().at("result").at("digest").as_string()}, world.run()->digest);
    const Bytes ledger = report::ledger_file_of(world);
    EXPECT_EQ(host_.answer("/api/ledger?run=1", "").body,
              std::string(ledger.begin(), ledger.end()));
}

TEST_F(Host, ReadsTheVisitorsFilesWhateverFolderTheScenarioNames) {
    const Texts files{
        {"mine.toml", "names = 'lists\\class.txt'\n[topology]\nfile = \"/nets/three.edges\"\n"},
        {"three.edges", "0 1\n1 2\n"},
        {"class.txt", std::string{"\xff\xfeZ\0o\0\xeb\0\n\0X\0\n\0Y\0", 16}}};
    const Reply reply = host_.answer("/api/run", choice_with("mine.toml", {}, files));
    ASSERT_EQ(reply.status, 200U) << reply.body;
    const json::value people = part().at("world").at("participants");
    EXPECT_EQ(people.as_array().size(), 3U);
    EXPECT_EQ(people.at(0).at("name"), "Zoë");
}

TEST(ClassList, IsReadAsASpreadsheetSavesIt) {
    const auto names = [](const std::string& text) {
        const Choice choice{.scenario = "classroom",
                            .settings = {"names=Class.CSV"},
                            .files = {{"Class.CSV", {text.begin(), text.end()}}}};
        return load_run(choice, {.files = KeptFiles{nullptr}.reader()}).value().labels;
    };
    for (const char* text : {"Al Ax\nBo By\nCy Cz\n", "Full name\r\nAl Ax\r\n\r\nBo By\r\nCy Cz",
                             "1,Al,Ax\n2,Bo,By\n3,Cy,Cz\n,,\n",
                             "Nr;Vorname;Nachname;Mail\n1;Al;Ax;a@x\n2;Bo;By;\n3;Cy;Cz;c@z\n"})
        EXPECT_THAT(names(text), testing::ElementsAre("Al Ax", "Bo By", "Cy Cz")) << text;
    EXPECT_THAT(names("\"Ax, Al\"\n\"By, Bo\"\nCy\n"),
                testing::ElementsAre("Ax, Al", "By, Bo", "Cy"));
}

TEST_F(Host, WarnsOfNamesThatAreLeftOut) {
    const Texts files{{"three.edges", "0 1\n1 2\n"}, {"class.txt", "A\nB\nC\nD\n"}};
    const std::string choice =
        choice_with("classroom", {"topology=three.edges", "names=class.txt"}, files);
    ASSERT_EQ(host_.answer("/api/run", choice).status, 200U);
    EXPECT_EQ(part().at("world").at("warnings"),
              json::array{"class.txt has 4 names, and only the first 3 take part"});
}

TEST_F(Host, AsksForAFileThatWasNotDropped) {
    EXPECT_THAT(refusal(choice_with("mine.toml", {}, {})), HasSubstr("drop its file"));
    EXPECT_THAT(refusal(choice_with("classroom", {"names=class.txt"}, {{"other.txt", "Ann"}})),
                HasSubstr("drop the file"));
    EXPECT_FALSE(host_.advance());
}

TEST_F(Host, RefusesFilesBeyondTheLimits) {
    Texts many;
    for (char name = 'a'; name <= 'i'; ++name) many[{name}] = "";
    EXPECT_THAT(refusal(choice_with("classroom", {}, many)), HasSubstr("at most 8"));
    EXPECT_THAT(refusal(choice_with("classroom", {}, {{"a/b", ""}})),
                HasSubstr("without a folder"));
    EXPECT_THAT(refusal(R"({"scenario": "a", "files": [{"name": "a", "base64": "?"}]})"),
                HasSubstr("Base64"));
    const std::string half(visitor_bytes_max / 2, 'x');
    EXPECT_THAT(refusal(choice_with("classroom", {}, {{"a", half}, {"b", half + "x"}})),
                HasSubstr("more than 8 MB"));
    const std::string largest = choice_with("classroom", {}, {{"a", half}, {"b", half}});
    EXPECT_LT(largest.size(), choice_bytes_max);
    EXPECT_EQ(host_.answer("/api/run", largest).status, 200U);
}

TEST_F(Host, RefusesCalculationsThatMakeNoSense) {
    ASSERT_EQ(host_.answer("/api/run", choice_with("classroom", {}, {})).status, 200U);
    const auto refusal_of = [&](std::string_view path, const json::object& request) {
        const Reply reply = host_.answer(path, json_text(request));
        EXPECT_EQ(reply.status, 400U);
        return reply.body;
    };
    EXPECT_THAT(refusal_of("/api/hash", {{"text", 1}}), HasSubstr("'text'"));
    for (const std::string& header : {std::string{"00"}, std::string(160, '0')})
        EXPECT_THAT(refusal_of("/api/attempts", {{"header", header}, {"first", 0}, {"count", 1}}),
                    HasSubstr("'header'"));
    EXPECT_THAT(
        refusal_of("/api/sign", {{"payer", 0}, {"payee", 10}, {"amount", 1}, {"signer", 0}}),
        HasSubstr("from 0 to 9"));
    EXPECT_THAT(
        refusal_of("/api/verify", {{"payer", 0}, {"payee", 1}, {"amount", 1}, {"signature", "ab"}}),
        HasSubstr("128"));
    EXPECT_THAT(refusal_of("/api/path", {{"block", 1}, {"payment", 0}}), HasSubstr("'block'"));
    EXPECT_THAT(refusal_of("/api/path", {{"block", 0}, {"payment", 0}}),
                HasSubstr("no such payment"));
}

TEST_F(Host, SweepsSeedsAndCountsThoseThatBreakOff) {
    const json::object choice{
        {"scenario", "majority"}, {"seeds", 12}, {"settings", json::array{"virtual_time_max=3h"}}};
    ASSERT_EQ(host_.answer("/api/run", json_text(choice)).status, 200U);
    while (host_.advance()) {
    }
    const json::value sweep = part();
    const auto failed = sweep.at("failed").to_number<int>();
    EXPECT_TRUE(sweep.at("isOver").as_bool());
    EXPECT_TRUE(failed > 0 && failed < 12) << failed;
    EXPECT_EQ(sweep.at("seeds").to_number<int>() + failed, 12);
    EXPECT_EQ(sweep.at("measures").at(0).at("name"), "success");
}

TEST_F(Host, SweepWithoutStaleBlocksDoesNotSayZeroToZero) {
    const json::array settings{"workload.kind=stream",
                               "workload.blocks=10",
                               "workload.payments_per_1000_seconds=0",
                               "participant.ping_interval=0",
                               "network.proof_of_work=sampled",
                               "network.hashes_per_block=100000000"};
    const json::object choice{{"scenario", "classroom"}, {"seeds", 4}, {"settings", settings}};
    ASSERT_EQ(host_.answer("/api/run", json_text(choice)).status, 200U);
    while (host_.advance()) {
    }
    const json::value stale = part().at("measures").at(0);
    ASSERT_EQ(stale.at("name"), "stale_share");
    const json::value& shown = stale.at("shown");
    ASSERT_EQ(double_from_json(shown.at("mean")).value_or(-1), 0.0);
    // Wilson's interval for none of 40 blocks ends at 1.96² / (40 + 1.96²).
    EXPECT_NEAR(double_from_json(shown.at("interval").at(1)).value_or(-1), 0.0876, 0.01);
}

TEST_F(Host, SaysThatAFailedRunHasNoReport) {
    ASSERT_EQ(
        host_.answer("/api/run", choice_with("classroom", {"virtual_time_max=1s"}, {})).status,
        200U);
    while (host_.advance()) {
    }
    EXPECT_THAT(host_.answer("/api/report?run=1", "").body, HasSubstr("broke off"));
}

}  // namespace
}  // namespace bezant::web
