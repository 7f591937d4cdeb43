// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/edge_columns.hpp"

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

}  // namespace

bool is_whole_number(std::string_view text) {
    return !text.empty() &&
           std::ranges::all_of(text, [](char letter) { return letter >= '0' && letter <= '9'; });
}

EdgeColumns::EdgeColumns()
    : meanings_{LinkAttributes::Meaning::nothing, LinkAttributes::Meaning::nothing,
                LinkAttributes::Meaning::latency, LinkAttributes::Meaning::bandwidth} {}

EdgeColumns::EdgeColumns(const TextRow& titles, const TextRow& next, LinkAttributes& attributes)
    : from_(column_among(titles, first_ends).value_or(0)),
      to_(column_among(titles, second_ends).value_or(1)),
      count_max_(SIZE_MAX) {
    for (std::size_t i = 0; i < titles.fields.size(); ++i) {
        const bool is_end = i == from_ || i == to_;
        meanings_.push_back(is_end ? LinkAttributes::Meaning::nothing
                                   : attributes.meaning_of(titles.fields[i]));
        if (!is_end && meanings_.back() == LinkAttributes::Meaning::nothing &&
            is_number(next.field(i)))
            attributes.ignore(titles.fields[i]);
    }
}

bool EdgeColumns::are_titles(const TextRow& row, const TextRow& next) {
    if (column_among(row, first_ends) && column_among(row, second_ends)) return true;
    return !is_number(row.field(0)) && !is_number(row.field(1)) && is_whole_number(next.field(0)) &&
           is_whole_number(next.field(1));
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
        const LinkAttributes::Meaning meaning = attributes.meaning_of(name);
        if (meaning != LinkAttributes::Meaning::nothing)
            texts.set(meaning, std::string{value}, row.line);
        if (meaning == LinkAttributes::Meaning::nothing && is_number(value))
            attributes.ignore(name);
    }
    return texts;
}

LinkTexts EdgeColumns::texts(const TextRow& row, bool has_decimal_commas) const {
    LinkTexts texts;
    for (std::size_t i = 0; i < std::min(meanings_.size(), row.fields.size()); ++i) {
        if (meanings_[i] == LinkAttributes::Meaning::nothing || row.fields[i].empty()) continue;
        std::string text{row.fields[i]};
        if (has_decimal_commas) std::ranges::replace(text, ',', '.');
        texts.set(meanings_[i], std::move(text), row.line);
    }
    return texts;
}

}  // namespace bezant::sim
