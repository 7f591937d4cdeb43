// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/base/random.hpp"
#include "core/base/result.hpp"
#include "sim/topology/graph.hpp"
#include "sim/topology/probability.hpp"
#include "sim/topology/topology_error.hpp"

/// Generators of networks. Every network is connected and simple. The same random stream gives the
/// same network on every machine, since generators compute in integers or with basic operations of
/// IEEE 754.
///
/// Errors: impossible_value if no such network exists; too_large beyond participants_max or
/// edges_max; disconnected if a random law gave no connected network within a fixed number of
/// draws. Unless stated otherwise, a generator takes time in proportion to participants and links.
namespace bezant::sim {

using MadeGraph = Result<Graph, TopologyError>;

/// Links each participant to the next one, and the last to the first. Needs 3 participants.
[[nodiscard]] MadeGraph ring(std::uint32_t participants);

/// Links each participant to the next one. Needs 1 participant.
[[nodiscard]] MadeGraph line(std::uint32_t participants);

/// Links everyone to participant 0. Needs 1 participant.
[[nodiscard]] MadeGraph star(std::uint32_t participants);

/// Makes a tree with participant 0 as its root, filled level by level. Each participant has
/// `children` children; the last parent may have fewer. Needs 1 participant and 1 child.
[[nodiscard]] MadeGraph tree(std::uint32_t participants, std::uint32_t children);

/// Links everyone to everyone. Needs 1 participant.
[[nodiscard]] MadeGraph complete(std::uint32_t participants);

/// Makes a random network in which everyone has exactly `degree` links. It exists if participants *
/// degree is even, and degree is at least 2 and below the number of participants (or all are linked
/// to all). Link ends are paired at random (Bollobas 1980). Then loops and double links are
/// switched away (McKay and Wormald 1990), and some random pairs of links swap ends (Cooper, Dyer
/// and Greenhill 2007), which evens out small networks. The result is close to uniform over all
/// such networks. If `degree` is more than half of what is possible, the complement is drawn
/// instead, which takes O(participants^2).
[[nodiscard]] MadeGraph random_regular(std::uint32_t participants, std::uint32_t degree,
                                       Random& random);

/// Links each pair with this probability, on the condition that the network is connected: G(n, p)
/// of Gilbert 1959. Absent pairs are skipped (Batagelj and Brandes 2005), and the network is drawn
/// again until it is connected.
[[nodiscard]] MadeGraph erdos_renyi(std::uint32_t participants, Probability probability,
                                    Random& random);

/// Adds participants one by one. Each links to `links` earlier ones, chosen in proportion to the
/// links that they have (Barabasi and Albert 1999). The first links + 1 participants form a star. 1
/// <= links < participants.
[[nodiscard]] MadeGraph barabasi_albert(std::uint32_t participants, std::uint32_t links,
                                        Random& random);

/// Makes a small world (Watts and Strogatz 1998): a ring in which everyone is linked to the nearest
/// `degree` others (an even number, at least 2), where each link then moves its far end to a random
/// participant with probability `rewiring`. Drawn again until connected.
[[nodiscard]] MadeGraph watts_strogatz(std::uint32_t participants, std::uint32_t degree,
                                       Probability rewiring, Random& random);

}  // namespace bezant::sim
