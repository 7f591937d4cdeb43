// SPDX-License-Identifier: Apache-2.0
// Complete sweeps over small scenarios: results do not depend on threads, processes or
// interruptions.
#include "study/sweep/sweep.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <deque>
#include <fstream>
#include <mutex>
#include <set>
#include <sstream>
#include <thread>

#include "core/base/random.hpp"
#include "sim/relay/relay_world.hpp"
#include "sim/scenario/resolved_network.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/generators/generators.hpp"
#include "study/sweep/plan_file.hpp"
#include "study/sweep/results/result_text.hpp"
#include "study/sweep/results/stored_results.hpp"
#include "study/sweep/several_processes.hpp"
#include "tests/seeds.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::sweep {
namespace {

using testing::HasSubstr;

/// A small ring in which participants pay each other for one round. With 13 participants, preparing
/// the run fails.
Result<PreparedRun> small_world(const Plan& plan, std::uint32_t cell, std::int64_t seed) {
    PreparedRun run;
    sim::Scenario& scenario = run.scenario;
    scenario.participants = 3;
    scenario.workload.rounds = 1;
    scenario.network.proof_of_work = ProofOfWork::sampled;
    for (const auto& [key, value] : plan.settings_of(cell)) {
        const auto done = sim::set_scenario_key(scenario, key, value);
        if (!done) return unexpected(input_error(to_text(done.error())));
    }
    scenario.seed = static_cast<std::uint64_t>(seed);
    if (scenario.participants == 13)
        return unexpected(input_error("thirteen at a table", "invite one"));
    run.topology.graph = sim::ring(scenario.participants).value();
    run.source.bytes[0] = 1;
    return run;
}

/// The same, but runs with odd seeds have a deviation, and a third of the runs have no theory.
Result<PreparedRun> deviating_world(const Plan& plan, std::uint32_t cell, std::int64_t seed) {
    auto run = small_world(plan, cell, seed);
    run->runner = [plain = *run, seed] {
        auto result = result_of(plain);
        if (seed % 2 == 1)
            result->deviations.push_back({sim::DeviationKind::gamma, 0.5, 0.25, "odd"});
        if (seed % 3 == 0) result->no_theory = "it assumes another seed";
        return result;
    };
    return run;
}

constexpr std::string_view small_plan =
    "name = \"small\"\nseeds = 6\n"
    "[grid]\nlink.latency_max = [\"80 ms\", \"900 ms\"]\nparticipants = [3, 4]\n";
constexpr std::string_view stopping_plan =
    "seeds = 40\nmeasures = [\"blocks.mined\", \"messages.headers\", \"ledger.balanced\"]\n"
    "[grid]\nparticipants = [3, 4, 5]\n"
    "[stop]\nmeasure = \"virtual_seconds\"\nrelative_half_width = 0.3\nseeds_min = 4\n";

class Sweep : public testing::Test {
protected:
    Task task(std::string_view plan, const std::string& name, unsigned threads = 1) {
        return {.plan = plan_from_toml(plan, "plan").value(),
                .prepare = small_world,
                .folder = (folder_.path() / name).string(),
                .version = "1",
                .threads = threads,
                .report = {}};
    }

    static SweepResult good(const Task& task, MessagePort* port = nullptr) {
        auto result = carry_out(task, port);
        EXPECT_TRUE(result) << (result ? "" : result.error().what);
        return result.value_or(SweepResult{});
    }
    static std::string error_of(const Task& task) {
        const auto result = carry_out(task, nullptr);
        return result ? "" : result.error().what;
    }

    /// The content of the file without `wall_seconds`.
    static std::string content_of(const Task& task) {
        auto database = sqlite::Database::open(task.folder + "/results.sqlite").value();
        std::string content;
        for (const char* query :
             {"SELECT * FROM sweep", "SELECT * FROM cells ORDER BY cell",
              "SELECT cell, number, seed, digest, error FROM runs ORDER BY cell, number",
              "SELECT * FROM measures ORDER BY cell, number, measure",
              "SELECT * FROM deviations ORDER BY cell, number, position",
              "SELECT * FROM no_theory ORDER BY cell, number",
              "SELECT * FROM measure_kinds ORDER BY measure",
              "SELECT * FROM statistics ORDER BY cell, measure",
              "SELECT * FROM differences ORDER BY cell, measure",
              "SELECT * FROM plan ORDER BY name", "SELECT * FROM results ORDER BY cell, number"}) {
            auto rows = database.prepare(query);
            while (rows.step()) {
                for (int column = 0; column < rows.columns(); ++column)
                    content += rows.text(column) + '|';
                content += '\n';
            }
        }
        EXPECT_EQ(database.error(), "");
        return content;
    }

