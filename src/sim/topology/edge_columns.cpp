// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/edge_columns.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <span>

#include "core/text/number_text.hpp"

namespace bezant::sim {

namespace {

constexpr std::array<std::string_view, 10> first_ends{
    "von", "quelle", "from", "source", "src", "start", "id1", "fromnodeid", "node1", "peer1"};
constexpr std::array<std::string_view, 11> second_ends{"nach", "ziel",     "to",          "target",
                                                       "dst",  "dest",     "destination", "end",
                                                       "id2",  "tonodeid", "node2"};

std::optional<std::size_t> column_among(const TextRow& titles,
                                        std::span<const std::string_view> known) {
    for (std::size_t i = 0; i < titles.fields.size(); ++i)
        if (std::ranges::find(known, plain_title(titles.fields[i])) != known.end()) return i;
    return std::nullopt;
}

bool is_number(std::string_view text) { return leading_number(text).has_value(); }

/// Takes off the braces and quotes around a name or a value.
std::string_view bare(std::string_view text) {
    constexpr std::string_view around = " \t{}'\"";
    const std::size_t first = text.find_first_not_of(around);
    if (first == text.npos) return {};
    return text.substr(first, text.find_last_not_of(around) - first + 1);
}

/// Returns the size of a number such as "500.000" or "1,500" with which a text begins, or 0.
std::size_t grouped_number_size(std::string_view text) {
    constexpr std::string_view digits = "0123456789";
    const std::size_t point = text.find_first_not_of(digits);
    if (point == 0 || point > 3 || text.starts_with('0')) return 0;
    if (text[point] != '.' && text[point] != ',') return 0;
    const std::size_t end = std::min(text.find_first_not_of(digits, point + 1), text.size());
    return end == point + 4 ? end : 0;
}

/// Whether a value may have thousands. Nobody writes bits a second with three decimals.
bool may_have_thousands(std::string_view value, LinkAttributes::Meaning meaning, bool uses_commas) {
    const std::size_t size = grouped_number_size(value);
    if (size == 0 || meaning == LinkAttributes::Meaning::nothing) return false;
    if (uses_commas && value.contains('.')) return true;
    return meaning != LinkAttributes::Meaning::latency && size == value.size();
}

}  // namespace

EdgeColumns::EdgeColumns()
    : attributes_{std::nullopt, std::nullopt,
                  LinkAttributes::Attribute{LinkAttributes::Meaning::latency},
                  LinkAttributes::Attribute{LinkAttributes::Meaning::bandwidth}} {}

EdgeColumns::EdgeColumns(const TextRow& titles, bool has_index, LinkAttributes& attributes)
    : from_(column_among(titles, first_ends).value_or(has_index ? 1 : 0)),
      to_(column_among(titles, second_ends).value_or(has_index ? 2 : 1)),
      count_max_(SIZE_MAX),
      attributes_(titles.fields.size()) {
    for (std::size_t i = 0; i < titles.fields.size(); ++i) {
        if (i == from_ || i == to_) continue;
        attributes_[i] = attributes.declare(titles.fields[i]);
        attributes.expect(attributes_[i]->meaning);
    }
}

bool EdgeColumns::are_titles(const TextRow& row, const TextRow& next,
                             const LinkAttributes& attributes) {
    if (column_among(row, first_ends) && column_among(row, second_ends)) return true;
    if (row.field(0).empty() && suggest_index(row, attributes)) return true;
    for (std::size_t i = 2; i < row.fields.size(); ++i) {
        const bool has_meaning =
            attributes.meaning_of(row.fields[i]) != LinkAttributes::Meaning::nothing;
        if ((has_meaning || plain_title(row.fields[i]) == "weight") && !is_number(row.fields[i]))
            return true;
    }
    if (is_number(row.field(0)) || is_number(row.field(1))) return false;
    return is_whole_number(next.field(0)) &&
           (is_whole_number(next.field(1)) || suggest_index(row, attributes));
}

bool EdgeColumns::suggest_index(const TextRow& titles, const LinkAttributes& attributes) {
    const std::string_view first = titles.field(0);
    if (!first.empty() && first != "Unnamed: 0" && first != "index") return false;
    if (titles.field(1).empty() || titles.field(2).empty()) return false;
    // Columns without names have the titles 0, 1 and so on in pandas.
    const bool are_counted = titles.field(1) == "0" && titles.field(2) == "1";
    if (!are_counted && (is_number(titles.field(1)) || is_number(titles.field(2)))) return false;
    const auto second_end = column_among(titles, second_ends);
    if (second_end && (*second_end == 1 || column_among(titles, first_ends))) return false;
    return attributes.meaning_of(titles.field(2)) == LinkAttributes::Meaning::nothing &&
           plain_title(titles.field(2)) != "weight";
}

LinkTexts texts_in_braces(const TextRow& row, LinkAttributes& attributes) {
    LinkTexts texts;
    std::string_view rest = row.braces;
    while (!rest.empty()) {
        const std::size_t end = std::min(rest.find(','), rest.size());
        const std::string_view item = rest.substr(0, end);
        rest.remove_prefix(std::min(end + 1, rest.size()));
        const std::size_t colon = item.find(':');
        if (colon == item.npos) continue;
        const std::string_view name = bare(item.substr(0, colon));
        const std::string_view value = bare(item.substr(colon + 1));
        const LinkAttributes::Attribute attribute = attributes.declare(name);
        if (attribute.meaning == LinkAttributes::Meaning::nothing)
            attributes.skip(attribute, value);
        else
            texts.set(attribute.meaning, std::string{value}, row.line);
    }
    return texts;
}

Result<void, TopologyError> EdgeColumns::check_thousands(const TextRow& row,
                                                         bool uses_commas) const {
    for (std::size_t i = 0; i < std::min(attributes_.size(), row.fields.size()); ++i) {
        const auto& attribute = attributes_[i];
        if (!attribute || !may_have_thousands(row.fields[i], attribute->meaning, uses_commas))
            continue;
        return refuse(TopologyErrorKind::not_a_number, row.line,
                      fmt::format("{} may have thousands or decimals; write numbers without a "
                                  "separator of thousands, and all decimals with the same sign",
                                  in_quotes(row.fields[i])));
    }
    return {};
}

LinkTexts EdgeColumns::texts(const TextRow& row, bool has_decimal_commas,
                             LinkAttributes& attributes) const {
    LinkTexts texts;
    for (std::size_t i = 0; i < std::min(attributes_.size(), row.fields.size()); ++i) {
        const auto& attribute = attributes_[i];
        if (!attribute) continue;
        std::string text{row.fields[i]};
        if (has_decimal_commas) std::ranges::replace(text, ',', '.');
        if (text.empty())
            attributes.expect(attribute->meaning);
        else if (attribute->meaning == LinkAttributes::Meaning::nothing)
            attributes.skip(*attribute, text);
        else
            texts.set(attribute->meaning, std::move(text), row.line);
    }
    return texts;
}

}  // namespace bezant::sim
