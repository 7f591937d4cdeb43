// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/graphml.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "sim/topology/edge_list.hpp"

namespace bezant::sim {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

struct GraphmlRefusal {
    std::string text;
    TopologyErrorKind kind;
    std::size_t line;
    std::string says;
};

/// A document as NetworkX 3 writes it. The content of the graph begins on line 5.
std::string graphml(const std::string& content, const std::string& keys = "") {
    return "<?xml version='1.0' encoding='utf-8'?>\n"
           "<graphml xmlns=\"http://graphml.graphdrawing.org/xmlns\" "
           "xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:schemaLocation=\""
           "http://graphml.graphdrawing.org/xmlns "
           "http://graphml.graphdrawing.org/xmlns/1.0/graphml.xsd\">\n" +
           keys + "\n<graph edgedefault=\"undirected\">\n" + content + "\n</graph></graphml>";
}

std::string node(const std::string& id) { return "<node id=\"" + id + "\" />"; }

std::string edge(const std::string& from, const std::string& to, const std::string& data = "") {
    return "<edge source=\"" + from + "\" target=\"" + to + "\">" + data + "</edge>";
}

TEST(Graphml, ReadsWhatNetworkxWrites) {
    const auto topology = topology_from_graphml(
        graphml(R"(
    <node id="alice" />
    <node id="bob"><data key="d3">tall</data></node>
    <node id="carol &amp; co" />
    <edge source="bob" target="alice">
      <data key="d0">12.5</data>
    </edge>
    <edge source="bob" target="carol &amp; co">
      <data key="d1">3</data>
      <data key="d2">1e6</data>
    </edge>)",
                R"(<key id="d3" for="node" attr.name="bandwidth_bps"><default>9</default></key>
  <key id="d2" for="edge" attr.name="bandwidth_bps" attr.type="double" />
  <key id="d1" for="edge" attr.name="latency_ms" attr.type="long" />
  <key id="d0" for="edge" attr.name="latency_ms" attr.type="double" />)"));
    ASSERT_TRUE(topology) << topology.error().message;
    EXPECT_THAT(topology->labels, ElementsAre("alice", "bob", "carol & co"));
    EXPECT_THAT(topology->graph.edges(), ElementsAre(Edge{0, 1}, Edge{1, 2}));
    EXPECT_EQ(topology->graph.traits(0), (LinkTraits{microseconds(12'500), std::nullopt}));
    EXPECT_EQ(topology->graph.traits(1), (LinkTraits{milliseconds(3), both_ways(1'000'000)}));
}

TEST(Graphml, NumbersParticipantsInOrderOfAppearance) {
    const auto topology =
        topology_from_graphml(graphml(edge("z", "m") + node("a") + node("m") + node("z")));
    ASSERT_TRUE(topology) << topology.error().message;
    EXPECT_THAT(topology->labels, ElementsAre("z", "m", "a"));
}

TEST(Graphml, ReadsTheSameNetworkAsTheEdgeListOfTheSameNumbers) {
    const auto from_xml = topology_from_graphml(
        graphml(node("2") + node("0") + node("1") + edge("2", "0") + edge("0", "1")));
    const auto from_list = topology_from_edge_list("0 2\n0 1\n");
    ASSERT_TRUE(from_xml && from_list);
    EXPECT_EQ(*from_xml, *from_list);
}

TEST(Graphml, KeepsNumbersAsLabelsUnlessTheyAreZeroToN) {
    for (const char* other : {"2", "01", "-1", "1 "}) {
        const auto topology =
            topology_from_graphml(graphml(node("0") + node(other) + edge("0", other)));
        ASSERT_TRUE(topology) << topology.error().message;
        EXPECT_THAT(topology->labels, ElementsAre("0", other));
    }
}

TEST(Graphml, PrefersValuesToDefaultsAndReadsWeightOnlyWhereItIsNamed) {
    const std::string latency_key =
        R"(<key id="l" for="edge" attr.name="latency_ms"><default> 5 </default></key>)";
    const std::string weight_key = R"(<key id="w" attr.name="weight"><default>7</default></key>)";
    const auto latency_of = [](const std::string& keys, const std::string& data,
                               const std::string& name = "") {
        const auto topology =
            topology_from_graphml(graphml(node("0") + node("1") + edge("0", "1", data), keys),
                                  {.latency = name, .bandwidth = {}});
        EXPECT_TRUE(topology) << topology.error().message;
        return topology->graph.traits(0).latency;
    };
    const std::string weight = R"(<data key="w">2</data>)";
    const std::string latency = R"(<data key="l">3</data>)";
    EXPECT_EQ(latency_of(weight_key, weight), std::nullopt);
    EXPECT_EQ(latency_of(weight_key, weight, "weight"), milliseconds(2));
    EXPECT_EQ(latency_of(weight_key, "", "weight"), milliseconds(7));
    EXPECT_EQ(latency_of(latency_key + weight_key, weight + latency), milliseconds(3));
    EXPECT_EQ(latency_of(latency_key + weight_key, weight), milliseconds(5));
    EXPECT_EQ(latency_of("", ""), std::nullopt);
}

TEST(Graphml, ValuesOfAnEdgeDoNotCountForTheNext) {
    const auto topology = topology_from_graphml(
        graphml(node("0") + node("1") + node("2") + edge("0", "1", R"(<data key="l">3</data>)") +
                    edge("1", "2"),
                R"(<key id="l" for="edge" attr.name="latency_ms" />)"));
    ASSERT_TRUE(topology) << topology.error().message;
    EXPECT_EQ(topology->graph.traits(1), LinkTraits{});
}

TEST(Graphml, SkipsDataOfOtherPrograms) {
    const auto topology = topology_from_graphml(graphml(
        R"(<data key="x"><y:Shape xmlns:y="urn:y"><node/><port/></y:Shape></data><desc>d</desc>
           <node id="0"><desc/><data key="?"><graph/></data></node><node id="1"/>)" +
        edge("0", "1", "<desc>words</desc>")));
    ASSERT_TRUE(topology) << topology.error().message;
    EXPECT_EQ(topology->graph.node_count(), 2U);
    EXPECT_THAT(topology->labels, IsEmpty());
}

TEST(Graphml, TakesNamesFromLabelsAndMakesThemDiffer) {
    const std::string keys =
        "<key id='n' for='node' attr.name='name'/><key id='l' for='node' attr.name='label'/>";
    const auto named = [](const std::string& id, const std::string& data) {
        return "<node id='" + id + "'>" + data + "</node>";
    };
    const auto topology = topology_from_graphml(graphml(
        named("0", "<data key='l'>Anna</data><data key='n'>x</data>") +
            named("1", "<data key='n'> Béla\n B. </data>") +
            named("2", "<data key='l'>Anna</data>") +
            named("3",
                  "<data key='g'><y:ShapeNode xmlns:y='urn:y'><y:Fill/><y:NodeLabel x='1'>Chloé"
                  "<y:LabelModel/></y:NodeLabel></y:ShapeNode></data>") +
            named("4", "<data key='l'/>") + edge("0", "1"),
        keys));
    ASSERT_TRUE(topology) << topology.error().message;
    EXPECT_THAT(topology->labels, ElementsAre("Anna (0)", "Béla B.", "Anna (2)", "Chloé", "4"));
}

TEST(Graphml, MakesOneLinkOfTwoDirections) {
    const std::string keys = "<key id='b' for='edge' attr.name='bandwidth'/>";
    std::string text =
        graphml(node("0") + node("1") + node("2") + edge("1", "0", "<data key='b'>1 kbit</data>") +
                    edge("0", "1", "<data key='b'>3 kbit</data>") + edge("2", "1"),
                keys);
    text.replace(text.find("undirected"), 10, "directed");
    const auto topology = topology_from_graphml(text);
    ASSERT_TRUE(topology) << topology.error().message;
    EXPECT_THAT(topology->graph.edges(), ElementsAre(Edge{0, 1}, Edge{1, 2}));
    EXPECT_EQ(topology->graph.traits(0).bandwidth, (LinkBandwidth{3'000, 1'000}));
    text.insert(text.find("</graph>"), edge("0", "1"));
    EXPECT_EQ(topology_from_graphml(text).value(), *topology);
}

TEST(Graphml, ReadsTheEncodingThatItDeclares) {
    for (const auto& [encoding, letter] :
         {std::pair{"windows-1252", "\xf6"}, {"ISO-8859-1", "\xf6"}, {"IBM850", "\x94"}}) {
        const std::string text = fmt::format(
            "<?xml version='1.0' encoding='{}'?><graphml><graph edgedefault='undirected'>"
            "<node id='K{}ln'/><node id='Bonn'/></graph></graphml>",
            encoding, letter);
        const auto topology = topology_from_graphml(text);
        ASSERT_TRUE(topology) << encoding << topology.error().message;
        EXPECT_THAT(topology->labels, ElementsAre("Köln", "Bonn"));
    }
    EXPECT_THAT(
        topology_from_graphml("<?xml version='1.0' encoding='klingon'?><graphml/>").error().message,
        HasSubstr("encoding"));
}

TEST(Graphml, NamesTheNumbersThatItDoesNotRead) {
    const auto topology = topology_from_graphml(graphml(
        node("0") + node("1") + edge("0", "1", "<data key='w'>1.0</data><data key='i'>7</data>"),
        "<key id='w' for='edge' attr.name='weight' attr.type='double'/>"
        "<key id='i' for='edge' attr.name='Edge Id' attr.type='string'/>"));
    ASSERT_TRUE(topology);
    ASSERT_EQ(topology->notes.size(), 1U);
    EXPECT_THAT(topology->notes[0].message, HasSubstr("the links' 'weight' is not read"));
}

TEST(Graphml, ErrorsSayWhatIsWrongWhereAndWhatToDo) {
    const std::string two = node("a") + node("b");
    const std::string latency_key = R"(<key id="l" for="edge" attr.name="latency_ms" />)";
    const std::vector<GraphmlRefusal> refusals = {
        {"", TopologyErrorKind::malformed, 1, "no element found"},
        {"0 1\n", TopologyErrorKind::malformed, 1, "not well-formed"},
        {"<graphml>\n<graph\n", TopologyErrorKind::malformed, 2, "not well-formed"},
        {"<svg/>", TopologyErrorKind::malformed, 1, "'svg', not a 'graphml'"},
        {"<graphml/>", TopologyErrorKind::no_edges, 0, "no graph"},
        {"<graphml>\n<graph/></graphml>", TopologyErrorKind::malformed, 2, "edgedefault"},
        {"<graphml><graph edgedefault='undirected'/>\n<graph edgedefault='undirected'/></graphml>",
         TopologyErrorKind::unsupported, 2, "a second graph"},
        {"<!DOCTYPE g [<!ENTITY a 'x'>]>\n<graphml/>", TopologyErrorKind::unsupported, 1,
         "DOCTYPE"},
        {graphml("&nbsp;"), TopologyErrorKind::malformed, 5, "undefined entity"},
        {graphml(node("a") + "\n" + node("a")), TopologyErrorKind::duplicate_node, 6,
         "'a' was declared on line 5"},
        {graphml("<node/>"), TopologyErrorKind::malformed, 5, "no id"},
        {graphml(node("")), TopologyErrorKind::malformed, 5, "cannot be a label"},
        {graphml(node(std::string(257, 'x'))), TopologyErrorKind::malformed, 5, "1 to 256 bytes"},
        {graphml(node("&#x9b;31m")), TopologyErrorKind::malformed, 5, "'?31m' cannot be a label"},
        {graphml(two + "\n" + edge("a", "c")), TopologyErrorKind::unknown_node, 6, "'c'"},
        {graphml(two + "\n" + edge("c", "c")), TopologyErrorKind::unknown_node, 6, "'c'"},
        {graphml(two + "<edge source='a'/>"), TopologyErrorKind::malformed, 5,
         "source and a target"},
        {graphml(two + "<edge source='a' target='b' sourceport='p'/>"),
         TopologyErrorKind::unsupported, 5, "ports"},
        {graphml("<hyperedge/>"), TopologyErrorKind::unsupported, 5, "hyperedge"},
        {graphml("<node id='a'><port name='p'/></node>"), TopologyErrorKind::unsupported, 5,
         "port"},
        {graphml("<node id='a'>\n<graph/></node>"), TopologyErrorKind::unsupported, 6,
         "a graph inside"},
        {graphml("<nod id='a'/>"), TopologyErrorKind::malformed, 5, "'nod' does not belong"},
        {graphml(two + edge("a", "b", "\n<data key='q'>1</data>")), TopologyErrorKind::malformed, 6,
         "'q' is not declared"},
        {graphml(two + edge("a", "b", "<data>1</data>")), TopologyErrorKind::malformed, 5,
         "no key"},
        {graphml("", "<key/>"), TopologyErrorKind::malformed, 3, "no id"},
        {graphml("", "<key id='k'/><key id='k'/>"), TopologyErrorKind::malformed, 3, "twice"},
        {graphml(two + edge("a", "b", "\n<data key='l'>fast</data>"), latency_key),
         TopologyErrorKind::not_a_number, 6, "the latency 'fast'"},
        {graphml(two + edge("a", "b", "<data key='l'>-1</data>"), latency_key),
         TopologyErrorKind::out_of_range, 5, "the latency '-1'"},
        {graphml(two + edge("a", "b"),
                 "<key id='b' attr.name='bandwidth_bps'><default>0</default>"
                 "</key>"),
         TopologyErrorKind::out_of_range, 3, "the bandwidth '0'"},
    };
    for (const GraphmlRefusal& refusal : refusals) {
        SCOPED_TRACE(refusal.text);
        const auto topology = topology_from_graphml(refusal.text);
        ASSERT_FALSE(topology);
        EXPECT_EQ(topology.error().fault, refusal.kind) << topology.error().message;
        EXPECT_EQ(topology.error().line, refusal.line) << topology.error().message;
        EXPECT_THAT(topology.error().message, HasSubstr(refusal.says));
    }
}

TEST(Graphml, EveryPrefixOfADocumentIsRefused) {
    const std::string whole = graphml(node("0") + node("1") + edge("0", "1"));
    ASSERT_TRUE(topology_from_graphml(whole));
    for (std::size_t size = 0; size < whole.size(); ++size) {
        ASSERT_FALSE(topology_from_graphml(whole.substr(0, size))) << size;
    }
}

TEST(Graphml, NestingCannotExhaustTheStack) {
    std::string deep = "<graphml>";
    for (int i = 0; i < 200'000; ++i) deep += "<desc>";
    EXPECT_FALSE(topology_from_graphml(deep));
}

}  // namespace
}  // namespace bezant::sim
