// SPDX-License-Identifier: Apache-2.0
#include "cli/client/printed_result.hpp"

#include <fmt/format.h>

namespace bezant::cli {

void add_json_flag(CLI::App& app, bool& is_json) {
    app.add_flag_callback(
        "--json",
        [&is_json] {
            is_json = true;
            keep_output_for_json();
        },
        "Print the result as JSON");
}

void print_result(bool is_json, const json::value& result, std::string_view text) {
    if (!is_json) return say(text);
    fmt::print("{}\n", json_text(result));
}

}  // namespace bezant::cli
