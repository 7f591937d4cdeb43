// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/topology_text.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace bezant::sim {
namespace {

using testing::HasSubstr;

std::string graphml_text(const std::string& content) {
    return "<graphml><graph edgedefault='undirected'>" + content + "</graph></graphml>";
}

TEST(TopologyText, RecognisesTheFormat) {
    const std::string xml =
        graphml_text("<node id='0'/><node id='1'/><edge source='0' target='1'/>");
    const Topology pair{Graph{2, {{0, 1}}}, {}, {}};
    for (const std::string& text : {std::string{"0 1\n"}, std::string{"# < >\n\n0 1"}, xml,
                                    "\xef\xbb\xbf" + xml, "\n" + xml}) {
        const auto topology = topology_from_text(text);
        ASSERT_TRUE(topology) << text << ": " << topology.error().message;
        EXPECT_EQ(*topology, pair);
    }
    EXPECT_EQ(topology_from_text("").error().fault, TopologyErrorKind::no_edges);
    EXPECT_EQ(topology_from_text(" \n").error().fault, TopologyErrorKind::no_edges);
}

std::string in_utf16(const std::string& text, bool is_marked, bool is_big) {
    std::string wide = is_marked ? (is_big ? "\xfe\xff" : "\xff\xfe") : "";
    for (const char letter : text) {
        if (is_big) wide += '\0';
        wide += letter;
        if (!is_big) wide += '\0';
    }
    return wide;
}

TEST(TopologyText, ReadsLinesThatEndAsOnOldMacs) {
    EXPECT_EQ(topology_from_text("0 1\r1 2\r")->graph.edges().size(), 2U);
}

TEST(TopologyText, ReadsUtf16) {
    const Topology pair{Graph{2, {{0, 1}}}, {}, {}};
    const std::string xml =
        graphml_text("<node id='0'/><node id='1'/><edge source='0' target='1'/>");
    for (const std::string& text :
         {std::string{"0 1\r\n"}, xml, "<?xml version='1.0' encoding='UTF-8'?>" + xml}) {
        for (const bool is_big : {false, true}) {
            const auto topology = topology_from_text(in_utf16(text, true, is_big));
            ASSERT_TRUE(topology) << text << ": " << topology.error().message;
            EXPECT_EQ(*topology, pair);
        }
        EXPECT_FALSE(topology_from_text(in_utf16(text, false, false)))
            << "it has no mark: " << text;
    }
}

TEST(TopologyText, NamesFormatsAndEncodingsThatItDoesNotRead) {
    for (const auto& [text, name] : {
             std::pair{"graph [\n  node [ id 0 ]\n]", "GML"},
             {"Creator \"igraph\"\nVersion 1\ngraph\n[\n", "GML"},
             {"strict digraph {\n0 -> 1;}", "DOT"},
             {"graph G\n{ a -- b }", "DOT"},
             {"*Vertices 2\n1 \"a\"\n", "Pajek"},
             {"<?xml version='1.0'?>\n<gexf version='1.3'/>", "GEXF"},
             {"{\"directed\": false, \"nodes\": []}", "JSON"},
             {"PK\x03\x04xl/", "spreadsheet"},
             {"<?xml version='1.0' encoding='utf-8'?>\n<graphml>K\xf6ln</graphml>",
              "not in the encoding that it declares"},
             {"Köln Bonn\nK\xf6ln Aachen\n", "not in UTF-8"},
         })
        EXPECT_THAT(topology_from_text(text).error().message, HasSubstr(name)) << text;
    EXPECT_TRUE(topology_from_text("graph1 graph2\n")) << "names of participants";
}

TEST(TopologyText, RefusesADisconnectedNetworkAndNamesItsParts) {
    EXPECT_THAT(topology_from_text("0 1\n2 3\n").error().message,
                HasSubstr("in 2 parts that cannot reach each other: 2 participants (0, 1); 2 "
                          "participants (2, 3); add links between the parts, or keep the largest "
                          "with topology.largest_part=true"));
    EXPECT_THAT(
        topology_from_text(graphml_text("<node id='ann'/><node id='ben'/>")).error().message,
        HasSubstr("1 participant (ann); 1 participant (ben)"));
    EXPECT_EQ(topology_from_text(graphml_text("")).error().fault, TopologyErrorKind::disconnected);
}

}  // namespace
}  // namespace bezant::sim
