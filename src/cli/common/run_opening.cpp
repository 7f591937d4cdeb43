// SPDX-License-Identifier: Apache-2.0
#include "cli/common/run_opening.hpp"

#include <fmt/format.h>

#include "core/version/version.hpp"
#include "study/report/drawing/network_drawing.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::cli {

void print_opening(const report::TextStyle& style, const sim::LoadedScenario& loaded,
                   const sim::Graph& graph, const std::vector<std::string>& names,
                   std::string_view question) {
    const sim::Scenario& scenario = loaded.scenario;
    const std::string_view description = question.empty() ? scenario.description : question;
    std::string title =
        report::wrapped(style, "",
                        fmt::format("Bezant {}: {}, {} participants, seed {}", program_version(),
                                    scenario.name, scenario.participants, scenario.seed));
    title.pop_back();  // the newline at the end
    fmt::print("{}\n\n", report::toned(style, report::Tone::strong, title));
    if (!description.empty()) fmt::print("{}", report::wrapped(style, "", description));
    for (const std::string& remark : loaded.remarks)
        fmt::print("{}", report::wrapped(style, "Note: ", remark + "."));
    if (!description.empty() || !loaded.remarks.empty()) fmt::print("\n");
    fmt::print("{}", report::draw_network(graph, names, style));
}

}  // namespace bezant::cli
