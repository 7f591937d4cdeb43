// SPDX-License-Identifier: Apache-2.0
// Every measure means the same in both models, and the tables of a run agree with its summary.
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <sstream>

#include "study/report/measures.hpp"
#include "study/report/tables/relay_tables.hpp"
#include "study/report/tables/run_tables.hpp"
#include "study/statistics/sample_mean.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/whole_kinds/trials.hpp"

namespace bezant::report {
namespace {

using sim::test::load_built_in;
using sim::test::Settings;
using sim::test::operator+;
using MeasuresByName = std::map<std::string, double>;
using CsvRow = std::map<std::string, std::string>;

struct TabledRun {
    MeasuresByName measures;
    std::map<std::string, std::vector<CsvRow>> tables;

    void add(const std::vector<Measure>& all, const std::vector<Table>& texts) {
        for (const Measure& measure : all) measures[measure.name] = measure.value;
        for (const Table& table : texts) {
            std::istringstream lines{table.text};
            std::string head;
            std::getline(lines, head);
            for (std::string line; std::getline(lines, line);) {
                std::istringstream names{head};
                std::istringstream fields{line + ","};
                CsvRow& row = tables[table.name].emplace_back();
                for (std::string name; std::getline(names, name, ',');)
                    std::getline(fields, row[name], ',');
            }
        }
    }

