// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/edge_list.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <utility>
#include <vector>

#include "sim/topology/duplicate_edge.hpp"
#include "sim/topology/edge_columns.hpp"
#include "sim/topology/foreign_text.hpp"
#include "sim/topology/labelled_graph.hpp"

namespace bezant::sim {

namespace {

constexpr std::string_view expected_line =
    "write 'FROM TO', 'FROM TO LATENCY_MS' or 'FROM TO "
    "LATENCY_MS BANDWIDTH_BPS'";

using Status = Result<void, TopologyError>;

/// Returns the number of a participant, or what is wrong with it.
Result<NodeIndex, TopologyError> parse_participant(std::string_view text, std::size_t line) {
    // Programs for tables write a column of whole numbers so if a number is missing in it.
    if (text.ends_with(".0") && is_whole_number(text.substr(0, text.size() - 2)))
        text.remove_suffix(2);
    const bool negative = text.starts_with('-') && is_whole_number(text.substr(1));
    if (negative || !is_whole_number(text)) {
        return refuse(
            negative ? TopologyErrorKind::out_of_range : TopologyErrorKind::not_a_number, line,
            fmt::format("{} is not a participant; number them 0, 1, 2 and so on", in_quotes(text)));
    }
    NodeIndex node = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), node);
    if (error != std::errc{} || node >= participants_max) {
        return refuse(TopologyErrorKind::too_large, line,
                      fmt::format("participant {} is too large a number; there are at most {}, "
                                  "numbered from 0",
                                  in_quotes(text), participants_max));
    }
    return node;
}

/// Collects edges between numbered participants.
class NumberedEdges {
public:
    Status add(std::string_view one, std::string_view other, std::size_t line, LinkTraits traits) {
        const auto from = parse_participant(one, line);
        if (!from) return unexpected(from.error());
        const auto to = parse_participant(other, line);
        if (!to) return unexpected(to.error());
        if (*from == *to) {
            return refuse(
                TopologyErrorKind::self_loop, line,
                fmt::format("participant {} is linked to itself; remove the line", *from));
        }
        if (edges_.size() == edges_max) {
            return refuse(TopologyErrorKind::too_large, line,
                          fmt::format("more than {} edges; use a smaller network", edges_max));
        }
        edges_.push_back(edge_of(*from, *to));
        lines_.push_back(line);
        traits_.push_back(*from < *to ? traits : turned(traits));
        any_traits_ = any_traits_ || traits != LinkTraits{};
        return {};
    }

    Result<Topology, TopologyError> finish() {
        if (auto checked = check_duplicates(); !checked) return unexpected(checked.error());
        if (auto checked = check_numbering(); !checked) return unexpected(checked.error());
        if (!any_traits_) traits_.clear();
        const NodeIndex last = std::ranges::max(edges_, {}, &Edge::high).high;
        return Topology{Graph{last + 1, std::move(edges_), std::move(traits_)}, {}, {}};
    }

private:
    [[nodiscard]] Status check_duplicates() const {
        const auto found = first_duplicate(edges_);
        if (!found) return {};
        const auto [low, high] = edges_[found->repeated];
        return refuse(TopologyErrorKind::duplicate_edge, lines_[found->repeated],
                      fmt::format("the edge between {} and {} was given on line {}; links go both "
                                  "ways, so write each once",
                                  low, high, lines_[found->original]));
    }

    /// Returns the lowest of the participants 0 to `last` that no edge mentions; last + 1 if all
    /// are mentioned. Looks at no more participants than the edges can mention, so one large number
    /// in the file costs nothing.
    [[nodiscard]] NodeIndex first_missing(NodeIndex last) const {
        const std::size_t candidates =
            std::min<std::size_t>(std::size_t{last} + 1, edges_.size() * 2);
        std::vector<bool> mentioned(candidates);
        for (const Edge& edge : edges_) {
            if (edge.low < candidates) mentioned[edge.low] = true;
            if (edge.high < candidates) mentioned[edge.high] = true;
        }
        return static_cast<NodeIndex>(std::ranges::find(mentioned, false) - mentioned.begin());
    }

