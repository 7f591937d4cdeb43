// SPDX-License-Identifier: Apache-2.0
// Checks that any text is either a network with a consistent graph, or refused with an explanation.
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "core/base/check.hpp"
#include "sim/topology/connectivity.hpp"
#include "sim/topology/graphml.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text{reinterpret_cast<const char*>(data), size};
    const auto topology = bezant::sim::topology_from_graphml(text);
    if (!topology) {
        CHECK(!topology.error().message.empty(), "an error has an explanation");
        return 0;
    }
    const auto& graph = topology->graph;
    const auto& labels = topology->labels;
    CHECK(labels.empty() || labels.size() == graph.node_count(),
          "either all participants have labels or none");
    std::size_t members = 0;
    for (const auto& part : bezant::sim::components(graph)) members += part.size();
    CHECK(members == graph.node_count(), "every participant is in one part");
    return 0;
}
