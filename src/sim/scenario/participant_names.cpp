// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/participant_names.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <optional>
#include <string_view>

#include "sim/results/wording.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"
#include "sim/topology/edge_columns.hpp"
#include "sim/topology/foreign_text.hpp"
#include "sim/topology/labelled_graph.hpp"
#include "sim/topology/link_attributes.hpp"
#include "sim/topology/text_rows.hpp"

namespace bezant::sim {

namespace {

/// Returns the lines without blanks around them; empty ones stay, so that errors can name lines.
std::vector<std::string> lines_of(std::string_view text) {
    std::vector<std::string> lines;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        lines.emplace_back(trimmed(text.substr(0, end)));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return lines;
}

/// The separator of a table's first line. Without one, the table has a single column.
std::optional<char> separator_of_table(std::string_view text) {
    bool is_quoted = false;
    for (const char sign : text.substr(0, text.find('\n', text.find_first_not_of(" \r\n")))) {
        if (sign == '"') is_quoted = !is_quoted;
        if (!is_quoted && std::string_view{";\t,"}.contains(sign)) return sign;
    }
    return std::nullopt;
}

/// The columns whose titles end in "name", as "First name" and "Nachname" do.
std::vector<std::size_t> columns_of_names(const TextRow& titles) {
    std::vector<std::size_t> columns;
    for (std::size_t i = 0; i < titles.fields.size(); ++i) {
        const std::string title = plain_title(titles.fields[i]);
        if (title.ends_with("name") || title == "names") columns.push_back(i);
    }
    return columns;
}

/// Joins the fields that belong to a name: all words of a single column, else those of the columns
/// of names, else all but numbers.
std::string name_in_row(const TextRow& row, bool has_columns,
                        const std::vector<std::size_t>& columns) {
    std::string name;
    for (std::size_t i = 0; i < row.fields.size(); ++i) {
        const std::string_view field = trimmed(row.fields[i]);
        const bool is_other =
            columns.empty() ? is_whole_number(field) : !std::ranges::binary_search(columns, i);
        if ((has_columns && is_other) || field.empty()) continue;
        if (!name.empty()) name += ' ';
        name += field;
    }
    return name;
}

/// Returns the name in each line of a table, as lines_of does.
std::vector<std::string> names_in_table(std::string_view text) {
    const std::optional<char> separator = separator_of_table(text);
    TextRows rows{text, separator.value_or(' ')};
    std::vector<std::string> names;
    std::vector<std::size_t> columns;
    for (TextRow row; rows.next(row);) {
        const bool is_first = names.empty();
        names.resize(row.line);
        if (is_first) columns = columns_of_names(row);
        if (!is_first || columns.empty())
            names.back() = name_in_row(row, separator.has_value(), columns);
    }
    return names;
}

bool is_name_of_table(std::string_view path) {
    const std::string ending = plain_title(path.substr(path.rfind('.') + 1));
    return ending == "csv" || ending == "tsv";
}

constexpr std::size_t unlisted = SIZE_MAX;

/// Returns the position of each label among the names, or `unlisted`.
std::vector<std::size_t> positions_of(std::span<const std::string> labels,
                                      std::span<const std::string> names) {
    const ParticipantLookup lookup{{names.begin(), names.end()}};
    std::vector<std::size_t> positions;
    for (const std::string& label : labels) {
        const auto position = lookup.find(label);
        positions.push_back(position ? *position : unlisted);
    }
    return positions;
}

template <class Value>
void reorder(std::vector<Value>& by_node, std::span<const NodeIndex> order) {
    if (by_node.empty()) return;
    std::vector<Value> ordered;
    for (const NodeIndex node : order) ordered.push_back(by_node[node]);
    by_node = std::move(ordered);
}

/// Gives the node `order[i]` the number i.
void renumber(Topology& network, std::span<const NodeIndex> order) {
    std::vector<NodeIndex> numbers(order.size());
    for (NodeIndex number = 0; number < order.size(); ++number) numbers[order[number]] = number;
    std::vector<Edge> edges;
    std::vector<LinkTraits> traits;
    for (const auto [low, high] : network.graph.edges()) {
        const LinkTraits own = network.graph.traits(edges.size());
        if (network.graph.has_traits())
            traits.push_back(numbers[low] < numbers[high] ? own : turned(own));
        edges.push_back(edge_of(numbers[low], numbers[high]));
    }
    network.graph = {network.graph.node_count(), std::move(edges), std::move(traits)};
    reorder(network.regions, order);
    reorder(network.bandwidths, order);
    reorder(network.hash_rates.weights, order);
}

Result<void> match_by_name(Topology& network, std::span<const std::string> names,
                           std::span<const std::size_t> positions) {
    std::vector<NodeIndex> order(positions.size());
    std::iota(order.begin(), order.end(), NodeIndex{0});
    std::ranges::stable_sort(order, {}, [&](NodeIndex node) { return positions[node]; });
    std::vector<std::string> labels;
    for (const NodeIndex node : order) {
        const std::size_t at = positions[node];
        if (at == unlisted || (!labels.empty() && labels.back() == names[at])) {
            return unexpected(Error{
                .what = fmt::format("the network has {}, which is not among the names",
                                    in_quotes(network.labels[node])),
                .advice =
                    "spell each name alike in both, or leave out names: the network has its own",
                .key = "names"});
        }
        labels.push_back(names[at]);
    }
    renumber(network, order);
    network.labels = std::move(labels);
    return {};
}

}  // namespace

Result<void> name_nodes(Topology& network, std::vector<std::string> names) {
    if (names.empty()) return {};
    const std::vector<std::size_t> positions = positions_of(network.labels, names);
    if (std::ranges::any_of(positions, [](std::size_t at) { return at != unlisted; }))
        return match_by_name(network, names, positions);
    const std::uint32_t nodes = network.graph.node_count();
    if (names.size() < nodes) {
        return unexpected(Error{
            .what = fmt::format("{} for {} participants", counted(names.size(), "name"), nodes),
            .advice = "write one for each participant",
            .key = "names"});
    }
    names.resize(nodes);
    network.labels = std::move(names);
    return {};
}

Result<std::vector<std::string>> participant_names(const ParticipantNames& names,
                                                   const std::string& folder,
                                                   const FileReader& files) {
    std::vector<std::string> found = names.list;
    std::string where = "names";
    if (!names.file.empty()) {
        where = path_from(folder, names.file);
        const auto text = read_text(files, where, names_bytes_max);
        if (!text)
            return unexpected(file_problem(text.error(),
                                           "name a text file with one name a line; from a "
                                           "spreadsheet, save it as \"CSV UTF-8\""));
        found = is_name_of_table(where) ? names_in_table(*text) : lines_of(*text);
    }
    for (std::size_t i = 0; i < found.size(); ++i) {
        if (can_be_label(found[i]) || (found[i].empty() && !names.file.empty())) continue;
        return unexpected(input_error(
            fmt::format("{}:{}: {} cannot be a name", where, i + 1, in_quotes(found[i])),
            fmt::format("use 1 to {} bytes without control characters", label_bytes_max)));
    }
    std::erase(found, "");
    std::vector<std::string> numbers;
    for (std::size_t i = 0; i < found.size(); ++i) numbers.push_back(std::to_string(i));
    return distinct_labels(found, numbers);
}

}  // namespace bezant::sim
