// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/toml_text.hpp"

#include <fmt/format.h>

#include "sim/scenario/toml_parser.hpp"

namespace bezant::sim {

namespace {

std::string location_of_line(std::size_t line, std::string_view source) {
    return line == 0 ? std::string{source} : fmt::format("{}:{}", source, line);
}

}  // namespace

Result<toml::table> table_from_toml(std::string_view text, std::string_view source) {
    auto table = parse_toml(text);
    if (!table) table.error().where = location_of_line(table.error().line, source);
    return table;
}

std::string location_of(const toml::node& node, std::string_view source) {
    return location_of_line(node.source().begin.line, source);
}

}  // namespace bezant::sim
