// SPDX-License-Identifier: Apache-2.0
#include "cli/common/fitted_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>

#include "core/base/text_encoding.hpp"
#include "study/report/wrapped_text.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

namespace {

int& stream_for_people() {
    static int descriptor = system::standard_output;
    return descriptor;
}

void print_to(int descriptor, std::string_view text) {
    const bool is_error = descriptor == system::standard_error;
    if (is_error) std::fflush(stdout);
    fmt::print(is_error ? stderr : stdout, "{}", text);
}

/// Further lines keep the indentation of the line that they continue.
void print_fitted(int descriptor, std::string_view lines) {
    if (!system::is_terminal(descriptor)) return print_to(descriptor, lines);
    while (!lines.empty()) {
        const std::string_view line = lines.substr(0, lines.find('\n'));
        const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
        print_to(descriptor, display_width(line) <= fitted_columns()
                                 ? std::string{line} + '\n'
                                 : fitted_text(descriptor, std::string{line.substr(indent)},
                                               line.substr(0, indent)));
        lines.remove_prefix(std::min(line.size() + 1, lines.size()));
    }
}

}  // namespace

std::size_t fitted_columns() {
    constexpr std::size_t usual = 80;
    const std::size_t columns = system::terminal_columns();
    return columns == 0 ? usual : std::min(columns, usual);
}

std::string fitted_text(int descriptor, std::string text, std::string_view lead) {
    if (!system::is_terminal(descriptor)) return std::string{lead} + text + '\n';
    std::ranges::replace(text, '\n', ' ');
    return report::wrapped({.columns = fitted_columns()}, lead, text);
}

void say(std::string_view lines) { print_fitted(stream_for_people(), lines); }

void say_aside(std::string_view lines) { print_fitted(system::standard_error, lines); }

void print_fact(std::string_view label, std::string_view value) {
    print_to(stream_for_people(), fitted_text(stream_for_people(), std::string{value},
                                              fmt::format("  {:<12}  ", label)));
}

void keep_output_for_json() { stream_for_people() = system::standard_error; }

}  // namespace bezant::cli
