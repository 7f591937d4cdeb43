// SPDX-License-Identifier: Apache-2.0
// What a sweep prints and writes: the same numbers in every format, and files of the first release.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <fstream>
#include <map>
#include <regex>
#include <sstream>

#include "core/base/hex.hpp"
#include "sim/scenario/resolved_network.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/generators/generators.hpp"
#include "study/report/document/rounded.hpp"
#include "study/sweep/plan_file.hpp"
#include "study/sweep/results/measure_words.hpp"
#include "study/sweep/results/result_charts.hpp"
#include "study/sweep/results/result_text.hpp"
#include "study/sweep/sweep.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::sweep {
namespace {

namespace json = boost::json;
using testing::HasSubstr;

/// A ring whose participants only relay blocks.
Result<PreparedRun> relaying_ring(const Plan& plan, std::uint32_t cell, std::int64_t seed) {
    PreparedRun run;
    sim::Scenario& scenario = run.scenario;
    scenario.model = sim::Model::relay;
    scenario.workload.kind = sim::WorkloadKind::stream;
    for (const auto& [key, value] : plan.settings_of(cell)) {
        const auto done = sim::set_scenario_key(scenario, key, value);
        if (!done) return unexpected(input_error(to_text(done.error())));
    }
    scenario.seed = static_cast<std::uint64_t>(seed);
    run.topology.graph = sim::ring(scenario.participants).value();
    const auto regions = sim::regions_from_toml(*sim::built_in_file("internet_2019.toml")).value();
    run.topology = sim::resolved_network(run.topology, regions, run.scenario);
    run.source.bytes[0] = 1;
    return run;
}

/// Blocks come every ten seconds in the first cell, and once a day in the second.
constexpr std::string_view relay_plan =
    "seeds = 6\nmeasures = [\"stale_share\", \"blocks.stale\", \"propagation.p50_ms\"]\n"
    "[set]\nparticipants = 5\nworkload.blocks = 50\nmining.hash_rate = 1000\n"
    "[grid]\nnetwork.hashes_per_block = [10_000, 86_400_000]\n";

class SweepResults : public testing::Test {
protected:
    Task task(std::string_view plan) {
        return {.plan = plan_from_toml(plan, "plan").value(),
                .prepare = relaying_ring,
                .folder = (folder_.path() / "results").string(),
                .version = "1",
                .threads = 1,
                .report = {}};
    }

    static SweepResult good(const Task& task) {
        auto result = carry_out(task, nullptr);
        EXPECT_TRUE(result) << (result ? "" : result.error().what);
        return result.value_or(SweepResult{});
    }

    static std::string file_of(const Task& task, const std::string& name) {
        std::ostringstream text;
        text << std::ifstream{task.folder + "/" + name}.rdbuf();
        return text.str();
    }

