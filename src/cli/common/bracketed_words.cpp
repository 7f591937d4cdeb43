// SPDX-License-Identifier: Apache-2.0
#include "cli/common/bracketed_words.hpp"

#include <algorithm>
#include <span>

namespace bezant::cli {

namespace {

/// Begins a word that follows "--". No typed word can contain it.
constexpr char verbatim_mark = '\0';

/// The words are in CLI11's order, the last one first.
void mark_words_after_dashes(std::vector<std::string>& words) {
    const auto dashes = std::find(words.rbegin(), words.rend(), "--");
    if (dashes == words.rend()) return;
    for (std::string& word : std::span{words.begin(), dashes.base() - 1})
        word.insert(word.begin(), verbatim_mark);
}

/// --wallet also stands for the first argument of a command, which no other word must take before.
/// Without that flag, a first argument that ends in .bzw is the wallet, for every command.
void move_wallet_to_front(std::vector<std::string>& words) {
    const auto first = words.rbegin() + 2;
    const auto end = std::find(first, words.rend(), "--");
    const auto flag = std::find_if(first, end, [](const std::string& word) {
        return word == "--wallet" || word.starts_with("--wallet=");
    });
    if (flag == end) {
        if (first != end && first->ends_with(".bzw") && !first->starts_with('-'))
            first->insert(0, "--wallet=");
        return;
    }
    const std::ptrdiff_t count = *flag == "--wallet" ? 2 : 1;
    if (end - flag >= count) std::rotate(first, flag, flag + count);
}

}  // namespace

std::vector<std::string> words_for_parser(int argc, const char* const* argv) {
    std::vector<std::string> words;
    for (int i = argc - 1; i > 0; --i) words.emplace_back(argv[i]);
    if (words.size() > 2 && words.back() == "lab" && words[words.size() - 2] == "test")
        mark_words_after_dashes(words);
    if (words.size() > 2 && words.back() == "wallet") move_wallet_to_front(words);
    if (words.empty() || words.back() != "rpc") return words;
    for (std::string& word : words)
        if (word.starts_with('[') && word.ends_with(']')) word += ' ';
    return words;
}

std::string without_added_space(std::string word) {
    if (word.starts_with('[') && word.ends_with("] ")) word.pop_back();
    return word;
}

std::optional<std::string> word_after_dashes(const std::string& word) {
    if (!word.starts_with(verbatim_mark)) return std::nullopt;
    return word.substr(1);
}

}  // namespace bezant::cli
