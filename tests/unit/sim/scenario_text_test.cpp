// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <string>

#include "sim/scenario_file.hpp"

namespace bezant::sim {
namespace {

using testing::HasSubstr;

std::string written_again(const std::string& text) {
    const auto scenario = scenario_from_toml(text, "written.toml");
    EXPECT_TRUE(scenario) << to_text(scenario.error()) << '\n' << text;
    return scenario ? scenario_to_toml(*scenario) : std::string{};
}

TEST(ScenarioText, OfTheDefaultsIsEmpty) { EXPECT_EQ(scenario_to_toml(Scenario{}), ""); }

TEST(ScenarioText, OfEveryBuiltInScenarioReadsAsTheSameScenario) {
    for (const BuiltInFile& file : built_in_files()) {
        if (!file.name.ends_with(".toml") || file.text.find("[workload]") == file.text.npos)
            continue;
        const auto scenario = scenario_from_toml(file.text, file.name);
        if (!scenario) continue;  // a plan
        const std::string text = scenario_to_toml(*scenario);
        EXPECT_EQ(written_again(text), text) << file.name;
    }
}

/// A value that this key can have besides its default.
std::string other_value(const ScenarioKey& key) {
    constexpr std::array<std::string_view, 18> candidates{
        "100000",     "1",        "3",          "4000",         "true",
        "false",      "0.25",     "\"0.25\"",   "[0.25, 0.75]", "\"2 s\"",
        "\"zipf:1\"", "\"test\"", "\"stream\"", "\"sampled\"",  "\"asert\"",
        "\"x\"",      "[1]",      "\"load\""};
    for (const std::string_view value : candidates) {
        Scenario scenario;
        if (value != key.default_text && set_scenario_key(scenario, key.path, value))
            return std::string{value};
    }
    const std::size_t last = key.type.rfind('"');  // one of these words: the last
    return key.type.substr(key.type.rfind('"', last - 1));
}

TEST(ScenarioText, HasEveryKeyThatIsNotAsByDefault) {
    for (const ScenarioKey& key : scenario_keys()) {
        Scenario scenario;
        const std::string value = other_value(key);
        ASSERT_TRUE(set_scenario_key(scenario, key.path, value)) << key.path << " = " << value;
        const std::string text = scenario_to_toml(scenario);
        EXPECT_THAT(text,
                    HasSubstr(fmt::format(
                        "{} = ", key.path == "link.latency" ? "link.latency_min" : key.path)));
        EXPECT_EQ(written_again(text), text);
    }
}

TEST(ScenarioText, HasKeysThatWereGivenTheirDefault) {
    Scenario scenario;
    EXPECT_FALSE(is_key_set(scenario, "link.loss"));
    ASSERT_TRUE(set_scenario_key(scenario, "link.loss", "0.0"));
    EXPECT_TRUE(is_key_set(scenario, "link.loss"));
    EXPECT_EQ(scenario_to_toml(scenario), "link.loss = 0.0\n");
}

TEST(ScenarioText, KnowsFieldsThatAProgramHasChanged) {
    Scenario scenario;
    scenario.link.loss = 5;
    EXPECT_TRUE(is_key_set(scenario, "link.loss"));
    EXPECT_FALSE(is_key_set(scenario, "link.jitter"));
}

TEST(ScenarioText, HasFaultsAndTextsWithAnyCharacters) {
    Scenario scenario;
    scenario.name = "a \"name\" with \\ and\na second line";
    scenario.faults = {
        {.kind = FaultKind::partition, .at = seconds(5), .participants = {0, 3}, .neighbour = {}},
        {.kind = FaultKind::heal, .at = seconds(9), .participants = {}, .neighbour = {}},
        {.kind = FaultKind::disconnect, .at = seconds(10), .participants = {1}, .neighbour = 2},
        {.kind = FaultKind::clock_skew,
         .at = seconds(11),
         .participants = {4},
         .neighbour = {},
         .skew = seconds(60)}};
    const std::string text = scenario_to_toml(scenario);
    const auto read = scenario_from_toml(text, "written.toml");
    ASSERT_TRUE(read) << to_text(read.error());
    EXPECT_EQ(read->name, scenario.name);
    ASSERT_EQ(read->faults.size(), 4U);
    EXPECT_EQ(read->faults[0].participants, (std::vector<std::uint32_t>{0, 3}));
    EXPECT_EQ(read->faults[1].kind, FaultKind::heal);
    EXPECT_EQ(read->faults[2].neighbour, 2U);
    EXPECT_EQ(read->faults[3].skew, seconds(60));
}

}  // namespace
}  // namespace bezant::sim
