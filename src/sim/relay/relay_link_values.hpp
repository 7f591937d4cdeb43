// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "core/base/random.hpp"
#include "sim/links/latency_law.hpp"
#include "sim/scenario.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::sim {

/// The latency of one link: a fixed one, or a law.
class RelayLatency {
public:
    explicit RelayLatency(std::uint32_t fixed_us) : fixed_us_(fixed_us) {}
    explicit RelayLatency(const LatencyLaw& law) : law_(&law) {}

    /// The minimum of all draws, in microseconds.
    [[nodiscard]] std::uint32_t least_us() const {
        return law_ == nullptr ? fixed_us_ : law_->least_us();
    }
    /// Draws a latency in microseconds, at most half an hour.
    [[nodiscard]] std::uint32_t draw_us(Random& random) const {
        return law_ == nullptr ? fixed_us_ : law_->draw_us(random);
    }

private:
    std::uint32_t fixed_us_ = 0;
    const LatencyLaw* law_ = nullptr;
};

/// The latency and the bandwidth of each link, where they do not follow from regions. They are
/// those that complete participants have in the same network with the same seed.
///
/// A link has a number for each of its ends, in the order of participants and then of their
/// neighbours.
class RelayLinkValues {
public:
    /// No values.
    RelayLinkValues() = default;
    RelayLinkValues(const Graph& graph, const LinkSettings& settings, const Random& random);

    [[nodiscard]] bool empty() const { return values_.empty(); }
    [[nodiscard]] RelayLatency latency(std::size_t link) const {
        const std::uint32_t latency = values_[link].latency;
        return laws_.empty() ? RelayLatency{latency} : RelayLatency{laws_[latency]};
    }
    /// From the end that has this number to the other one, in bits a second; 0: unlimited.
    [[nodiscard]] std::uint64_t bandwidth_bps(std::size_t link) const {
        return values_[link].bandwidth_bps;
    }

private:
    struct Value {
        std::uint32_t latency = 0;  ///< index of its law, or microseconds if there are no laws
        std::uint64_t bandwidth_bps = 0;
    };

    void replace_by_laws(LatencyKind kind);

    std::vector<Value> values_;
    std::vector<LatencyLaw> laws_;  ///< empty if latencies are fixed
};

}  // namespace bezant::sim
