// SPDX-License-Identifier: Apache-2.0
#include "study/report/drawing/network_drawing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/topology/connectivity.hpp"
#include "sim/topology/graph.hpp"
#include "sim/topology/graph_distance.hpp"
#include "sim/topology/topology.hpp"
#include "study/report/bar_text.hpp"
#include "study/report/drawing/network_shape.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

namespace {

using sim::Graph;
using sim::NodeIndex;

/// Up to this number of participants times links, the exact diameter takes less than a second.
constexpr std::uint64_t exact_diameter_work_max = 20'000'000;
/// Up to this many different numbers of links, each has its own bar. If there are more, bars cover
/// ranges that double in width.
constexpr std::size_t bars_max = 12;
constexpr std::size_t bar_width_max = 40;

struct Bar {
    std::size_t from = 0;
    std::size_t to = 0;
    std::size_t participants = 0;
};

std::vector<std::size_t> sorted_degrees(const Graph& graph) {
    std::vector<std::size_t> degrees;
    for (NodeIndex node = 0; node < graph.node_count(); ++node) {
        degrees.push_back(graph.degree(node));
    }
    std::ranges::sort(degrees);
    return degrees;
}

std::string describe_reach(const Graph& graph) {
    const bool exact =
        std::uint64_t{graph.node_count()} * graph.edges().size() <= exact_diameter_work_max;
    const auto hops = exact ? diameter(graph) : diameter_at_least(graph);
    if (!hops) return fmt::format("in {} separate parts", grouped(sim::components(graph).size()));
    return fmt::format("{}{} across", exact ? "" : "at least ", counted(*hops, "hop", "hops"));
}

/// Returns bars that cover one number of links each, or ranges of 1, 2, 4, 8, ... if there would be
/// too many bars.
std::vector<Bar> bars_of(const std::vector<std::size_t>& degrees) {
    const std::size_t most = degrees.back();
    const bool doubling = most - degrees.front() >= bars_max;
    std::vector<Bar> bars;
    for (std::size_t from = doubling ? 1 : degrees.front(); from <= most;) {
        const std::size_t to = doubling ? from * 2 - 1 : from;
        const auto first = std::ranges::lower_bound(degrees, doubling && from == 1 ? 0 : from);
        const auto last = std::ranges::upper_bound(degrees, to);
        bars.push_back({from, to, static_cast<std::size_t>(last - first)});
        from = to + 1;
    }
    while (bars.front().participants == 0) bars.erase(bars.begin());
    return bars;
}

std::string histogram(const std::vector<std::size_t>& degrees, const TextStyle& style) {
    const std::vector<Bar> bars = bars_of(degrees);
    std::vector<std::string> names;
    for (const Bar& bar : bars) {
        names.push_back(bar.from == bar.to ? fmt::format("{}", bar.from)
                                           : fmt::format("{}-{}", bar.from, bar.to));
    }
    constexpr std::string_view heading = "links";
    std::size_t name_width = heading.size();
    for (const std::string& name : names) name_width = std::max(name_width, name.size());
    const std::size_t largest = std::ranges::max(bars, {}, &Bar::participants).participants;
    const std::size_t taken = 2 + name_width + 2 + grouped(largest).size() + 1;
    const std::size_t room = style.columns > taken ? style.columns - taken : 1;
    std::string text = fmt::format("  {:>{}}  participants\n", heading, name_width);
    for (std::size_t i = 0; i < bars.size(); ++i) {
        const std::string bar =
            bar_text(bars[i].participants, largest, std::min(room, bar_width_max), style.unicode);
        text += fmt::format("  {:>{}}  {}{}{}\n", names[i], name_width, bar, bar.empty() ? "" : " ",
                            grouped(bars[i].participants));
    }
    return text;
}

/// Describes a network in figures: participants, links, the distance across it in hops, and how
/// many participants have how many links, with bars. Returns up to some dozen lines, each with a
/// newline. The distance is exact for up to some thousand participants, and a lower bound for more.
std::string network_summary(const Graph& graph, const TextStyle& style) {
    if (graph.node_count() == 0) return "no participants\n";
    const auto degrees = sorted_degrees(graph);
    const std::string text =
        fmt::format("{}, {}, {}\n", counted(graph.node_count(), "participant", "participants"),
                    counted(graph.edges().size(), "link", "links"), describe_reach(graph));
    if (degrees.front() == degrees.back()) {
        if (degrees.front() + 1 == graph.node_count() && graph.node_count() > 2) {
            return text + "everyone is linked with everyone\n";
        }
        return text + fmt::format("everyone has {}\n", counted(degrees.front(), "link", "links"));
    }
    return text +
           fmt::format("links of a participant: fewest {}, median {}, most {}\n",
                       grouped(degrees.front()), grouped(degrees[degrees.size() / 2]),
                       grouped(degrees.back())) +
           histogram(degrees, style);
}

using Labels = std::span<const std::string>;

/// Returns the names of participants in a drawing: "(3)".
std::vector<std::string> names_of(const Graph& graph, Labels labels) {
    std::vector<std::string> names;
    for (NodeIndex node = 0; node < graph.node_count(); ++node) {
        names.push_back('(' + sim::label_of(labels, node) + ')');
    }
    return names;
}

/// Returns "also linked: 3–7, 4–9", in lines that fit the page.
std::string list_links(const std::vector<sim::Edge>& links, Labels labels, const TextStyle& style) {
    if (links.empty()) return "";
    std::string text = "also linked:";
    std::size_t column = text.size();
    for (std::size_t i = 0; i < links.size(); ++i) {
        const std::string low = sim::label_of(labels, links[i].low) + (style.unicode ? "–" : "-");
        const std::string high =
            sim::label_of(labels, links[i].high) + (i + 1 < links.size() ? "," : "");
        const std::size_t width = display_width(low + high);
        const bool wrap = column + 1 + width > style.columns;
        const bool is_split = 2 + width > style.columns;
        text += (wrap ? "\n  " : " ") + low;
        text += (is_split ? "\n  " : "") + high;
        column = (wrap ? 2 : column + 1) + (is_split ? display_width(high) : width);
    }
    return text + "\n";
}

/// Returns a drawing, or nothing if figures describe the network better.
std::optional<std::string> draw_small(const Graph& graph, Labels labels, const TextStyle& style,
                                      const LineCanvas::Style& paint) {
    const auto shape = network_shape(graph, names_of(graph, labels), style.columns);
    if (!shape) return std::nullopt;
    return shape->canvas.text(style.unicode, paint) + list_links(shape->other_links, labels, style);
}

}  // namespace

std::string draw_network(const Graph& graph, Labels labels, const TextStyle& style,
                         const LabelPaint& paint) {
    if (graph.node_count() > drawn_participants_max) return network_summary(graph, style);
    const auto paint_label = [&](std::size_t number, std::string_view text) {
        return paint ? paint(static_cast<NodeIndex>(number), text)
                     : toned(style, Tone::strong, text);
    };
    auto drawing = draw_small(graph, labels, style, paint_label);
    return drawing ? *std::move(drawing) : network_summary(graph, style);
}

}  // namespace bezant::report
