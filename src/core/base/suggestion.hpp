// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string_view>

namespace bezant {

/// The longest word that gets a suggestion. This bounds the cost of one.
constexpr std::size_t suggestion_word_max = 64;

/// Returns how many letters must be changed, added, removed or swapped with an adjacent one to turn
/// one word into the other (optimal string alignment; Damerau 1964). ASCII upper and lower case
/// count as equal. The time is proportional to the product of the lengths.
[[nodiscard]] std::size_t edit_distance(std::string_view left, std::string_view right);

/// Returns the candidate that a person who typed `word` most likely meant, or nothing if none is
/// similar enough. That is the candidate with the smallest edit distance, if at most a third of the
/// word's letters (or one letter) would change; otherwise the first candidate that begins with the
/// word. Among equally good candidates the first wins.
[[nodiscard]] std::optional<std::string_view> nearest(std::string_view word,
                                                      std::span<const std::string_view> candidates);

}  // namespace bezant
