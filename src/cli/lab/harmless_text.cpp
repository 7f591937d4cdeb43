// SPDX-License-Identifier: Apache-2.0
#include "cli/lab/harmless_text.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/text_encoding.hpp"
#include "core/text/shell_word.hpp"

namespace bezant::cli {

namespace {

bool is_harmful_character(char32_t code) {
    const bool is_control = code < 0x20 || (code >= 0x7f && code <= 0x9f);
    const bool breaks_or_turns_line =
        (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
    const bool is_not_in_xml = code == 0xfffe || code == 0xffff;
    return is_control || breaks_or_turns_line || is_not_in_xml;
}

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
    for (std::size_t at = 0; at < bytes.size();) {
        const std::size_t size = utf8_character_size(bytes, at);
        const std::string_view character = bytes.substr(at, std::max<std::size_t>(size, 1));
        if (character == "\t") {
            line += "    ";
        } else if (size == 0 || is_harmful_character(utf8_code_point(character))) {
            for (const char byte : character) line += escaped_byte(byte);
        } else {
            line += character;
        }
        at += character.size();
    }
    return line;
}

std::string harmless_command(std::span<const std::string> words) {
    std::string line;
    for (const std::string& word : words) line += (line.empty() ? "" : " ") + harmless_word(word);
    return line;
}

}  // namespace bezant::cli
