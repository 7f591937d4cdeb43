// SPDX-License-Identifier: Apache-2.0
// Networks as collections, crawlers and programs for tables write them.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "core/base/random.hpp"
#include "sim/topology/node_hash_rates.hpp"
#include "sim/topology/topology_text.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::sim {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::StartsWith;

Topology real_file(std::string_view text, const ReadingOptions& options = {}) {
    auto topology = topology_from_text(text, options);
    EXPECT_TRUE(topology) << text << topology.error().message;
    return topology.value_or(Topology{});
}

/// Returns each note as "LINE: message".
std::vector<std::string> notes_on(std::string_view text, const ReadingOptions& options = {}) {
    std::vector<std::string> notes;
    for (const auto& [line, message] : real_file(text, options).notes)
        notes.push_back(fmt::format("{}: {}", line, message));
    return notes;
}

/// The keys are on line 1, and the content begins on line 2.
std::string real_graphml(std::string_view keys, std::string_view content) {
    return fmt::format("<graphml>{}<graph edgedefault='undirected'>\n{}</graph></graphml>", keys,
                       content);
}

/// A line of nodes, one a line of text, each with its hash rate unless that is "-".
std::string miners_graphml(const std::vector<std::string>& rates, std::string_view preset = "") {
    std::string content;
    for (std::size_t i = 0; i < rates.size(); ++i) {
        const std::string data = rates[i] == "-" ? "" : "<data key='h'>" + rates[i] + "</data>";
        content += fmt::format("<node id='n{}'>{}</node>", i, data);
        content += i == 0 ? "\n" : fmt::format("<edge source='n{}' target='n{}'/>\n", i - 1, i);
    }
    return real_graphml(
        fmt::format("<key id='h' for='node' attr.name='Hash rate'>{}</key>", preset), content);
}

TEST(RealFiles, RepeatsLoopsGapsAndSmallPartsDoNotChangeTheNetwork) {
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        SCOPED_TRACE(seed);
        Random random{seed};
        const Graph graph =
            test::random_graph(random, static_cast<std::uint32_t>(random.between(3, 40)));
        std::vector<std::string> ids;
        for (std::uint64_t id = 2; ids.size() < graph.node_count();
             id += 1 + random.below(1U << 30U))
            ids.push_back(std::to_string(id));
        std::vector<std::string> lines{"0 1\n", ids[1] + " " + ids[1] + "\n"};
        for (const Edge& edge : graph.edges()) {
            for (auto copies = random.between(1, 3); copies > 0; --copies) {
                const bool is_turned = random.chance(1, 2);
                lines.push_back(fmt::format("{} {}\n", ids[is_turned ? edge.high : edge.low],
                                            ids[is_turned ? edge.low : edge.high]));
            }
        }
        const std::size_t repeats = lines.size() - 2 - graph.edges().size();
        std::string text = "% comment\n";
        for (; !lines.empty(); lines.pop_back()) {
            std::swap(lines.back(), lines[static_cast<std::size_t>(random.below(lines.size()))]);
            text += lines.back();
        }
        const Topology read = real_file(text, {.largest_part = true});
        EXPECT_EQ(read, (Topology{graph, ids, {}}));
        std::size_t merged = 0;
        for (const TopologyNote& note : read.notes)
            if (note.message.starts_with("merged ")) merged += std::stoul(note.message.substr(7));
        EXPECT_EQ(merged, repeats);
    }
}

TEST(RealFiles, AFileWithNothingToChangeKeepsItsNumbersAndGivesNoWarning) {
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        Random random{seed};
        const Graph graph =
            test::random_graph(random, static_cast<std::uint32_t>(random.between(2, 40)));
        std::string text;
        for (const Edge& edge : graph.edges())
            text.insert(0, fmt::format("0{} {}.0\n", edge.high, edge.low));
        EXPECT_EQ(real_file(text, {.largest_part = true}), (Topology{graph, {}, {}})) << seed;
        EXPECT_THAT(notes_on(text), IsEmpty()) << seed;
    }
}

TEST(RealFiles, NothingIsMergedDroppedOrRenumberedInSilence) {
    EXPECT_THAT(notes_on("1 2\n2 1\n1 2\n2 1\n2 2\n7 7\n2 99999999999999999999\n"),
                ElementsAre("2: merged 1 link with the same link in the other direction; the first "
                            "is between '1' and '2', as on line 1",
                            StartsWith("3: merged 2 links with an earlier link"),
                            StartsWith("5: dropped 2 links from a participant to itself, and 1 "
                                       "participant with no other link"),
                            AllOf(StartsWith("1: renumbered 3 participants"),
                                  HasSubstr("'1', which is participant 0"))));
}

