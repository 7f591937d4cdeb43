// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

constexpr std::uint64_t hash_weight_max = std::uint64_t{1} << 40U;

/// Reads the hash rate of a node: a number without a unit, at least 0. An empty text and "NaN",
/// which programs write for a missing value, give nothing. `line` goes into the error.
[[nodiscard]] Result<std::optional<double>, TopologyError> node_hash_rate_from_text(
    std::string_view text, std::size_t line);

/// Returns whole numbers up to hash_weight_max in proportion to the rates, of which at least one is
/// above 0. Rates that are such numbers already stay as they are. Only a rate of 0 gives 0.
[[nodiscard]] std::vector<std::uint64_t> hash_weights_of(std::span<const double> rates);

}  // namespace bezant::sim
