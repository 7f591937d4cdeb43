// SPDX-License-Identifier: Apache-2.0
// Adjacency lists as people write them, and tables that could be misread.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "sim/topology/topology_text.hpp"

namespace bezant::sim {
namespace {

/// Returns "LINE: message" for a refusal. Otherwise returns the links by name, with their latencies
/// in milliseconds, and then each note.
std::string reading_of(std::string_view text) {
    const auto read = topology_from_text(text);
    if (!read) return fmt::format("{}: {}", read.error().line, read.error().message);
    std::vector<std::string> parts;
    for (const Edge& edge : read->graph.edges()) {
        const auto latency = read->graph.traits(parts.size()).latency;
        parts.push_back(label_of(read->labels, edge.low) + "-" + label_of(read->labels, edge.high) +
                        (latency ? fmt::format("={}", latency->microseconds / 1'000) : ""));
    }
    for (const auto& [line, message] : read->notes)
        parts.push_back(fmt::format("| {}: {}", line, message));
    return fmt::to_string(fmt::join(parts, " "));
}

using Readings = std::vector<std::pair<std::string_view, std::string_view>>;

void expect_readings(const Readings& readings) {
    for (const auto& [text, reading] : readings) EXPECT_EQ(reading_of(text), reading) << text;
}

void expect_beginnings(const Readings& readings) {
    for (const auto& [text, beginning] : readings)
        EXPECT_THAT(reading_of(text), testing::StartsWith(std::string{beginning})) << text;
}

TEST(AdjacencyList, NumbersParticipantsInTheOrderOfTheRows) {
    for (const std::string_view text : {
             "Uma: Bo Li, Ed # the hub\nBo Li: Uma\nEd: Uma\n",
             "Uma: Bo Li, Ed\n",
             "Uma:Bo Li,Ed\n",
             "Uma: Bo Li, Ed\nBo Li: -\nEd: none\n",
             "Uma:Bo Li,Ed\nBo Li:Uma\nEd:Uma\n",
             "Uma → Bo Li → Ed → NULL\nBo Li → NULL\nEd\n",
             "Uma -> 'Bo Li'\nUma -> Ed\n",
             "Uma = Bo Li; Ed\n",
             "name,neighbours\nUma,\"Bo Li, Ed\"\nBo Li,Uma\nEd,Uma\n",
             "Uma,Bo Li,Ed\nBo Li,Uma,\nEd,Uma,\n",
             "[neighbours]\nUma = 'Bo Li, Ed'\n'Bo Li' = 'Uma'\nEd = ['Uma']\n",
             "net = { Uma = ['Bo Li', 'Ed'], 'Bo Li' = [], Ed = [] }",
             R"({"net": {"Uma": ["Bo Li", "Ed"], "Bo Li": [], "Ed": []}})",
             "# mine\ngraph = {\n  'Uma': ['Bo Li', 'Ed',],  # it's the hub\n}\n",
         })
        EXPECT_EQ(reading_of(text), "Uma-Bo Li Uma-Ed") << text;
}

TEST(AdjacencyList, ColonsOfAddressesAreNoMarks) {
    expect_readings({{"a:1 b:2\nb:2 c:3\n", "a:1-b:2 b:2-c:3"},
                     {"a:1 hub\nb:2 hub\n", "a:1-hub hub-b:2"},
                     {"fe80:: ::1\n::1 fe80::2\n", "fe80::-::1 ::1-fe80::2"},
                     {"a:1: b:2, [::1]:3\n", "a:1-b:2 a:1-[::1]:3"},
                     {"YQ== Yg==\n", "YQ==-Yg=="},
                     {"Links:\n0 1\n", "0-1"},
                     {"source,target\nLab: A,Lab: B\n", "Lab: A-Lab: B"}});
}

TEST(AdjacencyList, NoTypoIsSilent) {
    expect_beginnings({
        {"Mara: Nor\nNoor: Mara\n",
         "1: 'Nor', a neighbour of 'Mara', has no row in the adjacency list; write 'Noor' if"},
        {"0: 1, 22\n1: 2\n2: 0\n", "1: '22', a neighbour of '0', has no row"},
        {"Al: Bo, Cy.\nBo: Al.\nCy: Al.\n", "1: 'Cy.', a neighbour of 'Al', has no row"},
        {"a: b\nb: a, c\nb: a\n", "3: 'b' has a second row"},
        {"a: b\nb: a, c\nc: b, a\n", "a-b a-c b-c | 3: kept 1 link that only one end lists"},
        {"a: a, b\nb: a\n", "a-b | 1: dropped 1 link from a participant to itself"},
        {"a: b, b\nb: a\n", "a-b | 1: merged 1 link with an earlier link"},
        {"0: 1 2\n1 0\n2: 0\n", "2: '1 0' is not a row of this adjacency list"},
        {"Node A: B, C\nNode B: A, C\nNode C: A, B\n", "1: 'B', a neighbour of 'Node A', has no"},
        {"0: (1, 5), (2, 7)\n1: (2, 3), (0, 5)\n", "1: '5)', a neighbour of '0', has no row"},
        {"a -> b -> c -> d\n", "1: these arrows may be a path"},
        {R"({"source": [0, 1], "target": [1, 2]})", "0: '0', a neighbour of 'source', has no row"},
        {R"({"a": {"b": {"latency": 5}}, "b": {}})", "a-b | 0: the values of links"},
        {R"({"a": ["b"], "a": ["c"]})", "0: this JSON is ambiguous"},
        {"a = ['b']\nb = [1.5]\n", "2: the neighbours of 'b' are not a list"},
        {"a = ['b']\nb = ['a'\n", "2: this is not TOML"},
    });
}

TEST(AdjacencyList, RowsThatMayBeLinksWithLatenciesAreRefused) {
    for (const std::string_view text : {
             "0 1 2\n1 2 3\n2 3 4\n3 4 0\n4 0 1\n",
             "0 1 2\n1 2 33\n2 3 4\n3 4 0\n4 0 1\n",  // a wrong neighbour
             "0 1 4\n1 0 2\n1 1 3\n3 2 4\n4 3 0\n",   // a wrong name
             "0 1 6 7\n1 2\n2 3\n3 4 9\n4 5 8\n",     // leaves without rows
             "0 1 2\n1 3 4\n2 5 6\n",
         })
        EXPECT_THAT(reading_of(text), testing::StartsWith("1: these rows may be an adjacency list"))
            << text;
    expect_beginnings({{"0 1 3\n1 2 4\n", "0-1=3 1-2=4 | 1: read the third field"},
                       {"My net\n0 1\n1 0 2 3\n2 1\n3 1\n", "0-1 1-2 1-3 | 3: merged"}});
    EXPECT_THAT(reading_of("My net\n0 1\n1 2 0\n"),
                testing::HasSubstr("3: fields without a title"));
    EXPECT_THAT(reading_of("Mara Noor Olf\nNoor Mara\nOlaf Mara\n"),
                testing::HasSubstr("if this is an adjacency list"));
}

TEST(AdjacencyList, AHeaderDecides) {
    expect_readings({{"source target latency_ms\n0 1 2\n1 2 0\n", "0-1=2 1-2=0"},
                     {"Ring\nfrom to latency\n0 1 2\n1 2 0\n", "0-1=2 1-2=0"},
                     {"node neighbours\n0 1 2\n1 2\n", "0-1 0-2 1-2"},
                     {"id,neighbor_1,neighbor_2,neighbor_3\n0,1,2,\n1,2,,\n", "0-1 0-2 1-2"}});
}

TEST(AdjacencyList, LinksThatCannotBeOneStayLinks) {
    expect_readings({{"0 1 3\n1 2 3\n2 0 3\n", "0-1=3 0-2=3 1-2=3"},
                     {"0 1 1\n0 2 2\n1 2 1\n", "0-1=1 0-2=2 1-2=1"},
                     {"0 1 20 9000\n1 2 1 9000\n", "0-1=20 1-2=1"},
                     {"a b 1\nb c 2\n", "a-b=1 b-c=2"}});
}

TEST(CountsLine, IsSkippedOrRefused) {
    expect_readings({{"3\n0 1\n2 1\n", "0-1 1-2"},
                     {"3 3\n0 1\n2 1\n2 0\n", "0-1 0-2 1-2"},
                     {"3 2\n0 1 50\n1 2 60\n", "0-1=50 1-2=60"},
                     {"3 2\n0: 1\n1: 2\n", "0-1 1-2"},
                     {"3 1\n0 1\n1 2\n", "0-1 1-2 1-3"}});
    expect_beginnings({{"4 3\n0 1\n1 2\n1 3\n", "0-1 1-2 1-3 | 1: took '4 3' for the numbers"},
                       {"4 3\n3 2\n2 1\n1 0\n", "1: '4 3' may be a row of the list"},
                       {"3\n2 1 3\n1 0 3\n0 2\n", "1: '3' may be a row of the list"},
                       {"2 1\n2 3\n", "1: '2 1' may be a row of the list"},
                       {"4 2\n0: 1\n1: 2\n", "1: '4 2' is neither a row nor the counts"}});
}

TEST(MisreadTables, ThousandsAreNotDecimals) {
    expect_beginnings({{"a;b;12,5;500.000\n", "1: '500.000' may have thousands"},
                       {"a;b;12;500,000\n", "1: '500,000' may have thousands"},
                       {"a;b;1.500\nb;c;2,5\n", "1: '1.500' may have thousands"}});
    expect_readings({{"a;b;12.125;500000\n", "a-b=12"}, {"a;b;12,125;1,500 Mbit\n", "a-b=12"}});
}

TEST(MisreadTables, ANumberSignInsideANameBeginsNoComment) {
    expect_readings({{"hub peer#1\nhub peer#2 # last\n", "hub-peer#1 hub-peer#2"},
                     {"0 1#first\n1 2# second\n", "0-1 1-2"}});
}

TEST(MisreadTables, AMatrixIsNamed) {
    for (const std::string_view text :
         {"0,10,20\n10,0,30\n20,30,0\n", ",a,b,c\na,0,10,20\nb,11,0,30\nc,20,30,0\n",
          "a;b;c\n;1,5;2\n1,5;;3\n2;3;\n", "4\n0 1 0 0\n1 0 1 0\n0 1 0 1\n0 0 1 0\n"})
        EXPECT_THAT(reading_of(text), testing::StartsWith("0: this is a matrix")) << text;
}

}  // namespace
}  // namespace bezant::sim