    /// Adds up a column over the rows in which another column has this text, or over all.
    double sum(const std::string& table, const std::string& column, const std::string& where = "",
               const std::string& text = "") {
        double all = 0;
        for (CsvRow& row : tables[table + ".csv"])
            if (row[where] == text && !row[column].empty()) all += std::stod(row[column]);
        return all;
    }
};

TabledRun run_with_tables(const std::string& name, const Settings& settings) {
    const sim::LoadedScenario loaded = load_built_in(name, settings).value();
    const Roster names{loaded.scenario.participants, {}};
    Table arrivals{"arrivals.csv", ""};
    const LineSink sink = [&](std::string_view line) { arrivals.text += line; };
    TabledRun run;
    if (loaded.scenario.model == sim::Model::relay) {
        sim::RelayWorld world{loaded.scenario, loaded.topology};
        RelayArrivals watcher{sink};
        world.watch(watcher);
        const auto measures = measures_of(world.run().value());
        run.add(measures, tables_of(world, loaded.topology.graph, names));
    } else {
        sim::World world{loaded.scenario, loaded.topology.graph};
        RunTables tables{sink};
        world.keep_history();
        world.add_observer(tables);
        const auto measures = measures_of(world.run().value());
        run.add(measures, tables.tables(world, names));
    }
    run.add({}, {arrivals});
    return run;
}

const Settings slow_world{"participants=8",
                          "topology.generator=ring",
                          "link.latency_min=200ms",
                          "link.latency_max=900ms",
                          "mining.law=zipf:1",
                          "workload.payments_per_1000_seconds=0",
                          "participant.ping_interval=0",
                          "checkers=false"};

TEST(EveryMeasure, MeansTheSameInBothModels) {
    // These describe the simulator, or have no counterpart among whole participants.
    const std::set<std::string> of_relay_only{"events",
                                              "links",
                                              "stale_share_expected",
                                              "propagation.mean_ms",
                                              "propagation.half_ms",
                                              "propagation.nine_tenths_ms"};
    const Settings attack{"attack.kind=selfish", "attack.attacker=2", "workload.blocks=100"};
    for (const Settings& length :
         {Settings{"workload.blocks=40"}, Settings{"workload.blocks=0", "workload.duration=25s"},
          attack}) {
        std::map<std::string, statistics::SampleMean> differences;
        for (std::uint64_t seed = 1; seed <= 10 + test::seeds_to_try(60); ++seed) {
            const Settings settings = slow_world + length + Settings{fmt::format("seed={}", seed)};
            const MeasuresByName whole = run_with_tables("hundred", settings).measures;
            for (const auto& [name, value] :
                 run_with_tables("hundred", settings + Settings{"model=relay"}).measures) {
                if (of_relay_only.contains(name)) continue;
                if (name == "reorganisations.depth_mean" && whole.at("reorganisations.count") == 0)
                    continue;
                // Without a block these are null.
                const bool needs_block =
                    name == "block_interval_seconds" || name == "stale_share" ||
                    name.starts_with("propagation.p") || name.ends_with(".share");
                if (needs_block && whole.at("blocks.main_chain") == 0) continue;
                ASSERT_TRUE(whole.contains(name)) << name;
                differences[name].add(whole.at(name) - value);
            }
        }
        for (const auto& [name, difference] : differences) {
            if (difference.count() < 2) continue;  // it was null in nearly all runs
            const auto [low, high] = difference.interval(0.9999).value();
            // Whole participants take some milliseconds to write a block.
            const double allowed = name.ends_with("_ms") ? 10 : 1e-9;
            EXPECT_TRUE(low <= allowed && high >= -allowed)
                << name << " with " << length.back() << ": " << low << " to " << high;
        }
    }
}

void expect_blocks_to_agree(TabledRun& run) {
    MeasuresByName& summary = run.measures;
    const auto mined = static_cast<double>(run.tables["blocks.csv"].size());
    EXPECT_EQ(mined, summary.at("blocks.mined"));
    EXPECT_EQ(run.sum("blocks", "main_chain"), summary.at("blocks.main_chain"));
    EXPECT_EQ(run.sum("blocks", "valid", "main_chain", "0"), summary.at("blocks.stale"));
    EXPECT_NEAR(summary.at("stale_share") * mined, summary.at("blocks.stale"), 1e-9);
    EXPECT_EQ(run.sum("participants", "blocks_mined"), mined);
    const double span_s = summary.at("block_interval_seconds") * summary.at("blocks.main_chain");
    for (CsvRow& row : run.tables["participants.csv"]) {
        const std::string prefix = "revenue." + row["participant"];
        const double earned = run.sum("blocks", "reward", "miner", row["participant"]);
        EXPECT_EQ(earned, std::stod(row["revenue"]));
        EXPECT_EQ(run.sum("blocks", "main_chain", "miner", row["participant"]),
                  summary.at(prefix + ".blocks"));
        EXPECT_NEAR(earned / run.sum("blocks", "reward"), summary.at(prefix + ".share"), 1e-12);
        EXPECT_NEAR(earned / 1e8 / span_s * 3'600, summary.at(prefix + ".per_hour"), 1e-6);
    }
    double arrived = 0;
    for (CsvRow& row : run.tables["arrivals.csv"]) {
        if (row["block"].empty()) continue;
        CsvRow& block = run.tables["blocks.csv"].at(std::stoul(row["block"]) - 1);
        EXPECT_GT(std::stod(row["time_us"]), std::stod(block["published_us"]));
        arrived += std::stod(block["main_chain"]);
    }
    EXPECT_EQ(arrived, summary.at("propagation.samples"));
}

TEST(EveryMeasure, OfRelayedBlocksAgreesWithTheTables) {
    for (const char* attack : {"attack.kind=none", "attack.kind=stubborn"}) {
        TabledRun run =
            run_with_tables("hundred", slow_world + Settings{"model=relay", "workload.blocks=60",
                                                             "attack.attacker=2", attack});
        expect_blocks_to_agree(run);
    }
}

TEST(EveryMeasure, OfWholeParticipantsAgreesWithTheTables) {
    for (const char* other : {"attack.kind=none", "attack.kind=selfish", "attack.kind=inflate",
                              "attack.kind=forge", "participant.block_relay=compact"}) {
        SCOPED_TRACE(other);
        TabledRun run = run_with_tables(
            "hundred",
            slow_world + Settings{"workload.blocks=30", "workload.payments_per_1000_seconds=300",
                                  "attack.attacker=2", other});
        expect_blocks_to_agree(run);
        MeasuresByName& summary = run.measures;
        EXPECT_EQ(static_cast<double>(run.tables["payments.csv"].size()),
                  summary.at("transactions.created"));
        EXPECT_EQ(run.sum("blocks", "payments", "main_chain", "1"),
                  summary.at("transactions.confirmed"));
        EXPECT_EQ(summary.at("confirmation.samples"), summary.at("transactions.confirmed"));
        // Censored payments can only raise the mean.
        const double excess =
            summary.at("confirmation.mean_seconds") -
            run.sum("payments", "confirmation_us") / summary.at("confirmation.samples") / 1e6;
        EXPECT_GT(excess, -1e-5);
        EXPECT_TRUE(excess < 1e-5 || summary.at("confirmation.censored") > 0);
        EXPECT_EQ(run.sum("payments", "fee") - run.sum("payments", "fee", "block", ""),
                  summary.at("ledger.fees"));
        EXPECT_EQ(run.sum("blocks", "reward") - run.sum("blocks", "fees"),
                  summary.at("ledger.issued") - summary.at("ledger.allocated"));
        EXPECT_EQ(run.sum("messages", "sent_bytes"), summary.at("message_bytes"));
        EXPECT_EQ(run.sum("messages", "received_bytes", "kind", "payment"),
                  summary.at("bytes_by_kind.payment"));
    }
}

}  // namespace
}  // namespace bezant::report
