// SPDX-License-Identifier: Apache-2.0
#include "study/report/document/markup.hpp"

#include <fmt/format.h>

namespace bezant::report {

namespace {

bool is_letter_or_digit(char character) {
    return (character >= 'a' && character <= 'z') || (character >= 'A' && character <= 'Z') ||
           (character >= '0' && character <= '9');
}

}  // namespace

std::string escaped(std::string_view text) {
    std::string result;
    result.reserve(text.size());
    for (const char character : text) {
        switch (character) {
            case '&':
                result += "&amp;";
                break;
            case '<':
                result += "&lt;";
                break;
            case '>':
                result += "&gt;";
                break;
            case '"':
                result += "&quot;";
                break;
            case '\'':
                result += "&#39;";
                break;
            case '\n':
            case '\t':
                result += character;
                break;
            default:
                if (static_cast<unsigned char>(character) < 0x20 || character == 0x7f)
                    result += "\xEF\xBF\xBD";
                else
                    result += character;
        }
    }
    return result;
}

std::string data_address(std::string_view text) {
    std::string address = "data:text/plain;charset=utf-8,";
    for (const char character : text) {
        if (is_letter_or_digit(character))
            address += character;
        else
            address += fmt::format("%{:02X}", static_cast<unsigned char>(character));
    }
    return address;
}

}  // namespace bezant::report