    static std::string file_of(const Task& task, const std::string& name) {
        const std::ifstream file{task.folder + "/" + name};
        std::ostringstream text;
        text << file.rdbuf();
        return text.str();
    }
    static std::string all_of(const Task& task) {
        return content_of(task) + file_of(task, "runs.csv") + file_of(task, "cells.csv");
    }

    test::TemporaryFolder folder_;
};

TEST_F(Sweep, IsTheSameOnAnyNumberOfThreads) {
    for (const std::string_view plan : {small_plan, stopping_plan}) {
        const Task one = task(plan, fmt::format("{}-one", plan.size()));
        good(one);
        EXPECT_GT(all_of(one).size(), 1'000U);
        for (const unsigned threads : {2U, 4U}) {
            const Task several = task(plan, fmt::format("{}-{}", plan.size(), threads), threads);
            good(several);
            EXPECT_EQ(all_of(one), all_of(several)) << threads;
        }
    }
}

TEST_F(Sweep, EndsCellsEarlyByTheStopRule) {
    const Task stopping = task(stopping_plan, "stopping", 2);
    const SweepResult result = good(stopping);
    for (const std::uint32_t runs : result.results.runs) {
        EXPECT_GE(runs, 4U);
        EXPECT_LT(runs, 40U);
    }
    EXPECT_EQ(result.results.measures.size(), 3U);
}

TEST_F(Sweep, CountsMissingEntriesOfListsAsZero) {
    const Task plan = task(
        "seeds = 4\nmeasures = [\"rejections.conflict\", \"ledger.balanced\"]\n"
        "[grid]\nparticipants = [3]\n",
        "counts");
    const SweepResult result = good(plan);
    EXPECT_EQ(result.results.estimates[1][0].mean, 1.0);
    EXPECT_LT(result.results.estimates[1][0].interval->low, 0.6) << "Wilson's, of 4 of 4";
}

TEST_F(Sweep, RefusesAFileThatIsNoDatabase) {
    std::filesystem::create_directories(folder_.path() / "noise");
    std::ofstream{folder_.path() / "noise/results.sqlite"}
        << "this is no database, however long it may be";
    EXPECT_THAT(error_of(task(small_plan, "noise")), HasSubstr("cannot use"));
}

TEST_F(Sweep, RefusesAFileThatAnotherSweepUses) {
    const Task first = task(small_plan, "results");
    std::filesystem::create_directories(first.folder);
    const auto other = sqlite::Database::open(first.folder + "/results.sqlite");
    ASSERT_TRUE(other);
    EXPECT_THAT(error_of(first), HasSubstr("locked"));
}

TEST_F(Sweep, NoticesChangedFiles) {
    Task changing = task(small_plan, "changing", 2);
    auto calls = std::make_shared<std::atomic<int>>(0);
    changing.prepare = [calls](const Plan& plan, std::uint32_t cell, std::int64_t seed) {
        auto run = small_world(plan, cell, seed);
        if (run && ++*calls > 10) run->source.bytes[0] = 2;
        return run;
    };
    EXPECT_THAT(error_of(changing), HasSubstr("was changed during the sweep"));
    good(task(small_plan, "changing"));
    good(task(small_plan, "unchanged"));
    EXPECT_EQ(all_of(task(small_plan, "changing")), all_of(task(small_plan, "unchanged")));
}

TEST_F(Sweep, NamesACellThatCannotRun) {
    EXPECT_THAT(error_of(task("[grid]\nparticipants = [3, 13]\n", "thirteen")),
                HasSubstr("cell 1: participants = 13: thirteen at a table"));
    EXPECT_FALSE(std::filesystem::exists(folder_.path() / "thirteen"));
}

TEST_F(Sweep, StoresFailedRunsWithTheirErrors) {
    const Task failing =
        task("seeds = 2\n[grid]\nvirtual_time_max = [\"1 s\", \"365 d\"]\n", "failing", 2);
    const SweepResult result = good(failing);
    ASSERT_EQ(result.results.failed.size(), 2U);
    EXPECT_EQ(result.results.failed[1].job, (Job{0, 1}));
    EXPECT_EQ(result.results.failed[1].seed, 2);
    EXPECT_THAT(result.results.failed[1].error, HasSubstr("no_convergence: "));
    EXPECT_THAT(file_of(failing, "runs.csv"), HasSubstr("\n0,1,2,1,\"no_convergence: "));
    EXPECT_THAT(file_of(failing, "cells.csv"), HasSubstr("\n0,1,blocks.mined,0,,,,,,0,,,,,\n"));
    EXPECT_THAT(result_text({}, failing.plan, result), HasSubstr("2 runs failed"));
    EXPECT_THAT(result_json(failing.plan, result), HasSubstr("\"failed\":2"));
}

TEST_F(Sweep, HasNoMeasuresIfAllRunsFail) {
    const Task failing = task("seeds = 2\n[set]\nvirtual_time_max = \"1 s\"\n", "hopeless");
    EXPECT_EQ(good(failing).results.failed.size(), 2U);
    EXPECT_EQ(file_of(failing, "cells.csv"),
              "cell,measure,n,mean,low,high,theory,no_theory,not_as_asked,deviations,samples,"
              "censored,left_out,more_than\n");
}

// The stored measures of a run are exactly those of its summary.
TEST_F(Sweep, StoresTheMeasuresOfRuns) {
    const Task stored = task("seeds = 1\n[grid]\nparticipants = [4]\n", "stored");
    good(stored);
    const RunResult expected = result_of(*small_world(stored.plan, 0, 1)).value();
    auto database = sqlite::Database::open(stored.folder + "/results.sqlite").value();
    auto runs = database.prepare("SELECT seed, digest, error FROM runs");
    ASSERT_TRUE(runs.step());
    EXPECT_EQ(runs.integer(0), 1);
    EXPECT_EQ(runs.text(1), expected.digest);
    EXPECT_TRUE(runs.is_null(2));
    std::map<std::string, double> measures;
    auto rows = database.prepare("SELECT measure, value FROM measures");
    while (rows.step()) measures[rows.text(0)] = rows.number(1);
    EXPECT_EQ(measures.size(), expected.measures.size());
    for (const report::Measure& measure : expected.measures)
        EXPECT_EQ(measures.at(measure.name), measure.value) << measure.name;
    auto cells = database.prepare("SELECT participants FROM cells");
    ASSERT_TRUE(cells.step());
    EXPECT_EQ(cells.integer(0), 4);
}

/// Delivers messages between processes, which are threads in this test.
class PostOffice {
public:
    explicit PostOffice(int size) : boxes_(static_cast<std::size_t>(size)) {}

    class Port final : public MessagePort {
    public:
        Port(PostOffice& office, int rank) : office_(office), rank_(rank) {}
        [[nodiscard]] int rank() const override { return rank_; }
        [[nodiscard]] int size() const override { return static_cast<int>(office_.boxes_.size()); }
        void send(int to, ByteView message) override {
            const std::scoped_lock lock{office_.mutex_};
            office_.boxes_[static_cast<std::size_t>(to)].push_back(
                {rank_, {message.begin(), message.end()}});
        }
        [[nodiscard]] std::optional<ReceivedMessage> receive() override {
            const std::scoped_lock lock{office_.mutex_};
            auto& box = office_.boxes_[static_cast<std::size_t>(rank_)];
            if (box.empty()) return std::nullopt;
            auto message = std::move(box.front());
            box.pop_front();
            return message;
        }

    private:
        PostOffice& office_;
        int rank_;
    };

private:
    std::mutex mutex_;
    std::vector<std::deque<ReceivedMessage>> boxes_;
};

TEST_F(Sweep, IsTheSameOnSeveralProcesses) {
    for (const std::string_view plan : {small_plan, stopping_plan}) {
        Task alone = task(plan, fmt::format("{}-alone", plan.size()));
        Task together = task(plan, fmt::format("{}-together", plan.size()), 2);
        alone.prepare = together.prepare = deviating_world;
        good(alone);
        EXPECT_THAT(content_of(alone), HasSubstr("|gamma|0.5|0.25|odd|"));
        EXPECT_THAT(content_of(alone), HasSubstr("|it assumes another seed|"));
        PostOffice office{3};
        std::vector<std::jthread> helpers;
        for (const int rank : {1, 2}) {
            helpers.emplace_back([&, rank] {
                PostOffice::Port port{office, rank};
                help_first_process(together, port);
            });
        }
        PostOffice::Port port{office, 0};
        good(together, &port);
        EXPECT_EQ(all_of(alone), all_of(together));
    }
}

/// Draws one of a few plans that overlap. They spell and order the same settings in several ways.
/// The order of `link.latency` and `link.latency_max` changes the run.
std::string overlapping_plan(Random& random) {
    const auto one_of = [&](std::vector<std::string> texts) {
        return texts[random.index_below(texts.size())];
    };
    std::vector<std::string> lines{
        one_of({"grid.participants = [3, 4]", "grid.participants = [5, 4, 3]",
                "set.participants = 4"}),
        one_of({"grid.link.jitter = ['1 s', '2000 ms']", "set.link.jitter = '1000ms'",
                "grid.link.jitter = { from = '1 s', to = '4 s', factor = 2 }"}),
        "set.link.latency = '50 ms'", "set.link.latency_max = '1 s'"};
    random.shuffle(lines);
    lines.push_back(
        one_of({"seeds = 4", "seeds = 9", "seeds = [9, 2, 5, 1]", "seeds = 3\nfirst_seed = 7"}));
    lines.push_back(one_of({"", "measures = ['events']", "measures = ['blocks.stale', 'events']"}));
    lines.push_back(one_of(
        {"", "", "stop = { measure = 'events', relative_half_width = 0.9, seeds_min = 3 }"}));
    return fmt::format("{}\n", fmt::join(lines, "\n"));
}

/// Makes up runs from all that real ones depend on, and notes each that is done.
class MadeUpRuns {
public:
    /// After `runs_max` runs it interrupts the sweep.
    Preparation preparation(std::uint8_t file, const std::string& version, int runs_max) {
        left_ = runs_max;
        return [=, this](const Plan& plan, std::uint32_t cell, std::int64_t seed) {
            auto run = small_world(plan, cell, seed);
            run->source.bytes[0] = file;
            const sim::Scenario& scenario = run->scenario;
            const std::string name = fmt::format(
                "{} {} {} {} {} {} {}", version, file, seed, scenario.participants,
                scenario.link.jitter.microseconds, scenario.link.latency_min.microseconds,
                scenario.link.latency_max.microseconds);
            run->runner = [=, this] { return result_for(name); };
            return run;
        };
    }

    std::multiset<std::string> done;

private:
    std::optional<RunResult> result_for(const std::string& name) {
        const std::scoped_lock lock{mutex_};
        if (left_-- <= 0) return std::nullopt;
        done.insert(name);
        Random random = Random{1}.stream(name);
        RunResult result{.digest = name, .error = {}, .measures = {}, .source = {}};
        for (const char* measure : {"events", "blocks.stale"})
            result.measures.push_back({measure, static_cast<double>(random.between(50, 100))});
        if (random.below(4) == 0) result.deviations.push_back({{}, 2, 1, name});
        if (random.below(9) == 0)
            result = {.digest = {}, .error = name, .measures = {}, .source = {}};
        return result;
    }

    std::mutex mutex_;
    int left_ = 0;
};

/// Returns the digests of the runs in all result files of a folder.
std::set<std::string> runs_shown_in(const std::string& folder) {
    std::set<std::string> digests;
    for (const auto& file : std::filesystem::recursive_directory_iterator{folder}) {
        if (file.path().extension() != ".sqlite" || file.path().stem() == "all-runs") continue;
        EXPECT_TRUE(read_results(file.path().string())) << file;
        auto database = sqlite::Database::open_existing(file.path().string());
        auto rows = database.prepare("SELECT digest FROM runs WHERE (SELECT finished FROM sweep)");
        while (rows.step()) digests.insert(rows.text(0));
    }
    return digests;
}

// Among the plans, sweeps are interrupted, files are edited, and the program is updated.
TEST_F(Sweep, OverlappingPlansGiveTheTablesOfFreshSweepsAndDoNoRunTwice) {
    constexpr int unlimited = 1'000;
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(20); ++seed) {
        Random random{seed};
        MadeUpRuns runs;
        std::set<std::string> shown;
        for (int step = 0; step < 8; ++step) {
            const std::string plan = overlapping_plan(random);
            SCOPED_TRACE(fmt::format("seed {}, step {}:\n{}", seed, step, plan));
            const std::uint8_t file = random.below(6) == 0 ? 2 : 1;
            Task shared = task(plan, fmt::format("shared-{}", seed), 1 + (step % 2 == 0));
            shared.version = random.below(6) == 0 ? "2" : "1";
            if (random.below(3) == 0) {
                shared.prepare = runs.preparation(file, shared.version, step);
                std::ignore = carry_out(shared, nullptr);
            }
            shared.prepare = runs.preparation(file, shared.version, unlimited);
            PostOffice office{2};
            PostOffice::Port first{office, 0};
            PostOffice::Port second{office, 1};
            std::jthread other;
            if (step % 3 == 2) other = std::jthread{[&] { help_first_process(shared, second); }};
            const SweepResult result = good(shared, other.joinable() ? &first : nullptr);

            MadeUpRuns fresh_runs;
            Task fresh = task(plan, fmt::format("fresh-{}-{}", seed, step));
            fresh.version = result.version;
            fresh.prepare = fresh_runs.preparation(file, fresh.version, unlimited);
            good(fresh);
            ASSERT_EQ(all_of(shared), all_of(fresh));
            ASSERT_EQ(std::set(runs.done.begin(), runs.done.end()).size(), runs.done.size());
            const auto shown_now = runs_shown_in(shared.folder);
            ASSERT_TRUE(std::ranges::includes(shown_now, shown)) << "no result is lost";
            shown = shown_now;
        }
    }
}

TEST_F(Sweep, DoesARunAgainIfItsStoredBytesHaveChanged) {
    const Task first = task(small_plan, "results");
    good(first);
    const std::string before = all_of(first);
    sqlite::Database::open(first.folder + "/all-runs.sqlite")
        ->run(
            "UPDATE runs SET result = CAST(replace(result, 'events', 'Events') AS BLOB)"
            " WHERE seed = 2");
    EXPECT_EQ(good(first).runs_reused, 20U);
    EXPECT_EQ(all_of(first), before);
}

TEST_F(Sweep, EndsIfProcessesHaveDifferentFiles) {
    const auto with_helper = [&](const auto& helper) {
        PostOffice office{2};
        PostOffice::Port first{office, 0};
        PostOffice::Port second{office, 1};
        const std::jthread other{[&] { helper(second); }};
        const auto result = carry_out(task(small_plan, "unfit"), &first);
        return result ? std::string{} : result.error().what;
    };
    EXPECT_THAT(
        with_helper([&](MessagePort& port) { help_first_process(task(stopping_plan, ""), port); }),
        HasSubstr("process 1 has read another plan"));
    Task later = task(small_plan, "");
    later.version = "2";
    EXPECT_THAT(with_helper([&](MessagePort& port) { help_first_process(later, port); }),
                HasSubstr("or is another version of Bezant"));
    EXPECT_THAT(with_helper([&](MessagePort& port) { decline_to_help(port, "there is no plan"); }),
                HasSubstr("process 1: there is no plan"));
    EXPECT_THAT(with_helper([&](MessagePort& port) {
                    help_first_process(task("[grid]\nparticipants = [13]\n", ""), port);
                }),
                HasSubstr("process 1: cell 0: participants = 13: thirteen"));
}

TEST_F(Sweep, EndsOtherProcessesIfItCannotStart) {
    PostOffice office{2};
    PostOffice::Port first{office, 0};
    PostOffice::Port second{office, 1};
    const std::jthread other{[&] { help_first_process(task(small_plan, ""), second); }};
    EXPECT_FALSE(carry_out(task("[grid]\nparticipants = [13]\n", "never"), &first));
}

TEST(ResultOf, HasOnlyMeasuresOfBlocksIfParticipantsJustRelayThem) {
    PreparedRun run;
    run.scenario.model = sim::Model::relay;
    run.scenario.participants = 5;
    run.scenario.workload.kind = sim::WorkloadKind::stream;
    run.scenario.workload.blocks = 20;
    run.topology.graph = sim::ring(5).value();
    const auto regions = sim::regions_from_toml(*sim::built_in_file("internet_2019.toml")).value();
    run.topology = sim::resolved_network(run.topology, regions, run.scenario);
    const RunResult result = result_of(run).value();
    EXPECT_EQ(result.error, "");
    EXPECT_EQ(result.digest, (sim::RelayWorld{run.scenario, run.topology}.run()->digest));
    const auto half =
        std::ranges::find(result.measures, "propagation.half_ms", &report::Measure::name);
    ASSERT_NE(half, result.measures.end());
    EXPECT_GT(half->value, 0);
    EXPECT_TRUE(report::look_up_measure("propagation.half_ms").can_be);
}

}  // namespace
}  // namespace bezant::sweep