TEST(RealFiles, MergedLinksThatDisagreeSayWhichValueCounts) {
    const std::string_view text = "1 0 5 100\n0 1 7.5 200\n0 1 5 300\n0 1 5 200\n";
    EXPECT_EQ(real_file(text).graph.traits(0),
              (LinkTraits{milliseconds(5), LinkBandwidth{200, 100}}));
    EXPECT_THAT(
        notes_on(text),
        AllOf(Contains(AllOf(StartsWith("2: dropped the differing latency of 1 merged link"),
                             HasSubstr("5 ms on line 1 counts and 7.5 ms on this line"))),
              Contains(StartsWith("3: dropped the differing bandwidth of 1 merged link"))));
}

TEST(RealFiles, ParallelLinksWithoutDirectionDoNotShareTheDirections) {
    const std::string text = real_graphml(
        "<key id='b' for='edge' attr.name='bandwidth'/>",
        "<node id='0'/><node id='1'/>\n<edge source='0' target='1'><data key='b'>7</data></edge>\n"
        "<edge source='1' target='0'><data key='b'>9</data></edge><edge source='1' target='1'/>");
    EXPECT_EQ(real_file(text).graph.traits(0).bandwidth, both_ways(7));
    EXPECT_THAT(notes_on(text), ElementsAre(StartsWith("4: merged 1 link with an earlier"),
                                            HasSubstr("7 bit/s on line 3 counts and 9 bit/s"),
                                            StartsWith("4: dropped 1 link")));
}

TEST(RealFiles, AddressesAndKeysAreNotTakenForWrongNumbersOrJson) {
    const std::vector<std::pair<std::string, std::string>> forms{
        {"192.0.2.", ":8333"},
        {"[2001:db8::", "]:8333"},
        {"2001:db8::", ""},
        {std::string(55, '2'), ".onion:8333"},
        {"02" + std::string(62, 'a'), "e"}};
    for (const auto& [before, after] : forms) {
        const std::vector ids{before + "3" + after, before + "1" + after, before + "2" + after};
        for (const std::string_view titles : {"", "source,target\n", "crawled,peer\n"}) {
            const std::string text =
                fmt::format("{0}{1},{2}\n{2},{3}\n", titles, ids[0], ids[1], ids[2]);
            EXPECT_EQ(real_file(text), (Topology{Graph{3, {{0, 1}, {1, 2}}}, ids, {}})) << text;
        }
    }
    EXPECT_THAT(real_file("1234 5678\n5678 9a0b\n9a0b 1c2d\n1c2d 3e4f\n").labels, Contains("1234"));
    EXPECT_THAT(real_file("seed hub\n1.2.3.4 1.2.3.5\nhub 1.2.3.4\n").labels, Contains("seed"));
}

TEST(RealFiles, AnIndexColumnIsNotTakenForAnEnd) {
    for (const std::string_view text :
         {",source,target\n0,0,1\n1,0,2\n", ",a,b\n0,0,1\n1,0,2\n", ",0,1\n0,0,1\n1,0,2\n",
          "Unnamed: 0,a,b\n0,0,1\n1,0,2\n", "\tsource\ttarget\n7\t0\t1\n3\t0\t2\n",
          "\"\",\"V1\",\"V2\"\n\"1\",0,1\n\"2\",0,2\n", "\"V1\" \"V2\"\n\"1\" 0 1\n\"2\" 0 2\n"})
        EXPECT_EQ(real_file(text), (Topology{Graph{3, {{0, 1}, {0, 2}}}, {}, {}})) << text;
    for (const std::string_view text :
         {",source,target\n0,x,y\n1,y,z\n", ",a,b\n0,x,y\n1,y,z\n", "V1 V2\n1 x y\n2 y z\n"})
        EXPECT_THAT(real_file(text).labels, ElementsAre("x", "y", "z")) << text;
    EXPECT_THAT(notes_on(",source,target\n0,x,y\n"), IsEmpty());
    EXPECT_THAT(notes_on(",a,b\n0,x,y\n"), ElementsAre(HasSubstr("first column for an index")));
}

TEST(RealFiles, AnEndWithoutATitleIsNotTakenForAnIndex) {
    for (const std::string_view text :
         {",to,latency\n0,1,5\n1,2,5\n", ",peer,cost\n0,1,5\n1,2,5\n", "from to\n0 1 5\n1 2 5\n"})
        EXPECT_EQ(real_file(text).graph.edges().size(), 2U) << text;
    EXPECT_THAT(notes_on(",peer,cost\n0,1,5\n1,2,6\n"), Contains(HasSubstr("column for an end")));
}

