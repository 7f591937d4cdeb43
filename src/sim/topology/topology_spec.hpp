// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "core/base/random.hpp"
#include "core/base/result.hpp"
#include "sim/topology/region_model.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// A generator as help texts describe it.
struct GeneratorHelp {
    std::string_view name;     ///< "regular"
    std::string_view example;  ///< "regular:8"
    std::string_view meaning;  ///< one line
};

/// Returns all generators that topology_from_spec knows.
[[nodiscard]] std::span<const GeneratorHelp> generator_help();

/// Tells whether the text before the first colon is the name of a generator. If it is not, the text
/// is the name of a file.
[[nodiscard]] bool names_generator(std::string_view spec);

/// Makes the network that a user asks for as NAME, or NAME:VALUE:... if the generator takes values:
///
///     ring  line  star  complete  tree:CHILDREN  regular:LINKS  barabasi-albert:LINKS
///     erdos-renyi:PROBABILITY  erdos-renyi:degree=MEAN  watts-strogatz:NEIGHBOURS:PROBABILITY
///     geographic
///
/// `geographic` needs `regions`; for the others it may be null. It must outlive the call only. The
/// errors are those of the generators, and for the text unknown_name with a suggestion, malformed,
/// not_a_number and out_of_range.
[[nodiscard]] Result<Topology, TopologyError> topology_from_spec(std::string_view spec,
                                                                 std::uint32_t participants,
                                                                 Random& random,
                                                                 const RegionModel* regions);

}  // namespace bezant::sim
