// SPDX-License-Identifier: Apache-2.0
#include "cli/common/bracketed_words.hpp"

namespace bezant::cli {

std::vector<std::string> words_for_parser(int argc, const char* const* argv) {
    std::vector<std::string> words;
    for (int i = argc - 1; i > 0; --i) words.emplace_back(argv[i]);
    if (words.empty() || words.back() != "rpc") return words;
    for (std::string& word : words)
        if (word.starts_with('[') && word.ends_with(']')) word += ' ';
    return words;
}

std::string without_added_space(std::string word) {
    if (word.starts_with('[') && word.ends_with("] ")) word.pop_back();
    return word;
}

}  // namespace bezant::cli
