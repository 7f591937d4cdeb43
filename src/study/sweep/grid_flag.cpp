// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/grid_flag.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <string>
#include <vector>

#include <algorithm>
#include <cctype>
#include "core/text/toml_reader.hpp"

namespace bezant::sweep {

namespace {

/// Splits a text at the commas that are outside quotes and brackets, and trims the parts.
std::vector<std::string> split_values(std::string_view text) {
    std::vector<std::string> parts(1);
    int depth = 0;
    char quote = 0;
    for (const char letter : text) {
        if (quote != 0) {
            quote = letter == quote ? '\0' : quote;
        } else if (letter == '"' || letter == '\'') {
            quote = letter;
        } else if (letter == ',' && depth == 0) {
            parts.emplace_back();
            continue;
        } else {
            depth += static_cast<int>(letter == '[' || letter == '{');
            depth -= static_cast<int>(letter == ']' || letter == '}');
        }
        if (letter != ' ' || !parts.back().empty()) parts.back() += letter;
    }
    for (std::string& part : parts) part.erase(part.find_last_not_of(' ') + 1);
    return parts;
}

/// 0 needs no unit.
bool is_bare_number(const std::string& value) {
    return value.find_first_not_of("0123456789._") == value.npos && value != "0";
}

bool has_unit(const std::string& value) {
    return std::isdigit(static_cast<unsigned char>(value.front())) != 0 &&
           std::isalpha(static_cast<unsigned char>(value.back())) != 0;
}

}  // namespace

Result<toml::table> grid_table_of(std::string_view flag) {
    const Error wrong{.what = "this is not KEY=VALUE,VALUE,…",
                      .advice = "write for example --grid link.latency=10ms,100ms,1s"};
    const std::size_t sign = flag.find('=');
    if (sign == flag.npos) return unexpected(wrong);
    std::vector<std::string> values = split_values(flag.substr(sign + 1));
    if (std::ranges::any_of(values, &std::string::empty)) return unexpected(wrong);
    if (std::ranges::any_of(values, is_bare_number) && std::ranges::any_of(values, has_unit)) {
        return unexpected(Error{.what = "only some of the values have a unit",
                                .advice = "give each its own, as in 10ms,50ms,1s"});
    }
    for (std::string& value : values) {
        // A shell may have removed the quotes.
        if (!parse_toml("value = " + value)) value = fmt::format("'''{}'''", value);
    }
    const bool is_whole = values.size() == 1 && (values[0][0] == '[' || values[0][0] == '{');
    const std::string list = is_whole ? values[0] : fmt::format("[{}]", fmt::join(values, ", "));
    auto table = parse_toml(fmt::format("{} = {}", flag.substr(0, sign), list));
    if (!table || keys_below(*table).size() != 1) return unexpected(wrong);
    return table;
}

}  // namespace bezant::sweep
