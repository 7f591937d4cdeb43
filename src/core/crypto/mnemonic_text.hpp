// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace bezant {

/// Returns whether a phrase can have this many words: 12, 15, 18, 21 or 24.
[[nodiscard]] constexpr bool is_mnemonic_word_count(std::size_t words) {
    return words >= 12 && words <= 24 && words % 3 == 0;
}

/// Returns the index of a word in mnemonic_words(). Upper and lower case count as equal. The
/// first four letters are enough, because no two words share them.
[[nodiscard]] std::optional<std::size_t> mnemonic_word_index(std::string_view word);

/// Finds the words of a phrase in a text as people save it, with numbers and punctuation between
/// the words and paragraphs of other text around them. The result points into the text. The words
/// may be missing from the word list.
[[nodiscard]] std::vector<std::string_view> mnemonic_words_in(std::string_view text);

}  // namespace bezant
