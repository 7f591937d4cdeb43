// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/topology_text.hpp"

#include <fmt/format.h>

#include <optional>
#include <string>
#include <utility>

#include "core/base/text_encoding.hpp"
#include "sim/topology/connectivity.hpp"
#include "sim/topology/edge_list.hpp"
#include "sim/topology/graphml.hpp"
#include "sim/topology/text/adjacency_document.hpp"
#include "sim/topology/text/counts_line.hpp"

namespace bezant::sim {

namespace {

std::string_view from_first_character(std::string_view text) {
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    return first == text.npos ? std::string_view{} : text.substr(first);
}

/// A format that is not read, and what NetworkX reads it with.
struct OtherFormat {
    std::string_view name;
    std::string_view reader;
};

/// Whether a text begins with an IPv6 address in brackets, such as "[2001:db8::1]".
bool begins_with_ipv6(std::string_view text) {
    const std::size_t end = text.find_first_not_of("0123456789abcdefABCDEF:.", 1);
    return text.starts_with('[') && end != text.npos && (text[end] == ']' || text[end] == '%') &&
           text.substr(0, end).contains(':');
}

/// Recognises a format of networks that is not read by how its texts begin.
std::optional<OtherFormat> other_format(std::string_view text) {
    constexpr std::size_t opening_size = 1'000;
    const std::string_view opening = text.substr(0, opening_size);
    const auto begins = [text](std::string_view word) { return text.starts_with(word); };
    if (begins("<") && opening.contains("<gexf")) return OtherFormat{"GEXF", "read_gexf"};
    if (begins("*")) return OtherFormat{"Pajek", "read_pajek"};
    if (begins("[") && !begins_with_ipv6(text)) return OtherFormat{"JSON", "node_link_graph"};
    if (!begins("graph") && !begins("digraph") && !begins("strict") && !begins("Creator"))
        return std::nullopt;
    const std::size_t bracket = opening.find_first_of("[{");
    if (bracket == opening.npos) return std::nullopt;  // names of participants
    if (opening[bracket] == '[') return OtherFormat{"GML", "read_gml"};
    return OtherFormat{"DOT", "nx_agraph.read_dot"};
}

std::optional<TopologyError> refusal_of(std::string_view text) {
    if (text.starts_with("PK\x03\x04"))
        return TopologyError{TopologyErrorKind::unsupported, 1,
                             "this is a spreadsheet or an archive; save the table as CSV"};
    const auto format = is_adjacency_document(text) ? std::nullopt : other_format(text);
    if (!format) return std::nullopt;
    return TopologyError{TopologyErrorKind::unsupported, 1,
                         fmt::format("this is {}, which is not read; convert it to GraphML, for "
                                     "example with {} and write_graphml of NetworkX",
                                     format->name, format->reader)};
}

/// Reads an edge list or an adjacency list. The reader of edge lists refuses a text that is too
/// long.
Result<Topology, TopologyError> topology_from_list(std::string_view text,
                                                   const ReadingOptions& options) {
    if (text.size() > edge_list_bytes_max) return topology_from_edge_list(text, options);
    if (is_adjacency_document(text)) return topology_from_adjacency_document(text, options);
    return topology_from_counted_rows(text, options);
}

}  // namespace

Result<Topology, TopologyError> topology_from_text(std::string_view text,
                                                   const ReadingOptions& options) {
    const auto decoded = decoded_text(text);
    const std::string_view plain = decoded ? *decoded : text;
    if (auto error = refusal_of(from_first_character(plain))) return unexpected(*std::move(error));
    // Without a byte order mark, GraphML may declare its encoding.
    const bool is_xml = from_first_character(plain).starts_with('<');
    if (!decoded && (!is_xml || text.contains('\0'))) {
        const Error& error = decoded.error();
        return refuse(TopologyErrorKind::malformed, error.line, error.what + "; " + error.advice);
    }
    auto topology = !is_xml                       ? topology_from_list(plain, options)
                    : mark_of(text).bytes.empty() ? topology_from_graphml(text, options)
                                                  : topology_from_graphml(plain, options, "UTF-8");
    if (!topology) return topology;
    if (auto checked = check_connected(topology->graph, topology->labels); !checked) {
        if (topology->graph.node_count() > 0)
            checked.error().message += ", or keep the largest with topology.largest_part=true";
        return unexpected(std::move(checked.error()));
    }
    return topology;
}

}  // namespace bezant::sim
