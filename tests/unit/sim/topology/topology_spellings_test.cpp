// SPDX-License-Identifier: Apache-2.0
// A random network, written in any spelling, gives that network or a refusal.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <array>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/random.hpp"
#include "sim/topology/topology_text.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::sim {
namespace {

/// How a list is written. In `row` and `neighbour`, {0} is a name, and {1} are its neighbours.
struct ListSpelling {
    std::string_view opening;
    std::string_view row;
    std::string_view neighbour = "{}";
    std::string_view between = " ";
    bool may_be_refused = false;
    bool has_row_for_each_link = false;

    [[nodiscard]] bool is_object() const { return opening == "{"; }
    [[nodiscard]] bool may_have_counts() const {
        return !is_object() && !row.contains('=') && !opening.starts_with('#');
    }
};

constexpr std::array list_spellings{
    ListSpelling{"", "{}: {}", "{}", ", "},
    ListSpelling{"", "{}: {}"},
    ListSpelling{"", "{}:{}", "{}", ","},
    ListSpelling{"", "{}: [{}]", "'{}'", ", "},
    ListSpelling{"", "{} -> {}", "{}", ", "},
    ListSpelling{"", "{} → {}", "{}", " → "},
    ListSpelling{"", "{}{} -> NULL", " -> {}", ""},
    ListSpelling{"{", "\"{}\": [{}]", "\"{}\"", ", "},
    ListSpelling{"{", "'{}': {{{}}}", "'{}': {{}}", ", "},
    ListSpelling{"", "{} = [{}]", "\"{}\"", ", "},
    ListSpelling{"[neighbours]\n", "{} = \"{}\"", "{}", ", "},
    ListSpelling{"#make.py\n# GMT Fri Jan  8 00:00:00 2027\n# \n", "{} {}"},
    ListSpelling{"node neighbours\n", "{} {}"},
    ListSpelling{"node,neighbors\n", "{},\"{}\""},
    ListSpelling{.opening = "", .row = "{} {}", .may_be_refused = true},
    ListSpelling{.opening = "", .row = "{},{}", .between = ",", .may_be_refused = true},
    ListSpelling{.opening = "", .row = "{} -> {}", .has_row_for_each_link = true},
    ListSpelling{.opening = "source target\n", .row = "{} {}", .has_row_for_each_link = true},
    ListSpelling{
        .opening = "", .row = "{} {}", .may_be_refused = true, .has_row_for_each_link = true},
};

/// A network with names, and the neighbours that each row of its list has.
struct NamedNetwork {
    Graph graph;
    std::vector<std::string> names;
    std::vector<std::pair<NodeIndex, std::vector<NodeIndex>>> rows;
};

std::vector<std::string> drawn_names(Random& random, std::uint32_t count) {
    const auto kind = random.below(3);
    std::vector<std::string> names;
    for (std::uint32_t i = 0; i < count; ++i)
        names.push_back(kind == 2 ? std::string(3, static_cast<char>('z' - i))
                                  : std::to_string(i + kind));
    return names;
}

/// Lists each link at its lower end, at a random end or at both, in rows that may be shuffled.
NamedNetwork drawn_network(Random& random) {
    const auto count = static_cast<std::uint32_t>(random.between(2, 12));
    NamedNetwork network{test::random_graph(random, count), drawn_names(random, count), {}};
    for (NodeIndex node = 0; node < count; ++node) network.rows.push_back({node, {}});
    const auto ends = random.below(3);
    for (const Edge& edge : network.graph.edges()) {
        const bool is_turned = ends == 1 && random.chance(1, 2);
        if (!is_turned) network.rows[edge.low].second.push_back(edge.high);
        if (is_turned || ends == 2) network.rows[edge.high].second.push_back(edge.low);
    }
    for (std::size_t i = random.chance(1, 2) ? count : 0; i > 1; --i)
        std::swap(network.rows[i - 1], network.rows[static_cast<std::size_t>(random.below(i))]);
    return network;
}

std::vector<std::string> spelt_rows(const NamedNetwork& network, const ListSpelling& spelling) {
    std::vector<std::string> rows;
    for (const auto& [node, neighbours] : network.rows) {
        std::vector<std::string> items;
        for (const NodeIndex other : neighbours)
            items.push_back(fmt::format(fmt::runtime(spelling.neighbour), network.names[other]));
        if (!spelling.has_row_for_each_link)
            items = {fmt::to_string(fmt::join(items, spelling.between))};
        for (const std::string& item : items)
            rows.push_back(fmt::format(fmt::runtime(spelling.row), network.names[node], item));
    }
    return rows;
}

std::string spelt_list(const NamedNetwork& network, const ListSpelling& spelling, Random& random) {
    const Graph& graph = network.graph;
    std::string text = random.chance(1, 4) ? "\xef\xbb\xbf" : "";
    if (spelling.may_have_counts() && random.chance(1, 2)) {
        text += std::to_string(graph.node_count());
        text += random.chance(1, 2) ? fmt::format(" {}\n", graph.edges().size()) : "\n";
    }
    const std::string line_end = std::string{spelling.is_object() ? "," : ""} +
                                 (random.chance(1, 4) ? "  " : "") +
                                 (random.chance(1, 2) ? "\r\n" : "\n");
    return fmt::format("{}{}{}{}", text, spelling.opening,
                       fmt::join(spelt_rows(network, spelling), line_end),
                       spelling.is_object() ? "}" : "");
}

std::set<std::set<std::string>> links_by_name(const Graph& graph,
                                              std::span<const std::string> names) {
    std::set<std::set<std::string>> links;
    for (const Edge& edge : graph.edges())
        links.insert({label_of(names, edge.low), label_of(names, edge.high)});
    return links;
}

void expect_network_or_refusal(const NamedNetwork& network, const ListSpelling& spelling,
                               const std::string& text) {
    const auto read = topology_from_text(text);
    if (!read) {
        ASSERT_TRUE(spelling.may_be_refused) << text << '\n' << read.error().message;
        return;
    }
    ASSERT_EQ(links_by_name(read->graph, read->labels), links_by_name(network.graph, network.names))
        << text;
    ASSERT_FALSE(read->graph.has_traits()) << text;
    const bool is_quiet = network.names[0] != "1" && !spelling.has_row_for_each_link;
    if (!is_quiet || spelling.may_be_refused) return;
    ASSERT_TRUE(read->notes.empty()) << text << '\n' << read->notes.front().message;
}

TEST(Spellings, GiveTheNetworkOrARefusalAndNeverAnotherNetwork) {
    for (std::uint64_t seed = 1; seed <= bezant::test::seeds_to_try(200) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        Random random{seed};
        const NamedNetwork network = drawn_network(random);
        for (const ListSpelling& spelling : list_spellings)
            expect_network_or_refusal(network, spelling, spelt_list(network, spelling, random));
    }
}

}  // namespace
}  // namespace bezant::sim
