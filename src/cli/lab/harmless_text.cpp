// SPDX-License-Identifier: Apache-2.0
#include "cli/lab/harmless_text.hpp"

#include <fmt/format.h>

#include "core/base/text_encoding.hpp"
#include "core/text/shell_word.hpp"

namespace bezant::cli {

namespace {

std::string escaped_byte(char byte) {
    return fmt::format("\\x{:02x}", static_cast<unsigned char>(byte));
}

std::string harmless_word(const std::string& word) {
    if (harmless_line(word) == word) return shell_word(word);
    std::string quoted = "$'";
    for (const char byte : word) {
        const bool is_plain = byte >= ' ' && byte <= '~' && byte != '\'' && byte != '\\';
        quoted += is_plain ? std::string{byte} : escaped_byte(byte);
    }
    return quoted + "'";
}

}  // namespace

std::string harmless_line(std::string_view bytes) {
    std::string line;
    while (!bytes.empty()) {
        const auto [character, code] = take_character(bytes);
        const bool is_not_in_xml = code == 0xfffe || code == 0xffff;
        if (character == "\t") {
            line += "    ";
        } else if (!is_one_line(character) || is_not_in_xml) {
            for (const char byte : character) line += escaped_byte(byte);
        } else {
            line += character;
        }
    }
    return line;
}

std::string harmless_command(std::span<const std::string> words) {
    std::string line;
    for (const std::string& word : words) line += (line.empty() ? "" : " ") + harmless_word(word);
    return line;
}

}  // namespace bezant::cli
