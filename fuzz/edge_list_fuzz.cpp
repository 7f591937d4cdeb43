// SPDX-License-Identifier: Apache-2.0
// Checks that any text is either a network with a consistent graph, or refused with an explanation.
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "core/base/check.hpp"
#include "sim/topology/connectivity.hpp"
#include "sim/topology/edge_list.hpp"
#include "sim/topology/topology_text.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text{reinterpret_cast<const char*>(data), size};
    const auto any = bezant::sim::topology_from_text(text);
    CHECK(any || !any.error().message.empty(), "an error of any format has an explanation");
    const auto topology = bezant::sim::topology_from_edge_list(text);
    if (!topology) {
        CHECK(!topology.error().message.empty(), "an error has an explanation");
        return 0;
    }
    for (const auto& part : bezant::sim::components(topology->graph)) {
        CHECK(part.size() > 1, "every participant has a link");
    }
    return 0;
}
