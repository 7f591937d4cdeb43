// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/seed_phrase.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "cli/client/secret_input.hpp"
#include "cli/common/fitted_text.hpp"
#include "core/crypto/mnemonic.hpp"
#include "core/crypto/mnemonic_text.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

namespace {

/// Each number of columns up to this one divides 12 and 24, so all rows are full.
constexpr std::size_t grid_columns_max = 4;
/// No word of BIP 39 is longer.
constexpr std::size_t seed_word_letters_max = 8;
constexpr std::size_t grid_cell_width = std::string_view{"  24. "}.size() + seed_word_letters_max;

SecretBuffer grid_of(const std::vector<std::string_view>& words, std::size_t width) {
    const std::size_t columns =
        std::clamp(width / grid_cell_width, std::size_t{1}, grid_columns_max);
    SecretBuffer grid;
    for (std::size_t number = 1; const std::string_view word : words) {
        std::ranges::copy(as_bytes(fmt::format("{:>4}. ", number)), std::back_inserter(grid));
        std::ranges::copy(as_bytes(word), std::back_inserter(grid));
        if (number % columns == 0 || number == words.size()) {
            grid.push_back('\n');
        } else {
            grid.insert(grid.end(), seed_word_letters_max - word.size(), Byte{' '});
        }
        ++number;
    }
    return grid;
}

/// Whether these lines, each with its newline, are all that the user means to enter. She may paste
/// the whole output of `bezant wallet create`: some sentences, an empty line, and the grid.
/// Stopping early would pass the rest of the phrase to the shell, and so to its history.
bool is_whole_entry(std::string_view lines) {
    const std::vector<std::string_view> words = mnemonic_words_in(lines);
    const auto listed = static_cast<std::size_t>(std::ranges::count_if(
        words, [](std::string_view word) { return mnemonic_word_index(word).has_value(); }));
    // One line is the phrase if it has eight words of BIP 39. No line of that output has so many.
    if (std::ranges::count(lines, '\n') == 1) return listed >= 2 * grid_columns_max;
    const auto line_ends =
        std::ranges::count(lines.substr(lines.find_last_not_of(" \t\r\n") + 1), '\n');
    // An empty line (two newlines) ends a phrase. If under two thirds of the words are in the list
    // of BIP 39, only the sentences have come so far, and it takes two empty lines.
    return line_ends >= (listed * 3 >= words.size() * 2 ? 2 : 3);
}

}  // namespace

SecretBuffer seed_phrase_lines(ByteView entropy) {
    SecretBuffer line = mnemonic_phrase(entropy);
    if (system::is_terminal(system::standard_output))
        return grid_of(mnemonic_words_in(as_text(line)), fitted_columns());
    line.push_back('\n');
    return line;
}

Result<SecretBuffer> read_seed_phrase() {
    if (system::is_terminal(system::standard_input))
        fmt::print(stderr,
                   "Type the seed phrase in one line, or paste its grid and end with an empty "
                   "line.\nSeed phrase: ");
    return read_secret_input(is_whole_entry);
}

}  // namespace bezant::cli
