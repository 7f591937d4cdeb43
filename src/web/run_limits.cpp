// SPDX-License-Identifier: Apache-2.0
#include "web/run_limits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "study/report/text_style.hpp"

namespace bezant::web {

RunLimits RunLimits::admitting(const sim::Graph& graph) {
    const RunLimits usual;
    return {.participants_max = std::max<std::size_t>(usual.participants_max, graph.node_count()),
            .links_max = std::max(usual.links_max, graph.edges().size())};
}

Result<void> RunLimits::check(std::size_t participants, std::size_t links) const {
    const auto too_many = [](std::size_t count, std::size_t most, std::string_view what) {
        return unexpected(
            input_error(fmt::format("this run has {} {}, and the page allows {}",
                                    report::grouped(count), what, report::grouped(most)),
                        "choose fewer, or choose this network on the command line"));
    };
    if (participants > participants_max)
        return too_many(participants, participants_max, "participants");
    if (links > links_max) return too_many(links, links_max, "links");
    return {};
}

}  // namespace bezant::web
