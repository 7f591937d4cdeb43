// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "core/base/random.hpp"
#include "core/base/time.hpp"
#include "sim/links/latency_law.hpp"
#include "sim/scenario.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::sim {

/// How one direction of a link delays messages.
struct LinkQuality {
    Duration latency{};               ///< one way, for an empty message that is not lost
    const LatencyLaw* law = nullptr;  ///< draws the latency of each message; null: it is `latency`
    Duration jitter{};                ///< each message takes up to this much longer, uniformly
    std::uint64_t bandwidth_bps = 0;  ///< bits per second; 0: unlimited
    PartsPerMillion loss = 0;         ///< probability that a message must be sent again
    Duration retransmit_after{};      ///< delay that each loss adds
};

/// Returns the quality of a link's direction from its lower end, and of that from its higher end:
/// the values in `traits`, and where one is missing, that of the settings. Draws one latency from
/// `random`, even if it is not needed, so that a link's traits do not change what other links draw.
/// The latency law is left out.
[[nodiscard]] std::array<LinkQuality, 2> qualities_of(const LinkTraits& traits,
                                                      const LinkSettings& settings, Random& random);

/// Returns the longest time that an empty message takes on a link of `graph`, if it is not lost.
[[nodiscard]] Duration longest_delay(const Graph& graph, const LinkSettings& settings);

/// Draws how much longer a message takes because of jitter and losses. Draws nothing if the link
/// has neither.
[[nodiscard]] Duration draw_disturbance(const LinkQuality& quality, Random& random);

/// Returns the time to send this many bytes at this bandwidth, rounded up; none if it is unlimited
/// (0).
[[nodiscard]] Duration serialisation_time(std::uint64_t bytes, std::uint64_t bandwidth_bps);

/// A sender's line, on which messages leave one after the other.
class Upload {
public:
    /// Sends a message that is ready at `leave`. Returns when it has left.
    Time send(Time leave, std::size_t bytes, std::uint64_t bandwidth_bps);

private:
    Time free_at_;  ///< when the last message has left
};

/// One direction of a connection. As in TCP, messages arrive in order, and a lost one delays those
/// behind it.
class LinkDirection {
public:
    /// Sends a message that is ready at `leave`. Returns when it arrives. Draws from `random` only
    /// if the link has a latency law, jitter or loss.
    Time send(Time leave, std::size_t bytes, const LinkQuality& quality, Random& random) {
        return send(upload_, leave, bytes, quality, random);
    }
    /// The same for a message that leaves on `upload`, which several links may share.
    Time send(Upload& upload, Time leave, std::size_t bytes, const LinkQuality& quality,
              Random& random);

private:
    Upload upload_;
    Time last_arrival_;  ///< no later message arrives before
};

}  // namespace bezant::sim
