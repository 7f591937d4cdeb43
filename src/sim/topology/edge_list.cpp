// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/edge_list.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "sim/topology/connectivity.hpp"
#include "sim/topology/edge_columns.hpp"
#include "sim/topology/foreign_text.hpp"
#include "sim/topology/labelled_graph.hpp"
#include "sim/topology/link_value.hpp"

namespace bezant::sim {

namespace {

constexpr std::string_view advice_of_titles =
    "; a table with other columns needs titles, with 'source' and 'target' for the ends";
constexpr std::string_view expected_line =
    "write 'FROM TO', 'FROM TO LATENCY_MS' or 'FROM TO "
    "LATENCY_MS BANDWIDTH_BPS'";

/// So many rows decide whether participants are numbers or names.
constexpr std::size_t deciding_rows = 100;

using Status = Result<void, TopologyError>;

/// Returns a participant's number without leading zeros, or nothing if the text is not one.
std::optional<std::string_view> number_as_id(std::string_view text) {
    // Programs for tables write a column of whole numbers so if a number is missing in it.
    if (text.ends_with(".0")) text.remove_suffix(2);
    if (!is_whole_number(text)) return std::nullopt;
    return text.substr(std::min(text.find_first_not_of('0'), text.size() - 1));
}

/// Whether a field is meant as a number, even if it is none.
bool looks_numbered(std::string_view field) {
    constexpr std::string_view beginnings = "0123456789+-.";
    return !field.empty() && beginnings.contains(field.front());
}

bool looks_like_address_or_key(std::string_view field) {
    constexpr std::size_t key_digits_min = 16;
    return field.find_first_of(".:") != field.npos ||
           (field.size() >= key_digits_min &&
            field.find_first_not_of("0123456789abcdefABCDEFx") == field.npos);
}

/// Whether a row has two words that occur nowhere below, where addresses or keys follow.
bool are_titles_over_addresses(const TextRow& row, TextRows below) {
    const auto has_addresses = [](const TextRow& at) {
        return looks_like_address_or_key(at.field(0)) && looks_like_address_or_key(at.field(1));
    };
    const auto is_word = [](std::string_view field) {
        return !looks_numbered(field) && !looks_like_address_or_key(field);
    };
    const auto is_in_row = [&row](std::string_view field) {
        return field == row.field(0) || field == row.field(1);
    };
    TextRow next;
    if (!is_word(row.field(0)) || !is_word(row.field(1))) return false;
    if (!below.next(next) || !has_addresses(next)) return false;
    while (below.next(next))
        if (is_in_row(next.field(0)) || is_in_row(next.field(1))) return false;
    return true;
}

/// Whether the rows have an index before the columns that have titles. Between tabs, pandas begins
/// the titles with a tab. R writes one title less than fields, and ascending numbers.
bool have_untitled_index(const TextRow& titles, TextRows below) {
    TextRow row;
    if (!below.next(row) || row.fields.size() < 3 || !is_whole_number(row.field(0))) return false;
    if (titles.begins_with_tab && !row.begins_with_tab) return true;
    if (row.fields.size() != titles.fields.size() + 1) return false;
    std::pair<std::size_t, std::string_view> last;
    do {
        const std::pair number{row.field(0).size(), row.field(0)};
        if (!is_whole_number(row.field(0)) || number <= last) return false;
        last = number;
    } while (below.next(row));
    return true;
}

/// Whether a row has words while the next has an index and names, where no latency can be meant.
bool are_titles_over_names(const TextRow& row, const TextRow& next) {
    return !looks_numbered(row.field(0)) && !looks_numbered(row.field(1)) &&
           !link_latency_from_text(next.field(2), next.line);
}

/// Whether a table with semicolons has a number with a decimal comma.
bool uses_decimal_commas(TextRow row, TextRows below) {
    if (!below.has_decimal_commas()) return false;
    const auto has_comma = [](std::string_view field) {
        return looks_numbered(field) && field.contains(',');
    };
    do {
        if (std::ranges::any_of(row.fields, has_comma)) return true;
    } while (below.next(row));
    return false;
}

/// Reads the rows of an edge list.
class EdgeListReader {
public:
    /// `skips_index` says what to do with a first column that may be an index or an end.
    EdgeListReader(std::string_view text, const ReadingOptions& options, bool skips_index)
        : rows_(text), options_(options), attributes_(options), skips_index_(skips_index) {}

