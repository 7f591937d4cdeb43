// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/adjacency_document.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/text/json.hpp"
#include "core/text/toml_reader.hpp"
#include "sim/topology/adjacency_list.hpp"
#include "sim/topology/foreign_text.hpp"
#include "sim/topology/text/adjacency_toml.hpp"
#include "sim/topology/text/neighbour_splitter.hpp"
#include "sim/topology/text/text_lines.hpp"

namespace bezant::sim {

namespace {

/// Returns the size of the string, comment, number or sign with which a text begins.
std::size_t python_token_size(std::string_view text) {
    const char first = text.front();
    if (first == '#') return text.find('\n');
    if (first != '"' && first != '\'')
        return std::max<std::size_t>(text.find_first_not_of("0123456789"), 1);
    std::size_t at = 1;
    while (at < text.size() && text[at] != first) at += text[at] == '\\' ? 2U : 1U;
    return at + 1;
}

bool comes_next(std::string_view rest, std::string_view signs) {
    const std::size_t at = rest.find_first_not_of(" \t\r\n");
    return at != rest.npos && signs.contains(rest[at]);
}

std::string python_token_in_json(std::string_view token, std::string_view rest) {
    if (token.starts_with('#')) return {};
    if (token.starts_with('\'')) return json_text(json::string{token.substr(1, token.size() - 2)});
    if (is_whole_number(token) && comes_next(rest, ":")) return json_text(json::string{token});
    return std::string{token};
}

/// Rewrites a dict of Python as JSON. Names in single quotes and keys that are numbers get double
/// quotes; comments and commas before a closing bracket are removed. JSON stays as it is.
std::string json_from_python_dict(std::string_view text) {
    std::string converted;
    while (!text.empty()) {
        const std::string_view token = text.substr(0, python_token_size(text));
        text.remove_prefix(token.size());
        if (trimmed(token).empty() && converted.ends_with(',')) continue;
        if ((token == "]" || token == "}") && converted.ends_with(',')) converted.pop_back();
        converted += python_token_in_json(token, text);
    }
    return converted;
}

/// Returns the value of a line "KEY = VALUE", or an empty text. XML, and keys in base64, have '='
/// too.
std::string_view assigned_value(std::string_view line) {
    const std::size_t at = line.find_first_of("=,;:", quoted_name_size(line));
    if (at == line.npos || line[at] != '=' || line.starts_with('<')) return {};
    const std::string_view value = trimmed(line.substr(at + 1));
    return value.find_first_of("[{\"'") == 0 ? value : std::string_view{};
}

/// Whether a line is the name of a TOML table, and no IPv6 address or JSON array.
bool is_toml_table_name(std::string_view line) {
    if (!line.starts_with('[') || !line.ends_with(']')) return false;
    return line.size() > 2 && line.find_first_of("[{:,", 1) == line.npos;
}

/// Returns the text from the brace that opens it, which may follow "graph =" as in Python.
std::optional<std::string_view> object_in_text(std::string_view text) {
    const std::string_view first = TextLines{text}.next().value_or(TextLine{}).text;
    const std::string_view value = first.starts_with('{') ? first : assigned_value(first);
    if (!value.starts_with('{') || value.contains(" = ")) return std::nullopt;
    return text.substr(static_cast<std::size_t>(value.data() - text.data()));
}

unexpected<TopologyError> refuse_syntax(const Error& error) {
    const bool is_large = error.kind == ErrorKind::too_large;
    return refuse(is_large ? TopologyErrorKind::too_large : TopologyErrorKind::malformed,
                  error.line,
                  fmt::format("{}; {}", error.what,
                              is_large ? "write rows such as '0: 1, 2' instead" : error.advice));
}

Result<Topology, TopologyError> topology_from_toml(std::string_view text,
                                                   const ReadingOptions& options) {
    const auto table = parse_toml(text);
    if (!table) return refuse_syntax(table.error());
    const toml::table* inner = table->size() == 1 ? table->cbegin()->second.as_table() : nullptr;
    const auto rows = adjacency_rows(inner != nullptr ? *inner : *table);
    if (!rows) return unexpected(rows.error());
    return topology_from_adjacency(*rows, options);
}

std::optional<std::vector<std::string>> neighbours_in_json(const json::value& value) {
    std::vector<std::string> names;
    if (const json::object* object = value.if_object()) {
        for (const auto& member : *object) names.emplace_back(member.key());
    } else if (array_in(value) == nullptr) {
        return std::nullopt;
    }
    for (const json::value& item : items_of(value)) {
        names.push_back(item.is_string() ? std::string{item.get_string()} : json_text(item));
        if (!item.is_string() && !is_whole_number(names.back())) return std::nullopt;
    }
    return names;
}

/// Whether neighbours are keys that have more than an empty object, as in {"1": {"weight": 5}}.
bool has_link_values(const json::key_value_pair& row) {
    const json::object* neighbours = row.value().if_object();
    return neighbours != nullptr && std::ranges::any_of(*neighbours, [](const auto& link) {
               return !link.value().is_object() || !link.value().get_object().empty();
           });
}

/// Returns the object inside {"neighbours": {"0": [1]}}, and any other object as it is.
const json::object* without_outer_key(const json::object* object) {
    const json::object* inner =
        object->size() == 1 ? object->begin()->value().if_object() : nullptr;
    const bool has_rows = inner != nullptr && std::ranges::any_of(*inner, [](const auto& row) {
                              return array_in(row.value()) != nullptr;
                          });
    return has_rows ? inner : object;
}

Result<std::vector<AdjacencyRow>, TopologyError> rows_in_json(const json::object& object) {
    std::vector<AdjacencyRow> rows;
    for (const auto& member : object) {
        auto neighbours = neighbours_in_json(member.value());
        if (!neighbours) {
            return refuse(
                TopologyErrorKind::unsupported, 0,
                fmt::format("this JSON is no adjacency list: {} has no list of neighbours; write "
                            R"({{"Mara": ["Noor", "Olaf"]}}, or convert it to GraphML, for )"
                            "example with node_link_graph and write_graphml of NetworkX",
                            in_quotes(member.key())));
        }
        rows.push_back({std::string{member.key()}, *std::move(neighbours), 0});
    }
    return rows;
}

Result<Topology, TopologyError> topology_from_json(const json::object& object,
                                                   const ReadingOptions& options) {
    const auto rows = rows_in_json(object);
    if (!rows) return unexpected(rows.error());
    auto topology = topology_from_adjacency(*rows, options);
    if (topology && std::ranges::any_of(object, has_link_values)) {
        topology->notes.push_back({0,
                                   "the values of links in an adjacency list are not read; give "
                                   "latencies and bandwidths in an edge list or in GraphML"});
    }
    return topology;
}

}  // namespace

bool is_adjacency_document(std::string_view text) {
    const std::string_view first = TextLines{text}.next().value_or(TextLine{}).text;
    return first.starts_with('{') || is_toml_table_name(first) || !assigned_value(first).empty();
}

Result<Topology, TopologyError> topology_from_adjacency_document(std::string_view text,
                                                                 const ReadingOptions& options) {
    const auto object = object_in_text(text);
    if (!object) return topology_from_toml(text, options);
    const auto value = json_from_text(json_from_python_dict(*object));
    if (!value) return refuse_syntax(value.error());
    return topology_from_json(*without_outer_key(&value->get_object()), options);
}

}  // namespace bezant::sim
