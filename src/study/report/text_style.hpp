// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace bezant::report {

/// What the output can show: colours and box characters on a terminal that has them, plain text
/// elsewhere.
struct TextStyle {
    bool colour = false;
    bool unicode = true;
    std::size_t columns = 80;
};

enum class Tone : std::uint8_t { strong, faint, good, bad, accent };

/// Returns the text in a colour or in bold, by an ANSI escape sequence. Returns it unchanged if the
/// style has no colour.
[[nodiscard]] std::string toned(const TextStyle& style, Tone tone, std::string_view text);

/// Returns a title, followed by a line across the page.
[[nodiscard]] std::string heading(const TextStyle& style, std::string_view title);

/// Returns a number with its noun: "1 block", "2 blocks".
[[nodiscard]] std::string counted(std::uint64_t count, std::string_view singular,
                                  std::string_view plural);

/// Returns a number with separators: "1,234,567".
[[nodiscard]] std::string grouped(std::uint64_t number);

/// Returns an arrow, in Unicode or in ASCII.
[[nodiscard]] std::string_view arrow(const TextStyle& style);

}  // namespace bezant::report
