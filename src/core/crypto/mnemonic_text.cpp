// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/mnemonic_text.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "core/crypto/mnemonic_words.hpp"
#include "core/crypto/secret.hpp"

namespace bezant {

namespace {

using Words = std::vector<std::string_view>;

constexpr std::size_t unique_prefix_letters = 4;

bool is_digit(char letter) { return letter >= '0' && letter <= '9'; }

/// Letters outside ASCII count as parts of words, although no word of the list has any.
bool is_in_word(char letter) {
    const bool is_latin = (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z');
    return is_latin || is_digit(letter) || static_cast<unsigned char>(letter) >= 0x80;
}

/// Returns the words of a line without the numbers before them.
Words words_of_line(std::string_view line) {
    Words words;
    for (auto position = line.begin(); position != line.end();) {
        position = std::find_if(position, line.end(), is_in_word);
        const auto end = std::find_if_not(position, line.end(), is_in_word);
        const auto begin = std::find_if_not(position, end, is_digit);
        if (begin != end) words.emplace_back(begin, end);
        position = end;
    }
    return words;
}

Words joined(std::span<const Words> paragraphs) {
    Words all;
    for (const Words& words : paragraphs) all.insert(all.end(), words.begin(), words.end());
    return all;
}

/// Returns the words of each paragraph. A paragraph is a run of lines that contain words.
std::vector<Words> paragraphs_of(std::string_view text) {
    std::vector<Words> paragraphs;
    bool in_paragraph = false;
    while (!text.empty()) {
        const std::string_view line = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(line.size() + 1, text.size()));
        const Words words = words_of_line(line);
        if (!words.empty() && !in_paragraph) paragraphs.emplace_back();
        if (!words.empty()) paragraphs.back() = joined(std::array{paragraphs.back(), words});
        in_paragraph = !words.empty();
    }
    return paragraphs;
}

/// Returns whether less than two thirds of the words are in the list. A phrase with a few wrong
/// words stays above that; of the text that `bezant wallet create` prints around a phrase, one
/// third is in the list.
bool is_prose(const Words& words) {
    const auto known = std::ranges::count_if(
        words, [](std::string_view word) { return mnemonic_word_index(word).has_value(); });
    return static_cast<std::size_t>(known) * 3 < words.size() * 2;
}

}  // namespace

std::optional<std::size_t> mnemonic_word_index(std::string_view word) {
    SecretBuffer lower = secret_copy(as_bytes(word));
    for (Byte& letter : lower) {
        if (letter >= 'A' && letter <= 'Z') letter = static_cast<Byte>(letter - 'A' + 'a');
    }
    const auto words = mnemonic_words();
    const auto position = std::ranges::lower_bound(words, as_text(lower));
    if (position == words.end() || !position->starts_with(as_text(lower))) return std::nullopt;
    if (position->size() > lower.size() && lower.size() < unique_prefix_letters)
        return std::nullopt;
    return static_cast<std::size_t>(position - words.begin());
}

std::vector<std::string_view> mnemonic_words_in(std::string_view text) {
    const std::vector<Words> paragraphs = paragraphs_of(text);
    Words all = joined(paragraphs);
    if (is_mnemonic_word_count(all.size()) && !is_prose(all)) return all;
    // Only prose is removed: a part of a phrase would too often pass for a complete one.
    const auto first = std::ranges::find_if_not(paragraphs, is_prose);
    if (first == paragraphs.end()) return all;
    const auto last = std::find_if_not(paragraphs.rbegin(), paragraphs.rend(), is_prose).base();
    return joined({first, last});
}

}  // namespace bezant