    Result<Topology, TopologyError> read() {
        TextRow row;
        if (!find_first_edge(row)) {
            return refuse(TopologyErrorKind::no_edges, 0,
                          fmt::format("the file has no edge; {}", expected_line));
        }
        has_names_ = (!looks_numbered(row.field(0)) && !looks_numbered(row.field(1))) ||
                     has_mostly_names(row);
        uses_commas_ = uses_decimal_commas(row, rows_);
        do {
            if (auto added = add(row); !added) return unexpected(added.error());
        } while (rows_.next(row));
        return finish();
    }

    /// Returns the line of titles whose first column may be an index or an end; else 0.
    [[nodiscard]] std::size_t line_of_doubt() const { return line_of_doubt_; }

    /// Whether each row gave a link of its own in this connected network, numbered as in the file.
    [[nodiscard]] bool is_as_written(const Topology& topology) const {
        return topology.labels.empty() && topology.graph.edges().size() == row_count_ &&
               check_connected(topology.graph);
    }

private:
    [[nodiscard]] Result<Topology, TopologyError> finish() const {
        auto topology = network_.finish(
            has_names_ ? NodeOrder::by_appearance : NodeOrder::by_number, attributes_, options_);
        if (topology && untitled_line_ != 0) {
            topology->notes.push_back(
                {untitled_line_,
                 "fields without a title in the header are not read; give them titles, or "
                 "use the header 'node neighbours' for an adjacency list"});
        }
        return topology;
    }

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
        if (row.fields.size() < 2 || !ahead.next(next)) return true;
        const bool lacks_title = have_untitled_index(row, rows_);
        const bool has_titles = EdgeColumns::are_titles(row, next, attributes_) ||
                                are_titles_over_addresses(row, rows_) ||
                                (lacks_title && are_titles_over_names(row, next));
        if (!has_titles) return true;
        take_titles(row, lacks_title);
        return rows_.next(row);
    }

    void take_titles(TextRow titles, bool lacks_title) {
        const bool may_have_index = lacks_title || EdgeColumns::suggest_index(titles, attributes_);
        if (may_have_index) line_of_doubt_ = titles.line;
        if (lacks_title && skips_index_) titles.fields.insert(titles.fields.begin(), "");
        columns_ = EdgeColumns{titles, may_have_index && skips_index_, attributes_};
    }

    /// Whether most ends of the first edges are no numbers. Addresses and keys may begin with
    /// digits, while a single wrong number among numbers is a mistake.
    [[nodiscard]] bool has_mostly_names(TextRow row) const {
        TextRows ahead = rows_;
        std::size_t rows = 0;
        std::size_t names = 0;
        do {
            for (const std::string_view end : {columns_.from(row), columns_.to(row)})
                if (!end.empty() && !is_plain_number(end)) ++names;
        } while (++rows < deciding_rows && ahead.next(row));
        return names > rows;
    }

    /// Returns the id of the participant in a field, or what is wrong with it.
    [[nodiscard]] Result<std::string_view, TopologyError> id_of(std::string_view field,
                                                                std::size_t line) const {
        if (field.empty()) {
            return refuse(TopologyErrorKind::malformed, line,
                          "an end of this link is empty; name both ends, or remove the line");
        }
        if (has_names_) return field;
        if (const auto number = number_as_id(field)) return *number;
        const bool is_negative = field.starts_with('-') && is_whole_number(field.substr(1));
        return refuse(
            is_negative ? TopologyErrorKind::out_of_range : TopologyErrorKind::not_a_number, line,
            fmt::format("{} is not a participant; number them all with 0 or more, or name them all",
                        in_quotes(field)));
    }

