// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/text/neighbour_splitter.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "sim/topology/foreign_text.hpp"

namespace bezant::sim {

namespace {

using NameTexts = std::vector<std::string_view>;

constexpr std::array<std::string_view, 7> name_separators{",", ";", "\t", "<->", "-->", "->", "→"};
constexpr std::array<std::string_view, 1> word_separators{" "};
/// These end a linked list in textbooks, or stand for no neighbours.
constexpr std::array<std::string_view, 10> list_ends{"NULL", "null", "nullptr", "None", "none",
                                                     "-",    "nil",  "NIL",     "/",    "∅"};

/// Takes the text before the next separator, and that separator, off a text.
std::string_view take_item(std::string_view& text, std::span<const std::string_view> separators) {
    const std::string_view all = text.substr(std::min(text.find_first_not_of(' '), text.size()));
    for (std::size_t at = quoted_name_size(all); at < all.size(); ++at) {
        for (const std::string_view separator : separators) {
            if (!all.substr(at).starts_with(separator)) continue;
            text = all.substr(at + separator.size());
            return trimmed(all.substr(0, at));
        }
    }
    text = {};
    return trimmed(all);
}

NameTexts items_between(std::string_view text, std::span<const std::string_view> separators) {
    NameTexts items;
    while (!text.empty())
        if (const auto item = take_item(text, separators); !item.empty()) items.push_back(item);
    return items;
}

/// Returns a list without its brackets, and without a comma after them.
std::string_view without_brackets(std::string_view text) {
    text = trimmed(text);
    const std::string_view list = text.substr(0, text.size() - (text.ends_with(',') ? 1 : 0));
    for (const std::string_view pair : {"[]", "{}", "()"})
        if (list.starts_with(pair.front()) && list.ends_with(pair.back()))
            return list.substr(1, list.size() - 2);
    return text;
}

}  // namespace

std::size_t quoted_name_size(std::string_view text) {
    if (!text.starts_with('"') && !text.starts_with('\'')) return 0;
    const std::size_t closing = text.find(text.front(), 1);
    return closing == text.npos ? 0 : closing + 1;
}

std::string unquoted_name(std::string_view text) {
    text = trimmed(text);
    const bool is_quoted = !text.empty() && quoted_name_size(text) == text.size();
    return std::string{is_quoted ? text.substr(1, text.size() - 2) : text};
}

void NeighbourSplitter::learn(std::string_view name, std::string_view neighbours) {
    names_.emplace(name);
    may_have_blanks_ = may_have_blanks_ || name.contains(' ') ||
                       items_between(neighbours, name_separators).size() > 1;
}

void NeighbourSplitter::learn(std::string_view name, std::span<const std::string> cells) {
    learn(name, cells.empty() ? std::string_view{} : cells.front());
    may_have_blanks_ = may_have_blanks_ || cells.size() > 1;
}

bool NeighbourSplitter::is_one_name(std::string_view item) const {
    if (names_.contains(std::string{item})) return true;
    const auto is_known = [this](std::string_view word) {
        return is_whole_number(word) || quoted_name_size(word) > 0 ||
               names_.contains(std::string{word});
    };
    return may_have_blanks_ && !std::ranges::all_of(items_between(item, word_separators), is_known);
}

std::vector<std::string> NeighbourSplitter::split(std::string_view neighbours) const {
    if (const std::string whole{trimmed(neighbours)}; names_.contains(whole)) return {whole};
    std::vector<std::string> names;
    for (const auto item : items_between(without_brackets(neighbours), name_separators)) {
        const auto words =
            is_one_name(item) ? NameTexts{item} : items_between(item, word_separators);
        for (const std::string_view word : words) names.push_back(unquoted_name(word));
    }
    if (!names.empty() && !names_.contains(names.back()) &&
        std::ranges::find(list_ends, names.back()) != list_ends.end())
        names.pop_back();
    return names;
}

}  // namespace bezant::sim
