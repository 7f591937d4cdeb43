// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>

#include "core/base/result.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::web {

/// The largest network that a request may choose.
struct RunLimits {
    std::size_t participants_max = 10'000;
    std::size_t links_max = 200'000;

    /// The usual limits, raised as far as this network needs.
    [[nodiscard]] static RunLimits admitting(const sim::Graph& graph);

    /// Refuses a network that is too large.
    [[nodiscard]] Result<void> check(std::size_t participants, std::size_t links) const;
};

}  // namespace bezant::web
