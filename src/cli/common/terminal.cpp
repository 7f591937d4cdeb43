// SPDX-License-Identifier: Apache-2.0
#include "system/os/terminal.hpp"
#include "cli/common/terminal.hpp"

#include <algorithm>
#include <cstdlib>
#include <string_view>

namespace bezant::cli {

namespace {

constexpr std::size_t columns_min = 40;
constexpr std::size_t columns_usual = 80;
constexpr std::size_t columns_max = 120;

bool is_set(const char* name) {
    const char* value = std::getenv(name);
    return value != nullptr && *value != '\0';
}

std::string_view variable(const char* name) { return is_set(name) ? std::getenv(name) : ""; }

/// Whether the output may contain UTF-8. LC_ALL, LC_CTYPE and LANG are read in the order in which
/// the C library gives them precedence. If none is set, we assume UTF-8, as nearly every terminal
/// can show it.
bool locale_is_utf8() {
    for (const char* name : {"LC_ALL", "LC_CTYPE", "LANG"}) {
        const std::string_view value = variable(name);
        if (value.empty()) continue;
        return value.contains("UTF-8") || value.contains("utf8") || value == "C" ||
               value == "POSIX";
    }
    return true;
}

std::size_t terminal_columns() {
    const std::size_t columns = system::terminal_columns();
    return columns == 0 ? columns_usual : std::clamp(columns, columns_min, columns_max);
}

bool wants_colour(Colour colour) {
    if (colour != Colour::automatic) return colour == Colour::always;
    return system::is_terminal(system::standard_output) && !is_set("NO_COLOR") &&
           variable("TERM") != "dumb";
}

}  // namespace

report::TextStyle output_style(Colour colour) {
    return {wants_colour(colour), locale_is_utf8(), terminal_columns()};
}

bool errors_go_to_terminal() { return system::is_terminal(system::standard_error); }

}  // namespace bezant::cli