    Result<LinkTraits, TopologyError> traits_of(const TextRow& row) {
        if (row.fields.size() <= 2 && row.braces.size() <= 2) return LinkTraits{};
        const bool has_semicolons = rows_.has_decimal_commas();
        if (has_semicolons)
            if (auto checked = columns_.check_thousands(row, uses_commas_); !checked)
                return unexpected(checked.error());
        LinkTexts texts = columns_.texts(row, has_semicolons, attributes_);
        texts.complete(texts_in_braces(row, attributes_));
        auto traits = texts.traits();
        if (!traits && row_count_ == 0) traits.error().message += advice_of_titles;
        return traits;
    }

    Status add(const TextRow& row) {
        const std::size_t count = row.fields.size();
        if (count < 2 || count > columns_.count_max()) {
            return refuse(TopologyErrorKind::malformed, row.line,
                          fmt::format("{} instead of an edge; {}",
                                      count < 2 ? in_quotes(row.field(0)) + " alone"
                                                : fmt::format("{} fields", count),
                                      expected_line) +
                              std::string{row_count_ == 0 && count > 2 ? advice_of_titles : ""});
        }
        if (untitled_line_ == 0 && columns_.has_untitled_fields(row)) untitled_line_ = row.line;
        const auto traits = traits_of(row);
        if (!traits) return unexpected(traits.error());
        const auto from = id_of(columns_.from(row), row.line);
        if (!from) return unexpected(from.error());
        const auto to = id_of(columns_.to(row), row.line);
        if (!to) return unexpected(to.error());
        ++row_count_;
        return network_.link_new(*from, *to, row.line, *traits);
    }

    TextRows rows_;
    ReadingOptions options_;
    LinkAttributes attributes_;
    bool skips_index_;
    EdgeColumns columns_;
    LabelledGraph network_;
    bool has_names_ = false;
    bool uses_commas_ = false;
    std::size_t row_count_ = 0;
    std::size_t untitled_line_ = 0;  // of the first row with more fields than titles
    std::size_t line_of_doubt_ = 0;
};

/// Reads a table whose first column may be an index or an end. It is an end only if the table is
/// then a network with nothing to merge, drop or renumber, which an index hardly ever gives.
Result<Topology, TopologyError> read_index_or_end(std::string_view text,
                                                  const ReadingOptions& options) {
    EdgeListReader with_index{text, options, true};
    auto topology = with_index.read();
    const std::size_t line = with_index.line_of_doubt();
    if (line == 0) return topology;
    EdgeListReader with_end{text, options, false};
    auto other = with_end.read();
    const bool is_end = other && with_end.is_as_written(*other);
    if (is_end) topology = std::move(other);
    if (!topology) return topology;
    const std::string advice =
        is_end ? "took the first column for an end of the links; if it is an index, give it the "
                 "title 'index', and the ends the titles 'source' and 'target'"
               : "took the first column for an index, and skipped it; if it is an end of the "
                 "links, give every column a title, and the ends 'source' and 'target'";
    topology->notes.insert(topology->notes.begin(), {line, advice});
    return topology;
}

}  // namespace

Result<Topology, TopologyError> topology_from_edge_list(std::string_view text,
                                                        const ReadingOptions& options) {
    if (text.size() > edge_list_bytes_max) {
        return refuse(
            TopologyErrorKind::too_large, 0,
            fmt::format("more than {} bytes; use a smaller network", edge_list_bytes_max));
    }
    if (!options.hash_rate.empty()) {
        return refuse(TopologyErrorKind::unsupported, 0,
                      "an edge list has no attributes of nodes for topology.hash_rate_attribute; "
                      "give a GraphML file, or set mining.shares");
    }
    return read_index_or_end(text, options);
}

}  // namespace bezant::sim
