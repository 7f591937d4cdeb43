// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/edge_list.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "sim/topology/connectivity.hpp"
#include "sim/topology/graph_distance.hpp"
#include "sim/topology/topology_text.hpp"
#include "tests/support/project_file.hpp"

namespace bezant::sim {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

struct Refusal {
    std::string text;
    TopologyErrorKind kind;
    std::size_t line;
    std::string says;
};

TEST(EdgeList, ReadsTheTenParticipants) {
    const auto topology = topology_from_text(project_file("data/ten_participants.edges"));
    ASSERT_TRUE(topology) << topology.error().message;
    const Graph& graph = topology->graph;
    EXPECT_EQ(graph.node_count(), 10U);
    EXPECT_THAT(graph.edges(),
                ElementsAre(Edge{0, 1}, Edge{0, 6}, Edge{0, 7}, Edge{1, 2}, Edge{2, 3}, Edge{3, 4},
                            Edge{3, 9}, Edge{4, 5}, Edge{4, 8}));
    EXPECT_TRUE(check_connected(graph));  // one edge less than participants, so it is a tree
    EXPECT_EQ(diameter(graph), 6U);       // 6-0-1-2-3-4-5
    EXPECT_EQ(center(graph), 2U);
    EXPECT_TRUE(topology->labels.empty());
    EXPECT_TRUE(topology->notes.empty());
}

TEST(EdgeList, SkipsCommentsAndBlanksAndAcceptsAnyLineEnd) {
    const auto topology =
        topology_from_edge_list("\xef\xbb\xbf# who\r\n\r\n  1\t0 \r\n# more\n2 1 # last\n\n1 3");
    ASSERT_TRUE(topology) << topology.error().message;
    EXPECT_THAT(topology->graph.edges(), ElementsAre(Edge{0, 1}, Edge{1, 2}, Edge{1, 3}));
    EXPECT_FALSE(topology->graph.has_traits());
}

TEST(EdgeList, ReadsLatencyAndBandwidth) {
    const auto topology =
        topology_from_edge_list("2 1 12.5 1000000\n0 1\n0 2 0.0014\n0 3 1.6e-3\n");
    ASSERT_TRUE(topology) << topology.error().message;
    EXPECT_EQ(topology->graph.traits(0), LinkTraits{});  // 0 1
    EXPECT_EQ(topology->graph.traits(1), (LinkTraits{microseconds(1), std::nullopt}));
    EXPECT_EQ(topology->graph.traits(2), (LinkTraits{microseconds(2), std::nullopt}));
    EXPECT_EQ(topology->graph.traits(3), (LinkTraits{microseconds(12'500), both_ways(1'000'000)}));
}

TEST(EdgeList, AcceptsNumbersUpToTheLimits) {
    EXPECT_TRUE(topology_from_edge_list("0 1 86400000 1000000000000000"));
    EXPECT_FALSE(topology_from_edge_list("0 1 86400001 1"));
    EXPECT_FALSE(topology_from_edge_list("0 1 1 1000000000000001"));
}

/// The ring of Köln, "Bonn" and Aachen, with 12.5 ms from Köln to Bonn.
Topology towns() {
    const LinkTraits slow{microseconds(12'500), std::nullopt};
    return {Graph{3, {{0, 1}, {1, 2}, {0, 2}}, {slow, {}, {}}}, {"Köln", "\"Bonn\"", "Aachen"}, {}};
}

TEST(EdgeList, ReadsNamesAsSpreadsheetsAndOtherProgramsWriteThem) {
    for (const std::string_view text : {
             "Köln;\"\"\"Bonn\"\"\";12,5\n\"\"\"Bonn\"\"\";Aachen\nAachen;Köln;;\n",
             "source,target,latency_ms\r\nKöln,\"\"\"Bonn\"\"\",12.5\r\n\"\"\"Bonn\"\"\",Aachen,"
             "\r\nAachen,Köln,\r\n",
             "My towns;;\n;;\nTo;Type;From;Latency\n\"\"\"Bonn\"\"\";;Köln;0,0125 s\n"
             "Aachen;;\"\"\"Bonn\"\"\"\nAachen;;Köln",
             "Köln\t\"\"\"Bonn\"\"\"\t12.5 ms\n\"\"\"Bonn\"\"\"\tAachen\nAachen\tKöln\n",
             "% towns\nKöln \"\"\"Bonn\"\"\" {'latency': 12.5}\n\"\"\"Bonn\"\"\" Aachen {}\nAachen "
             "Köln {}\n",
         }) {
        const auto topology = topology_from_edge_list(text);
        ASSERT_TRUE(topology) << text << topology.error().message;
        EXPECT_EQ(*topology, towns()) << text;
    }
}

TEST(EdgeList, BlanksAroundQuotesMadeAFurtherParticipant) {
    const auto topology = topology_from_edge_list("\"Ann\" , \"B \"\"o\"\"\"\n\"Cy\",\"Ann\"\n");
    ASSERT_TRUE(topology) << topology.error().message;
    EXPECT_THAT(topology->labels, testing::UnorderedElementsAre("Ann", "B \"o\"", "Cy"));
}

TEST(EdgeList, SkipsTitlesOverNumbers) {
    for (const std::string_view text :
         {"a,b\n0,1\n1,2\n", "Peer A;Peer B;Note\n0;1;x\n1;2;y\n", "0,1\n1,2\n", "0 1 {}\n1 2 {}",
          "The network\n0 1\n1 2\n", "0.0,1.0\n1.0,2.0\n", "\"0\",\"1\"\n\"1\",\"2\"\n"}) {
        const auto topology = topology_from_edge_list(text);
        ASSERT_TRUE(topology) << text << topology.error().message;
        EXPECT_EQ(*topology, (Topology{Graph{3, {{0, 1}, {1, 2}}}, {}, {}})) << text;
    }
}

TEST(EdgeList, TakesErrorsOfSpreadsheetsForValues) {
    EXPECT_THAT(topology_from_edge_list("from,to,Latency (ms)\n0,1,#N/A\n").error().message,
                HasSubstr("the latency '#N/A' is not a number"));
}

TEST(EdgeList, ReadsWeightOnlyWhereItIsNamed) {
    const std::string_view text = "Source;Target;Id;Weight\n0;1;7;3,5\n";
    EXPECT_FALSE(topology_from_edge_list(text).value().graph.has_traits());
    const auto weighted = topology_from_edge_list(text, {.latency = "weight"});
    ASSERT_TRUE(weighted);
    EXPECT_EQ(weighted->graph.traits(0).latency, microseconds(3'500));
}

TEST(EdgeList, ErrorsSayWhatIsWrongWhereAndWhatToDo) {
    const std::vector<Refusal> refusals = {
        {"", TopologyErrorKind::no_edges, 0, "no edge"},
        {"# only words\n\n", TopologyErrorKind::no_edges, 0, "no edge"},
        {"0 1\n2\n", TopologyErrorKind::malformed, 2, "'2' alone instead of an edge"},
        {"0 1 1 1 1\n", TopologyErrorKind::malformed, 1, "5 fields instead of an edge"},
        {"0,1,2,3,4\n", TopologyErrorKind::malformed, 1, "5 fields instead of an edge"},
        {"alice bob\nbob\n", TopologyErrorKind::malformed, 2, "'bob' alone instead of an edge"},
        {"0 1\n1 bob\n", TopologyErrorKind::not_a_number, 2, "'bob' is not a participant"},
        {"0 1\n\n0x1 2\n", TopologyErrorKind::not_a_number, 3, "'0x1' is not"},
        {"0 +1\n", TopologyErrorKind::not_a_number, 1, "'+1' is not"},
        {"0 1.5\n", TopologyErrorKind::not_a_number, 1, "'1.5' is not"},
        {"0 -\n", TopologyErrorKind::not_a_number, 1, "'-' is not"},
        {"0 1\n-2 1\n", TopologyErrorKind::out_of_range, 2,
         "'-2' is not a participant; number them"},
        {"# x\n1 1\n", TopologyErrorKind::self_loop, 2, "'1' is linked to itself, and no line"},
        {"from,to,latency\na,b,1\nb,,2\n", TopologyErrorKind::malformed, 3,
         "an end of this link is empty"},
        {",5,10\n0,1,10\n", TopologyErrorKind::malformed, 1, "an end of this link is empty"},
        {"0 1\n3 1\n1 0x\n", TopologyErrorKind::not_a_number, 3, "'0x'"},
        {"0 1 -1\n", TopologyErrorKind::out_of_range, 1, "the latency '-1' is out of range"},
        {"0 1 nan\n", TopologyErrorKind::out_of_range, 1, "the latency 'nan' is out of range"},
        {"0 1 inf\n", TopologyErrorKind::out_of_range, 1, "the latency 'inf' is out of range"},
        {"0 1 1e999\n", TopologyErrorKind::not_a_number, 1, "the latency '1e999' is not a number"},
        {"0 1 fast\n", TopologyErrorKind::not_a_number, 1, "the latency 'fast' is not a number"},
        {"0 1 1mm\n", TopologyErrorKind::not_a_number, 1, "the latency '1mm' is not a number"},
        {"0 1 1 0\n", TopologyErrorKind::out_of_range, 1, "the bandwidth '0' is out of range"},
        {"0 1 1 1.5\n", TopologyErrorKind::out_of_range, 1, "the bandwidth '1.5' is out of range"},
        {"0 1 1 nan\n", TopologyErrorKind::out_of_range, 1, "the bandwidth 'nan' is out of range"},
        {"0 1 1 big\n", TopologyErrorKind::not_a_number, 1, "the bandwidth 'big' is not a number"},
    };
    for (const Refusal& refusal : refusals) {
        SCOPED_TRACE(refusal.text);
        const auto topology = topology_from_edge_list(refusal.text);
        ASSERT_FALSE(topology);
        EXPECT_EQ(topology.error().fault, refusal.kind) << topology.error().message;
        EXPECT_EQ(topology.error().line, refusal.line);
        EXPECT_THAT(topology.error().message, HasSubstr(refusal.says));
    }
}

TEST(EdgeList, ShowsForeignTextWithoutItsControlCharacters) {
    std::string text = "0 \x1b[31m\xc2\x9b";
    text.append(99, 'x');
    const auto topology = topology_from_edge_list(text);
    ASSERT_FALSE(topology);
    EXPECT_THAT(topology.error().message, HasSubstr("'?[31m?"));
    EXPECT_THAT(topology.error().message, HasSubstr("xxx...' is not"));
    EXPECT_LT(topology.error().message.size(), 150U);
}

TEST(EdgeList, ShowsMalformedUtf8AsQuestionMarks) {
    const auto shown = [](const std::string& text) {
        return topology_from_edge_list("0 " + text + "\n").error().message;
    };
    EXPECT_THAT(shown("Köln→\U0001F600"), HasSubstr("'Köln→\U0001F600'"));
    EXPECT_THAT(shown("a\xcd"), HasSubstr("'a?'"));
    EXPECT_THAT(shown("\xff\xfe\x80z"), HasSubstr("'\?\?\?z'"));
    EXPECT_THAT(shown("\xe2\x82"), HasSubstr("'\?\?'"));
    EXPECT_THAT(shown("\xc0\xaf"), HasSubstr("'\?\?'"));
    EXPECT_THAT(shown("\xe0\x80\xaf"), HasSubstr("'\?\?\?'"));
    EXPECT_THAT(shown("\xed\xa0\x80"), HasSubstr("'\?\?\?'"));
}

TEST(EdgeList, DescribesAnErrorAsCompilersDo) {
    EXPECT_EQ(describe({TopologyErrorKind::self_loop, 3, "a loop"}, "x.edges"),
              "x.edges:3: a loop");
    EXPECT_EQ(describe({TopologyErrorKind::no_edges, 0, "empty"}, "x.edges"), "x.edges: empty");
}

}  // namespace
}  // namespace bezant::sim
