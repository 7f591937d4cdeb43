// SPDX-License-Identifier: Apache-2.0
// The measures of a summary and their names.
#include "study/report/measures.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json/parse.hpp>

#include "sim/attacks/make_attack.hpp"
#include "study/report/measure_table.hpp"
#include "study/report/models/model_run.hpp"
#include "study/report/population.hpp"
#include "tests/unit/sim/whole_kinds/trials.hpp"

namespace bezant::report {
namespace {

using testing::Contains;
using testing::Each;
using testing::Field;
using testing::Not;

sim::Summary example() {
    sim::Summary summary;
    summary.scenario = "example";
    summary.seed = 7;
    summary.blocks = {.mined = 5, .main_chain = 4, .stale = 1};
    summary.propagation.samples = 9;
    summary.propagation.p50 = microseconds(123'456);
    summary.ledger.balanced = true;
    summary.ledger.by_participant = {bezants(1), bezants(2)};
    summary.messages = {{"block", 12}, {"headers", 3}};
    return summary;
}

TEST(Measures, AreTheNumbersOfTheSummary) {
    const auto measures = measures_of(example());
    EXPECT_THAT(measures, Contains(Measure{"blocks.stale", 1, MeasureKind::number}));
    EXPECT_THAT(measures, Contains(Measure{"propagation.p50_ms", 123.456, MeasureKind::number}));
    EXPECT_THAT(measures, Contains(Measure{"ledger.balanced", 1, MeasureKind::proportion}));
    EXPECT_THAT(measures, Contains(Measure{"messages.block", 12, MeasureKind::count}));
    EXPECT_THAT(measures, Contains(Measure{"messages.headers", 3, MeasureKind::count}));
}

TEST(Measures, LeaveOutNumbersThatAreNoResults) {
    const auto measures = measures_of(example());
    for (const char* name : {"seed", "wall_seconds", "scenario", "version", "digest",
                             "ledger.by_participant", "attack.succeeded"})
        EXPECT_THAT(measures, Not(Contains(Field(&Measure::name, name)))) << name;
    EXPECT_THAT(measures, Each(Field(&Measure::name, Not(""))));
}

TEST(Measures, IncludeThoseOfAnAttack) {
    sim::Summary summary = example();
    summary.attack.emplace();
    summary.attack->succeeded = true;
    EXPECT_THAT(measures_of(summary),
                Contains(Measure{"attack.succeeded", 1, MeasureKind::proportion}));
    EXPECT_THAT(measures_of(summary), Not(Contains(Field(&Measure::name, "attack.theory_odds"))));
    summary.attack->theory_odds = 0.25;
    EXPECT_THAT(measures_of(summary),
                Contains(Measure{"attack.theory_odds", 0.25, MeasureKind::number}));
}

TEST(Measures, IncludeCompactBlocksIfTheyAreUsed) {
    sim::Summary summary = example();
    const auto is_of_compact_blocks = Field(&Measure::name, testing::StartsWith("compact_blocks."));
    EXPECT_THAT(measures_of(summary), Not(Contains(is_of_compact_blocks)));
    summary.compact_blocks = {.arrived = 20, .first = 8, .incomplete = 2, .missing = 5};
    for (const Measure& measure :
         {Measure{"compact_blocks.arrived", 20}, Measure{"compact_blocks.failure_share", 0.25},
          Measure{"compact_blocks.missing_mean", 2.5}})
        EXPECT_THAT(measures_of(summary), Contains(measure)) << measure.name;
}

using Law = MeasureLaw::Kind;

TEST(MeasureLaw, SaysWhatAShareIsOf) {
    EXPECT_EQ(law_of("stale_share", MeasureKind::number), (MeasureLaw{Law::share, "blocks.mined"}));
    EXPECT_EQ(law_of("attack.figures.revenue_share", MeasureKind::number),
              (MeasureLaw{Law::share, "blocks.main_chain"}));
    EXPECT_EQ(law_of("compact_blocks.missing_share", MeasureKind::number), MeasureLaw{Law::share});
}

TEST(MeasureLaw, TellsChanceFromWhatTheScenarioSays) {
    EXPECT_EQ(law_of("participants", MeasureKind::number), MeasureLaw{Law::exact});
    EXPECT_EQ(law_of("attack.theory.revenue_share", MeasureKind::number), MeasureLaw{Law::exact});
    EXPECT_EQ(law_of("attack.succeeded", MeasureKind::proportion), MeasureLaw{Law::truth});
    EXPECT_EQ(law_of("blocks.stale", MeasureKind::number), MeasureLaw{Law::events});
    EXPECT_EQ(law_of("rejections.conflict", MeasureKind::count), MeasureLaw{Law::events});
    EXPECT_EQ(law_of("messages.block", MeasureKind::count), MeasureLaw{Law::tally});
    EXPECT_EQ(law_of("propagation.p50_ms", MeasureKind::number), MeasureLaw{Law::number});
}

TEST(MeasureTable, RefersOnlyToItsOwnRows) {
    for (const MeasureRow& row : measure_table()) {
        EXPECT_EQ(find_measure_row(row.name), &row) << "an earlier row hides " << row.name;
        for (const std::string_view other : {row.law.whole, row.theory})
            EXPECT_TRUE(other.empty() || look_up_measure(other).can_be) << other;
    }
}

void expect_own_rows(const json::value& value, const std::string& path) {
    if (const json::object* object = value.if_object()) {
        for (const auto& [key, inner] : *object)
            expect_own_rows(
                inner, fmt::format("{}{}{}", path, path.empty() ? "" : ".", std::string_view{key}));
    } else if (value.is_array() && !value.get_array().empty() &&
               !member_of(value.at(0), "count").is_null()) {
        expect_own_rows(0, path + ".entry");
    } else if (path.starts_with("attack.theory.")) {
        expect_own_rows(value, "attack.figures" + path.substr(path.rfind('.')));
    } else if ((value.is_number() || value.is_bool()) && path != "seed" && path != "wall_seconds") {
        const MeasureRow* row = find_measure_row(path);
        EXPECT_TRUE(row != nullptr && !row->words.empty()) << path;
    }
}

TEST(MeasureTable, HasWordsForEveryNumberOfRealRuns) {
    std::vector<std::pair<std::string, sim::test::Settings>> runs{
        {"hundred", {"model=relay", "workload.blocks=5"}},
        {"signed", {"seed=1"}},
        {"compact", {"participants=10", "workload.blocks=2"}}};
    for (const sim::AttackHelp& attack : sim::attack_help()) {
        const std::string name{attack.name};
        if (name == "censor" || name == "double-sign") {
            runs.push_back({name, {"seed=1"}});
        } else if (sim::built_in_file(name + ".toml")) {
            runs.push_back({name, {name == "eclipse" ? "participants=12" : "workload.blocks=10"}});
        } else {
            runs.push_back({"classroom", {"network.proof_of_work=sampled", "attack.kind=" + name}});
        }
    }
    for (const auto& [scenario, settings] : runs) {
        SCOPED_TRACE(scenario + " " + settings.back());
        const sim::LoadedScenario loaded = sim::test::load_built_in(scenario, settings).value();
        const auto run = make_run(loaded);
        ASSERT_FALSE(run->finish({}).failure);
        expect_own_rows(boost::json::parse(run->summary_json("", 0, {})), "");
    }
}

TEST(Measures, AreWrittenByTheirUnits) {
    EXPECT_EQ(value_text(0.514851, "%"), "51.49 %");
    EXPECT_EQ(value_text(1, "%"), "100 %");
    EXPECT_EQ(value_text(125, "s"), "2 min 5 s");
    EXPECT_EQ(value_text(42, "ms"), "42.0 ms");
    EXPECT_EQ(value_text(1, "blocks"), "1 block");
    EXPECT_EQ(value_text(-1203.6, "blocks"), "-1,204 blocks");
    EXPECT_EQ(value_text(1.67424, ""), "1.674");
}

TEST(KeyFigures, MarkLowerBoundsAndSayWhatIsLeftOut) {
    sim::Summary summary = example();
    summary.confirmation = {.samples = 3,
                            .mean = {},
                            .p50 = seconds(2),
                            .p90 = seconds(9),
                            .p99 = {},
                            .censored = 1,
                            .beyond = 0.25,
                            .warm_up = 7};
    std::vector<std::string> lines;
    for (const FigureRow& row : key_figures(measures_of(summary)))
        lines.push_back(row.words + ": " + row.value);
    EXPECT_THAT(lines,
                testing::IsSupersetOf({"Median time to confirmation: 2.00 s",
                                       "Time to confirmation, 90th percentile: more than 9.00 s",
                                       "… left out: payments of the warm-up: 7"}));
    EXPECT_THAT(lines, Not(Contains("Invalid blocks: 0")));
    EXPECT_THAT(population_measures("confirmation.p50_seconds").value().left_out,
                Contains("confirmation.left_out.warm_up"));
    EXPECT_FALSE(population_measures("attack.figures.waited_seconds"));
}

TEST(AttackFigures, OfOnesOwnAttackKeepTheirWords) {
    sim::AttackOutcome attack;
    attack.figures = {{"bribes", "coins spent on bribes", 3, {}}, {"queue_ms", "", 42, 40}};
    const auto rows = attack_figures(attack);
    EXPECT_EQ(rows.at(0).words, "coins spent on bribes");
    EXPECT_EQ(rows.at(1).words + ": " + rows.at(1).theory, "Queue: 40.0 ms");
}

TEST(Measures, AreFoundByTheirNames) {
    for (const char* name :
         {"propagation.p99_ms", "ledger.balanced", "attack.theory_odds", "messages.block",
          "rejections.conflict", "attack.figures.own", "compact_blocks.failure_share"})
        EXPECT_TRUE(look_up_measure(name).can_be) << name;
    for (const char* name :
         {"", "seed", "blocks", "messages", "messages.", "attack", "revenue.0.typo"})
        EXPECT_FALSE(look_up_measure(name).can_be) << name;
    EXPECT_TRUE(look_up_measure("messages.block").is_count);
    EXPECT_FALSE(look_up_measure("attack.figures.own").is_count);
    EXPECT_EQ(look_up_measure("propagation.p5_ms").suggestion, "propagation.p50_ms");
    EXPECT_EQ(look_up_measure("nothing like it at all").suggestion, "");
}

}  // namespace
}  // namespace bezant::report