TEST(RealFiles, AnEmptyCellIsNotADefaultInSilence) {
    EXPECT_THAT(notes_on("from,to,latency\n0,1,5\n1,2,\n2,3,\n"),
                ElementsAre(StartsWith("3: the latency is missing for 2 of 3 links")));
    EXPECT_THAT(notes_on("from,to,bandwidth\n0,1,\n"),
                ElementsAre(StartsWith("2: the bandwidth is missing for 1 of 1 link")));
    EXPECT_THAT(notes_on("0,1,,5000\n"), ElementsAre(StartsWith("1: the latency is missing")));
    EXPECT_THAT(notes_on("0 1 5\n", {.latency = "delay"}),
                ElementsAre(HasSubstr("the links have no attribute 'delay'")));
}

TEST(RealFiles, NoWarningAdvisesWhatCannotBeALatency) {
    EXPECT_THAT(notes_on("Source;Target;Id;key\n0;1;7;0\n"), IsEmpty());
    for (const std::string_view text :
         {"Source,Target,Id,timestamp,port\n0,1,7,17,8333\n", "from,to,weight\n0,1,2\n1,2,-1\n",
          "from,to,weight,latency\n0,1,2,3\n"})
        EXPECT_THAT(notes_on(text),
                    ElementsAre(AllOf(HasSubstr("not read"), Not(HasSubstr("--set")))));
    EXPECT_THAT(notes_on("Source,Target,Id,year,Link delay,LinkSpeed\n0,1,7,2011,3,1e9\n"),
                ElementsAre(AllOf(HasSubstr("'year', 'Link delay', 'LinkSpeed' are not read"),
                                  HasSubstr("latency_attribute=linkdelay"),
                                  HasSubstr("bandwidth_attribute=LinkSpeed"))));
    EXPECT_THAT(notes_on("0 1 {'weight': 2}"), ElementsAre(HasSubstr("latency_attribute=weight")));
}

TEST(RealFiles, TheLargestPartKeepsTheValuesOfItsLinks) {
    const std::string_view text = "a b 1\nd c 2\nc e 3\nf g 4\ng h 5\n";
    const Topology read = real_file(text, {.largest_part = true});
    EXPECT_THAT(read.labels, ElementsAre("d", "c", "e"));
    EXPECT_EQ(read.graph.traits(1).latency, milliseconds(3));
    EXPECT_THAT(notes_on(text, {.largest_part = true}),
                ElementsAre("1: kept the largest of 3 parts, with 3 participants, and dropped 5 "
                            "participants and 3 links; the first dropped is 'a'"));
}

TEST(RealFiles, HashRatesOfNodesAreNotLostInSilence) {
    const ReadingOptions options{.hash_rate = "hash_rate"};
    const std::string text = miners_graphml({"3", "-", " 1e3 ", "", "NaN"});
    EXPECT_THAT(real_file(text, options).hash_rates.weights, ElementsAre(3, 0, 1'000, 0, 0));
    EXPECT_THAT(notes_on(text, options),
                ElementsAre(StartsWith("3: 'hash_rate' is missing for 3 of 5 nodes")));
    EXPECT_THAT(real_file(text).hash_rates.weights, IsEmpty());
    EXPECT_THAT(
        real_file(miners_graphml({"-", "2"}, "<default>7</default>"), options).hash_rates.weights,
        ElementsAre(7, 2));
    for (const auto& [wrong, says] : std::vector<std::pair<std::string, std::string>>{
             {miners_graphml({"1", "-2"}), "f:3: '-2' is not a hash rate"},
             {miners_graphml({"inf", "1"}), "f:2: 'inf' is not a hash rate"},
             {miners_graphml({"1", "2 TH"}), "f:3: '2 TH' is not a hash rate"},
             {miners_graphml({"0", "-"}), "no node has a 'hash_rate' above 0"},
             {real_graphml("<key id='p' for='node' attr.name='power'/>", ""), "have: 'power'"},
             {"0 1\n", "an edge list has no attributes of nodes"}}) {
        const auto read = topology_from_text(wrong, options);
        ASSERT_FALSE(read) << wrong;
        EXPECT_THAT(describe(read.error(), "f"), HasSubstr(says));
    }
}

TEST(RealFiles, HashRatesOfAnySizeKeepTheirProportions) {
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        Random random{seed};
        for (const double unit : {1e-300, 1e-3, 1.0, 1e18, 1e300}) {
            const auto small = static_cast<double>(random.between(1, 1'000));
            const std::vector rates{small * unit, 0.0, 1'000 * unit};
            const auto weights = hash_weights_of(rates);
            EXPECT_EQ(weights[1], 0U);
            EXPECT_LE(weights[2], hash_weight_max);
            EXPECT_NEAR(static_cast<double>(weights[0]) / static_cast<double>(weights[2]),
                        small / 1'000, 1e-11)
                << seed << ' ' << unit;
        }
    }
    EXPECT_THAT(hash_weights_of(std::vector{1e-30, 1.0}), ElementsAre(1, hash_weight_max));
}

}  // namespace
}  // namespace bezant::sim
