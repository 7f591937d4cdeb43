// SPDX-License-Identifier: Apache-2.0
#include "core/text/shell_word.hpp"

namespace bezant {

namespace {

std::string windows_word(std::string_view word) {
    constexpr std::string_view plain =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:=+\\";
    if (!word.empty() && word.find_first_not_of(plain) == word.npos) return std::string{word};
    std::string quoted = "\"";
    for (const char character : word) {
        if (character == '"') quoted += '"';
        if (character == '$' || character == '`') quoted += '`';
        quoted += character;
    }
    // A program takes a single backslash before the quote for an escape.
    return quoted + (word.ends_with('\\') ? "\\\"" : "\"");
}

}  // namespace

std::string shell_word(std::string_view word, Shell shell) {
    if (shell == Shell::windows) return windows_word(word);
    constexpr std::string_view plain =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:=,+%@";
    if (!word.empty() && word.find_first_not_of(plain) == word.npos) return std::string{word};
    std::string quoted = "'";
    for (const char character : word) {
        if (character == '\'')
            quoted += R"('\'')";
        else
            quoted += character;
    }
    return quoted + "'";
}

}  // namespace bezant