    test::TemporaryFolder folder_;
};

/// A mean and its interval, by cell and measure.
using Numbers = std::map<std::pair<std::int64_t, std::string>, std::vector<double>>;

Numbers in_database(const Task& task, const std::string& table) {
    auto database = sqlite::Database::open(task.folder + "/results.sqlite").value();
    Numbers numbers;
    auto rows = database.prepare("SELECT cell, measure, n, mean, low, high FROM " + table);
    while (rows.step())
        numbers[{rows.integer(0), rows.text(1)}] = {rows.number(2), rows.number(3), rows.number(4),
                                                    rows.number(5)};
    return numbers;
}

/// Reads the column "measure" of a table, and the four after it.
Numbers in_csv(const std::string& text) {
    std::istringstream lines{text};
    std::string line;
    std::getline(lines, line);
    const auto at =
        static_cast<std::size_t>(std::ranges::count(line.substr(0, line.find("measure")), ','));
    Numbers numbers;
    while (std::getline(lines, line)) {
        std::vector<std::string> fields;
        std::istringstream rest{line};
        for (std::string field; std::getline(rest, field, ',');) fields.push_back(field);
        std::vector<double> values;
        for (std::size_t i = at + 1; i <= at + 4; ++i) values.push_back(std::stod(fields[i]));
        numbers[{std::stoll(fields[0]), fields[at]}] = values;
    }
    return numbers;
}

std::vector<double> numbers_of(const json::value& estimate) {
    std::vector<double> numbers;
    for (const char* name : {"n", "mean", "low", "high"}) {
        EXPECT_TRUE(estimate.at(name).is_number()) << name << " of " << estimate;
        numbers.push_back(estimate.at(name).to_number<double>());
    }
    return numbers;
}

TEST_F(SweepResults, AreTheSameInEveryFormat) {
    const Task done = task(relay_plan);
    const SweepResult result = good(done);
    const Numbers means = in_database(done, "statistics");
    const Numbers differences = in_database(done, "differences");
    EXPECT_EQ(means.size(), 6U);
    EXPECT_EQ(differences.size(), 3U) << "the first cell has no other to be compared with";
    EXPECT_EQ(in_csv(file_of(done, "cells.csv")), means);
    EXPECT_EQ(in_csv(file_of(done, "differences.csv")), differences);

    const json::value printed = json::parse(result_json(done.plan, result));
    const std::string text = result_text({}, done.plan, result);
    for (const json::value& cell : printed.at("cells").as_array()) {
        const std::int64_t number = cell.at("cell").as_int64();
        EXPECT_EQ(cell.at("keys").at("network.hashes_per_block"),
                  number == 0 ? 10'000 : 86'400'000);
        for (const auto& [measure, estimate] : cell.at("measures").as_object()) {
            const std::pair key{number, std::string{measure}};
            EXPECT_EQ(numbers_of(estimate), means.at(key)) << key.second;
            const json::value& difference = estimate.at("difference");
            EXPECT_EQ(difference.is_null(), number == 0);
            if (number != 0) {
                EXPECT_EQ(difference.at("baseline"), 0);
                EXPECT_EQ(numbers_of(difference), differences.at(key)) << key.second;
            }
            const std::vector<double>& numbers = means.at(key);
            for (const double value : std::span{numbers}.subspan(1))
                EXPECT_THAT(
                    text, HasSubstr(" " + report::rounded_text(value, {{numbers[2], numbers[3]}})));
        }
    }
}

TEST_F(SweepResults, HaveTheirTheoryThoughThePlanDoesNotNameIt) {
    const Task done = task(relay_plan);
    const Results results = good(done).results;
    const report::Chart chart = charts_of(done.plan, results).at(0);
    ASSERT_EQ(chart.series.size(), 2U);
    EXPECT_TRUE(chart.series[1].is_theory);
    for (std::size_t cell = 0; cell < 2; ++cell) {
        EXPECT_EQ(chart.series[0].points[cell].y, results.estimates[0][cell].mean);
        EXPECT_EQ(chart.series[0].points[cell].interval, results.estimates[0][cell].interval);
        EXPECT_EQ(chart.series[1].points[cell].y, results.theory[0][cell]);
    }
    EXPECT_FALSE(results.has_theory(1));
}

/// Runs that are made up. As many of the first runs as the cell has participants have no theory,
/// and the run with seed 700 has two deviations of one kind.
Result<PreparedRun> made_up(const Plan& plan, std::uint32_t cell, std::int64_t seed) {
    RunResult result{
        .digest = "d", .error = {}, .measures = {{"attack.succeeded", 1}}, .source = {}};
    if (seed <= std::get<std::int64_t>(plan.cells[cell][0].stored)) {
        result.no_theory = fmt::format("it assumes more than {}", seed);
    } else {
        result.measures.push_back({"attack.theory_odds", 0.25});
    }
    if (seed == 700) result.deviations = {{{}, 2, 1, "one is missing"}, {{}, 2, 0, "a second"}};
    PreparedRun run;
    run.scenario.attack.kind = sim::AttackKind::race;
    run.runner = [result] { return result; };
    return run;
}

TEST_F(SweepResults, HaveNoMeanOfATheoryThatHeldInFewRuns) {
    Task done = task("seeds = 40\ngrid.participants = [2, 3, 4]\n");
    done.prepare = made_up;
    const SweepResult result = good(done);
    EXPECT_EQ(result.results.theory[0],
              (std::vector<std::optional<double>>{0.25, std::nullopt, std::nullopt}));
    EXPECT_THAT(file_of(done, "cells.csv"),
                HasSubstr(",0.25,,0,,,,,\n0,2,attack.theory_odds,38,0.25,"));
    EXPECT_THAT(file_of(done, "cells.csv"),
                HasSubstr("\n1,3,attack.theory_odds,37,,,,,it assumes more than 1,0,,,,,\n"));
    EXPECT_FALSE(result.results.differences[1][1].mean);
    EXPECT_THAT(
        theory_notes(done.plan, result.results.remarks),
        testing::ElementsAre(
            "No theory for cell 1: participants = 3. An assumption failed in 3 of 40 "
            "runs; with seed 1, it assumes more than 1. The same reason holds for 1 more cell."));
}

TEST_F(SweepResults, CountADeviatingRunOnceAndSayThatItMayBeChance) {
    Task done = task("seeds = 700\ngrid.participants = [2]\n");
    done.prepare = made_up;
    EXPECT_THAT(deviation_warnings(done.plan, good(done).results.remarks),
                testing::ElementsAre("not as asked in 1 of 700 runs: load; so few may be chance\n"
                                     "  in cell 0 with seed 700, one is missing"));
    EXPECT_THAT(file_of(done, "runs.csv"),
                testing::EndsWith(",0.25,\n0,699,700,2,,d,1,0.25,load\n"));
}

TEST_F(SweepResults, AreNotDrawnInEqualStepsBecauseOneValueIsNoNumber) {
    Task done =
        task("seeds = 3\n[grid]\nparticipants = [2]\nattack.gamma = [\"none\", 0, 0.1, 1]\n");
    done.prepare = made_up;
    const report::Chart chart = charts_of(done.plan, good(done).results).at(0);
    EXPECT_THAT(report::chart_csv(chart),
                testing::ContainsRegex("high\nSimulated,0,.*\nSimulated,0.1,.*\nSimulated,1,"));
    EXPECT_TRUE(chart.x.categories.empty());
    EXPECT_THAT(chart.caption, HasSubstr("no number are not drawn"));
}

TEST_F(SweepResults, AreDrawnAtTheirTrueXWithALegendThatSaysEachThingOnce) {
    Task done = task(
        "seeds = 40\n[grid]\nparticipants = [2]\nlink.loss = [0, 0.1]\nattack.trail = [1, 2, 3]\n");
    done.prepare = made_up;
    report::Chart chart = charts_of(done.plan, good(done).results).at(0);
    chart.warning = "Not as asked: load";
    const std::string svg = report::svg_element(chart);
    const auto all = [&](const std::regex& pattern) {
        return std::vector<std::string>(
            std::sregex_token_iterator{svg.begin(), svg.end(), pattern, 1}, {});
    };
    EXPECT_THAT(all(std::regex{R"re(class="(?:name|warning)"[^>]*>([^<]*))re"}),
                testing::ElementsAre(chart.warning, "Blocks that the attacker may trail:", "1", "2",
                                     "3", "Theory"));
    const auto bars = all(std::regex{R"(d="M([0-9.]+) [0-9.]+V[0-9.]+M)"});
    EXPECT_EQ(bars.size(), 6U);
    EXPECT_EQ(std::set(bars.begin(), bars.end()).size(), 2U);
}

TEST(MeasureWords, NoFigureShowsTheNameOfAMeasureOrKey) {
    std::vector<Words> all;
    for (const auto& measure : report::usual_measures(sim::Model::ledger))
        all.push_back(words_of_measure(measure.name));
    for (const auto& measure : report::usual_measures(sim::Model::relay))
        all.push_back(words_of_measure(measure.name));
    for (const sim::ScenarioKey& key : sim::scenario_keys()) all.push_back(words_of_key(key.path));
    for (const Words& words : all)
        EXPECT_EQ(words.text.find_first_of("._{"), std::string::npos) << words.text;
    EXPECT_EQ(words_of_measure("revenue.12.per_hour").with_unit(),
              "Miner 12's revenue (BZT an hour)");
    EXPECT_EQ(words_of_measure("queue.wait_ms").with_unit(), "Queue wait (ms)");
    EXPECT_TRUE(words_of_measure("attack.theory.revenue_share").is_share());
    EXPECT_EQ(words_of_key("link.jitter").with_unit(), "Link jitter (s)");
}

TEST_F(SweepResults, HaveAnIntervalForBlocksThatNeverWereStale) {
    const Task done = task(relay_plan);
    const SweepResult result = good(done);
    const auto& shares = result.results.estimates[0];
    const auto& counts = result.results.estimates[1];
    EXPECT_GT(*shares[0].mean, 0.01);
    ASSERT_EQ(shares[1].mean, 0);
    EXPECT_EQ(shares[1].interval->low, 0);
    EXPECT_NEAR(shares[1].interval->high, 3.84 / (6 * 50 + 3.84), 0.0001)
        << "Wilson's, of 300 blocks";
    EXPECT_EQ(counts[1].interval->low, 0);
    EXPECT_NEAR(counts[1].interval->high, 3.84 / 6, 0.001);
    EXPECT_LT(result.results.differences[0][1].interval->high, 0) << "the cells do differ";
}

TEST_F(SweepResults, ACellWithoutEventsIsNotPreciseEnough) {
    const std::string plan = std::string{relay_plan} +
                             "[stop]\nmeasure = \"stale_share\"\nrelative_half_width = 0.5\n"
                             "seeds_min = 3\n";
    const SweepResult result = good(task(plan));
    EXPECT_EQ(result.results.runs[1], 6U);
    EXPECT_NEAR(result.results.estimates[1][1].interval->high, 10.53 / 6, 0.01)
        << "with a stop rule, z is 3.25 for six runs";
}

/// Another baseline needs no new runs, and changes only the differences.
TEST_F(SweepResults, CanBeComparedWithAnotherCellLater) {
    const SweepResult first = good(task(relay_plan));
    Task again =
        task(std::string{relay_plan} + "[baseline]\nnetwork.hashes_per_block = 86400000\n");
    again.report = [](const Progress&) { ADD_FAILURE() << "a run was repeated"; };
    const SweepResult second = good(again);
    EXPECT_EQ(*second.results.differences[0][0].mean, -*first.results.differences[0][1].mean);
    EXPECT_FALSE(second.results.differences[0][1].mean);
    EXPECT_THAT(result_text({}, again.plan, second),
                HasSubstr("change: from network.hashes_per_block = 86400000, in runs"));
}

/// What the first release wrote, in which a plan's file had no table of differences, and a share
/// did not keep the measure that counts its cases.
constexpr const char* first_format =
    "CREATE TABLE sweep (format INTEGER NOT NULL, name TEXT NOT NULL, scenario TEXT NOT NULL,"
    " version TEXT NOT NULL, plan_hash TEXT NOT NULL, finished INTEGER NOT NULL);"
    "CREATE TABLE runs (cell INTEGER NOT NULL, number INTEGER NOT NULL, seed INTEGER NOT NULL,"
    " digest TEXT, error TEXT, wall_seconds REAL NOT NULL, PRIMARY KEY (cell, number))"
    " WITHOUT ROWID;"
    "CREATE TABLE measures (cell INTEGER NOT NULL, number INTEGER NOT NULL, measure TEXT NOT NULL,"
    " value REAL NOT NULL, PRIMARY KEY (cell, number, measure)) WITHOUT ROWID;"
    "CREATE TABLE measure_kinds (measure TEXT PRIMARY KEY NOT NULL, kind TEXT NOT NULL)"
    " WITHOUT ROWID;"
    "CREATE TABLE statistics (cell INTEGER NOT NULL, measure TEXT NOT NULL, n INTEGER NOT NULL,"
    " mean REAL, low REAL, high REAL, PRIMARY KEY (cell, measure)) WITHOUT ROWID;"
    "CREATE TABLE cells (cell INTEGER PRIMARY KEY, \"network.hashes_per_block\");"
    "INSERT INTO cells VALUES (0, 10000), (1, 86400000);"
    "INSERT INTO runs VALUES (0, 0, 1, 'a', NULL, 0.5), (0, 1, 2, 'b', NULL, 0.5),"
    " (1, 0, 1, 'c', NULL, 0.5), (1, 1, 2, 'd', NULL, 0.5);"
    "INSERT INTO measure_kinds VALUES ('stale_share', 'number'), ('blocks.stale', 'number');"
    "INSERT INTO measures VALUES (0, 0, 'stale_share', 0.5), (0, 0, 'blocks.stale', 25),"
    " (0, 1, 'stale_share', 0.25), (0, 1, 'blocks.stale', 12), (1, 0, 'stale_share', 0),"
    " (1, 0, 'blocks.stale', 0), (1, 1, 'stale_share', 0), (1, 1, 'blocks.stale', 0);"
    "INSERT INTO statistics VALUES (0, 'stale_share', 2, 0.375, -1.2, 1.96),"
    " (0, 'blocks.stale', 2, 18.5, -64, 101), (1, 'stale_share', 2, 0, 0, 0),"
    " (1, 'blocks.stale', 2, 0, 0, 0);";

TEST_F(SweepResults, OfTheFirstFormatOpenWholeAndGetTheirTables) {
    const Task old = task(relay_plan);
    const Hash256 source = relaying_ring(old.plan, 0, 1)->source;
    std::filesystem::create_directories(old.folder);
    {
        auto database = sqlite::Database::open(old.folder + "/results.sqlite").value();
        database.run(first_format);
        database.run(fmt::format("INSERT INTO sweep VALUES (1, '', 'classroom', '0', '{}', 1)",
                                 to_hex(hash_of(old.plan, {source, source}).view())));
        ASSERT_EQ(database.error(), "");
    }
    const SweepResult result = good(old);
    EXPECT_EQ(result.results.runs, (std::vector{2U, 2U}));
    EXPECT_THAT(file_of(old, "runs.csv"), HasSubstr("\n0,0,1,10000,,a,0.5,25,,\n"));
    const Estimate& never = result.results.estimates[0][1];
    EXPECT_EQ(never.mean, 0);
    EXPECT_GT(never.interval->high, 0);
    EXPECT_LE(never.interval->high, 1);
    EXPECT_EQ(in_database(old, "differences").size(), 3U);
}

}  // namespace
}  // namespace bezant::sweep
