// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "core/base/random.hpp"
#include "core/text/toml_reader.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/region_model.hpp"

namespace bezant::sim {
namespace {

std::string times_over(std::string_view piece, std::size_t count) {
    std::string text;
    for (std::size_t i = 0; i < count; ++i) text += piece;
    return text;
}

std::string dotted_key(std::size_t parts, std::string_view part = "a") {
    return times_over(fmt::format("{}.", part), parts - 1) + std::string{part};
}

bool exceeds_toml_limits(const std::string& text) {
    const auto table = parse_toml(text);
    EXPECT_TRUE(table || table.error().kind == ErrorKind::too_large) << text.substr(0, 200);
    return !table;
}

TEST(TomlParser, RefusesKeysWithTooManyPartsWhereverTheyStand) {
    for (const std::string_view form :
         {"{} = 1.5", "[{}]", "[[{}]]", "x = {{ {} = 1 }}", "x = [{{ y = 0.5, {} = 1 }}]"}) {
        for (const std::string_view part : {"a", "1", " 'a.b' ", R"("\"")"}) {
            const auto text = [&](std::size_t parts) {
                return fmt::format(fmt::runtime(form), dotted_key(parts, part));
            };
            EXPECT_FALSE(exceeds_toml_limits(text(toml_key_parts_max)));
            EXPECT_TRUE(exceeds_toml_limits(text(toml_key_parts_max + 1)));
            EXPECT_TRUE(exceeds_toml_limits(text(100'000)));
        }
    }
}

TEST(TomlParser, RefusesDeepNesting) {
    for (const auto& [opening, closing] : {std::pair{"[\n", "]"}, std::pair{"{a=", "}"}}) {
        for (const std::size_t depth : {toml_nesting_max, toml_nesting_max + 1}) {
            const std::string text =
                fmt::format("x = {}1{}", times_over(opening, depth), times_over(closing, depth));
            EXPECT_EQ(exceeds_toml_limits(text), depth > toml_nesting_max);
        }
    }
}

TEST(TomlParser, CountsTheDotsOfKeysAndNotOfValues) {
    for (const std::string_view form : {"k{}.a = [\n[0.5], 0.5]\n", "[k{}.a]\nb = 0.5\n"}) {
        std::string text;
        for (std::size_t i = 0; i < toml_key_dots_max; ++i)
            text += fmt::format(fmt::runtime(form), i);
        EXPECT_FALSE(exceeds_toml_limits(text));
        EXPECT_TRUE(exceeds_toml_limits(text + "one.more = 1"));
    }
}

TEST(TomlParser, RefusesALargeText) {
    EXPECT_FALSE(exceeds_toml_limits(std::string(toml_bytes_max, '\n')));
    EXPECT_TRUE(exceeds_toml_limits(std::string(toml_bytes_max + 1, '\n')));
}

// Whatever the library takes for strings and comments, the guard does too: none hides a key.
TEST(TomlParser, SeesAKeyAfterAnyValidString) {
    const std::vector<std::string> pieces{
        "\"", "'", "\"\"\"", "'''", "\\", "#", "\n", "a", times_over("[.", 20)};
    Random random{1};
    int valid = 0;
    for (int i = 0; i < 20'000; ++i) {
        const std::string& quote = pieces[random.below(4)];
        std::string value = quote;
        for (auto left = random.below(5); left > 0; --left) value += random.pick(pieces);
        value += quote;
        for (const std::string_view form : {"x = {}\n{} = 1", "x = {{ y = {}, {} = 1 }}"}) {
            const std::string plain = fmt::format(fmt::runtime(form), value, "z");
            try {
                const toml::table table = toml::parse(plain);
                if (!table["z"] && !table["x"]["z"]) continue;
            } catch (const toml::parse_error&) {
                continue;
            }
            ++valid;
            ASSERT_FALSE(exceeds_toml_limits(plain)) << plain;
            ASSERT_TRUE(exceeds_toml_limits(fmt::format(fmt::runtime(form), value, dotted_key(17))))
                << plain;
        }
    }
    EXPECT_GT(valid, 10'000);
}

TEST(TomlParser, GuardsScenariosSettingsAndRegions) {
    const std::string key = dotted_key(200'000);
    const std::string text = fmt::format("# a comment\n{} = 1", key);
    EXPECT_THAT(to_text(scenario_from_toml(text, "x.toml").error()),
                testing::StartsWith("x.toml:2: a key has more than 16 dotted parts"));
    EXPECT_EQ(regions_from_toml(text).error().line, 2U);
    Scenario scenario;
    const std::string refusal = to_text(set_scenario_key(scenario, key, "1").error());
    EXPECT_THAT(refusal, testing::HasSubstr("more than 16 dotted parts"));
    EXPECT_LT(refusal.size(), 200U);
    EXPECT_FALSE(set_scenario_key(scenario, "seed", fmt::format("{{ {} = 1 }}", key)));
    EXPECT_TRUE(set_scenario_key(scenario, "description", dotted_key(100)));
}

}  // namespace
}  // namespace bezant::sim
