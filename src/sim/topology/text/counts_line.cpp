// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/counts_line.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <optional>
#include <string>
#include <utility>

#include "sim/results/wording.hpp"
#include "sim/topology/foreign_text.hpp"
#include "sim/topology/text/adjacency_rows.hpp"
#include "sim/topology/text/row_formats.hpp"
#include "sim/topology/text/text_lines.hpp"
#include "sim/topology/text_rows.hpp"

namespace bezant::sim {

namespace {

/// Fewer rows show no order of their ends.
constexpr std::size_t ordered_rows_min = 3;

/// A first line that may be counts.
struct CountsLine {
    TextLine line;
    std::size_t participants = 0;
    std::optional<std::size_t> links;
};

std::optional<std::size_t> count_in_field(std::string_view field) {
    std::size_t count = 0;
    const auto read = std::from_chars(field.data(), field.data() + field.size(), count);
    if (read.ec != std::errc{} || std::to_string(count) != field) return std::nullopt;
    return count;
}

std::optional<CountsLine> counts_line_of(std::string_view text) {
    const auto line = TextLines{text}.next();
    if (!line || has_networkx_header(text)) return std::nullopt;
    TextRows rows{line->text};
    TextRow row;
    if (!rows.next(row) || row.fields.size() > 2 || !row.braces.empty()) return std::nullopt;
    const auto participants = count_in_field(row.field(0));
    const auto links = count_in_field(row.field(1));
    if (participants.value_or(0) < 2 || (row.fields.size() == 2 && !links)) return std::nullopt;
    return CountsLine{*line, *participants, links};
}

/// Returns the text with this line of it emptied, so that the others keep their numbers.
std::string without_line(std::string_view text, TextLine line) {
    const auto start = static_cast<std::size_t>(line.text.data() - text.data());
    return std::string{text}.erase(start, line.text.size());
}

/// What the rows below the first line look like.
struct RowsBelow {
    std::size_t count = 0;
    std::size_t short_count = 0;      ///< with at most two fields
    std::size_t ascending_count = 0;  ///< pairs with the lower number first
};

RowsBelow rows_below(std::string_view rest) {
    RowsBelow below;
    TextRows rows{rest};
    for (TextRow row; rows.next(row); ++below.count) {
        if (row.fields.size() > 2) continue;
        ++below.short_count;
        if (count_in_field(row.field(0)) < count_in_field(row.field(1))) ++below.ascending_count;
    }
    return below;
}

bool has_participant_numbered(const Topology& topology, std::size_t number) {
    if (topology.labels.empty()) return number < topology.graph.node_count();
    return std::ranges::count(topology.labels, std::to_string(number)) > 0;
}

/// Decides what a first line of one or two numbers is.
class CountedRowsReader {
public:
    CountedRowsReader(std::string_view text, CountsLine counts, ReadingOptions options)
        : text_(text),
          counts_(counts),
          options_(std::move(options)),
          rest_(without_line(text, counts.line)),
          below_(rows_below(rest_)),
          cannot_be_row_(declares_its_format(rest_, options_)) {}

    [[nodiscard]] Result<Topology, TopologyError> read() const {
        if (!cannot_be_row_ && counts_.links && !fits_rows()) return read_as_row();
        ReadingOptions all_parts = options_;
        all_parts.largest_part = false;
        auto rest = topology_from_rows(rest_, all_parts);
        if (!rest) return cannot_be_row_ || fits_rows() ? rest : read_as_row();
        if (fits(rest->graph)) return skip_counts(*rest);
        return cannot_be_row_ ? refuse_counts(rest->graph) : read_as_row();
    }

private:
    [[nodiscard]] Result<Topology, TopologyError> read_as_row() const {
        return topology_from_rows(text_, options_);
    }

    /// Whether there is a row for each participant, for each link, or for each direction of a link.
    [[nodiscard]] bool fits_rows() const {
        return counts_.participants == below_.count || counts_.links == below_.count ||
               (below_.count % 2 == 0 && counts_.links == below_.count / 2);
    }

    [[nodiscard]] bool fits(const Graph& graph) const {
        const std::size_t links = graph.edges().size();
        if (counts_.participants != graph.node_count()) return false;
        return counts_.links.value_or(links) == links || counts_.links == 2 * links;
    }

    /// Whether the line would join a participant to another, or to one with an adjacent number.
    [[nodiscard]] bool may_be_link(const Topology& rest) const {
        if (cannot_be_row_ || !counts_.links || below_.short_count == 0) return false;
        const auto [low, high] = std::minmax(counts_.participants, *counts_.links);
        const auto has = [&rest](std::size_t number) {
            return has_participant_numbered(rest, number);
        };
        return low != high && (has(low) ? has(high) || has(high - 1) : has(high) && has(low + 1));
    }

    /// Whether the line would complete an adjacency list, while the rest alone has latencies.
    [[nodiscard]] bool may_be_adjacency_row(const Topology& rest) const {
        return !cannot_be_row_ && rest.graph.has_traits() &&
               neighbour_counts(rows_in_table(text_)).without_row == 0;
    }

    /// Whether the line would be the only link with its higher end first.
    [[nodiscard]] bool breaks_order() const {
        return counts_.participants > counts_.links && below_.count >= ordered_rows_min &&
               below_.ascending_count == below_.count;
    }

    [[nodiscard]] Result<Topology, TopologyError> skip_counts(const Topology& rest) const {
        const bool is_doubtful = may_be_link(rest) || may_be_adjacency_row(rest);
        if (is_doubtful && !breaks_order()) {
            return refuse(
                TopologyErrorKind::malformed, counts_.line.number,
                doubt("{} may be a row of the list, or count its participants and links"));
        }
        auto topology = options_.largest_part ? topology_from_rows(rest_, options_) : rest;
        if (topology && is_doubtful) {
            topology->notes.push_back(
                {counts_.line.number, doubt("took {} for the numbers of participants and links")});
        }
        return topology;
    }

    [[nodiscard]] std::string doubt(fmt::format_string<std::string> finding) const {
        return fmt::format(finding, in_quotes(counts_.line.text)) +
               "; if it counts them, put '#' before it; if it is a row, add the header line "
               "'source target', or 'node neighbours' for an adjacency list";
    }

    [[nodiscard]] unexpected<TopologyError> refuse_counts(const Graph& graph) const {
        return refuse(
            TopologyErrorKind::malformed, counts_.line.number,
            fmt::format("{} is neither a row nor the counts of this list, which has {} "
                        "and {}; correct the list, or correct or remove this line",
                        in_quotes(counts_.line.text), counted(graph.node_count(), "participant"),
                        counted(graph.edges().size(), "link")));
    }

    std::string_view text_;
    CountsLine counts_;
    ReadingOptions options_;
    std::string rest_;  // the text without the first line
    RowsBelow below_;
    bool cannot_be_row_;
};

}  // namespace

Result<Topology, TopologyError> topology_from_counted_rows(std::string_view text,
                                                           const ReadingOptions& options) {
    const auto counts = counts_line_of(text);
    if (!counts) return topology_from_rows(text, options);
    return CountedRowsReader{text, *counts, options}.read();
}

}  // namespace bezant::sim