    [[nodiscard]] Status check_numbering() const {
        const auto largest = std::ranges::max_element(edges_, {}, &Edge::high);
        const NodeIndex last = largest->high;
        const NodeIndex missing = first_missing(last);
        if (missing > last) return {};
        const std::size_t line = lines_[static_cast<std::size_t>(largest - edges_.begin())];
        const std::string_view advice =
            missing == 0 ? "number participants from 0" : "give it a link or close the gap";
        return refuse(TopologyErrorKind::numbering_gap, line,
                      fmt::format("there is a participant {}, but participant {} has no link; {}",
                                  last, missing, advice));
    }

    std::vector<Edge> edges_;
    std::vector<std::size_t> lines_;  // one for each edge
    std::vector<LinkTraits> traits_;  // one for each edge
    bool any_traits_ = false;
};

/// Reads the rows of an edge list.
class EdgeListReader {
public:
    EdgeListReader(std::string_view text, const LinkAttributeNames& attribute_names)
        : rows_(text), attributes_(attribute_names) {}

    Result<Topology, TopologyError> read() {
        TextRow row;
        if (!find_first_edge(row)) {
            return refuse(TopologyErrorKind::no_edges, 0,
                          fmt::format("the file has no edge; {}", expected_line));
        }
        has_names_ =
            !looks_numbered(row.field(0)) && !looks_numbered(row.field(1)) && row.fields.size() > 1;
        do {
            if (auto added = add(row); !added) return unexpected(added.error());
        } while (rows_.next(row));
        auto topology = has_names_ ? named_.finish() : numbered_.finish();
        if (topology) topology->ignored = attributes_.ignored();
        return topology;
    }

private:
    /// Reads up to the first edge. Skips a title of the table, and reads the titles of its columns.
    bool find_first_edge(TextRow& row) {
        if (!rows_.next(row)) return false;
        TextRow next;
        TextRows ahead = rows_;
        const bool is_title = row.fields.size() == 1 && row.braces.empty() &&
                              !looks_numbered(row.field(0)) && ahead.next(next) &&
                              next.fields.size() > 1;
        if (is_title) {
            // The title does not tell how the fields below it are separated.
            rows_.forget_separator();
            if (!rows_.next(row)) return false;
        }
        ahead = rows_;
        if (row.fields.size() < 2 || !ahead.next(next) || !EdgeColumns::are_titles(row, next))
            return true;
        columns_ = EdgeColumns{row, next, attributes_};
        return rows_.next(row);
    }

    /// Whether a field is meant as a number, even if it is none.
    static bool looks_numbered(std::string_view field) {
        constexpr std::string_view beginnings = "0123456789+-.";
        return !field.empty() && beginnings.find(field.front()) != beginnings.npos;
    }

    Status add(const TextRow& row) {
        const std::size_t count = row.fields.size();
        if (count < 2 || count > columns_.count_max()) {
            return refuse(TopologyErrorKind::malformed, row.line,
                          fmt::format("{} instead of an edge; {}",
                                      count < 2 ? in_quotes(row.field(0)) + " alone"
                                                : fmt::format("{} fields", count),
                                      expected_line));
        }
        LinkTraits traits;
        if (count > 2 || row.braces.size() > 2) {
            LinkTexts texts = columns_.texts(row, rows_.has_decimal_commas());
            texts.complete(texts_in_braces(row, attributes_));
            const auto read = texts.traits();
            if (!read) return unexpected(read.error());
            traits = *read;
        }
        if (!has_names_)
            return numbered_.add(columns_.from(row), columns_.to(row), row.line, traits);
        return named_.link_new(columns_.from(row), columns_.to(row), row.line, traits);
    }

    TextRows rows_;
    LinkAttributes attributes_;
    EdgeColumns columns_;
    NumberedEdges numbered_;
    LabelledGraph named_;
    bool has_names_ = false;
};

}  // namespace

Result<Topology, TopologyError> topology_from_edge_list(std::string_view text,
                                                        const LinkAttributeNames& attribute_names) {
    if (text.size() > edge_list_bytes_max) {
        return refuse(
            TopologyErrorKind::too_large, 0,
            fmt::format("more than {} bytes; use a smaller network", edge_list_bytes_max));
    }
    return EdgeListReader{text, attribute_names}.read();
}

}  // namespace bezant::sim
