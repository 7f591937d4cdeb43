// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "core/base/random.hpp"
#include "sim/links/latency_law.hpp"
#include "sim/links/link.hpp"
#include "sim/observer.hpp"
#include "sim/scenario.hpp"
#include "sim/topology/graph.hpp"
#include "sim/topology/region_model.hpp"
#include "sim/topology/topology.hpp"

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

/// The other end of a link, in four bytes, since links take most of the memory that relaying reads.
class RelayLink {
public:
    static constexpr unsigned neighbour_bits = 24;

    RelayLink(ParticipantId neighbour, std::uint8_t region)
        : bits_(static_cast<std::uint32_t>(region) << neighbour_bits | neighbour) {}

    [[nodiscard]] ParticipantId neighbour() const { return bits_ & ((1U << neighbour_bits) - 1); }
    [[nodiscard]] std::uint8_t region() const {
        return static_cast<std::uint8_t>(bits_ >> neighbour_bits);
    }

private:
    std::uint32_t bits_;
};

/// A participant's region, links, and way of receiving blocks. They are used together, so they lie
/// together in memory.
struct RelayProfile {
    std::uint32_t first_link =
        0;  ///< index of its first link; the last is before the next profile's
    std::uint8_t region = 0;
    bool compact = false;   ///< sends and reads compact blocks
    bool churning = false;  ///< comes and goes, so that its pool lacks more payments
};

/// How fast a block goes from one participant to another, in bits a second; 0: unlimited.
struct RelayRate {
    std::uint64_t upload_bps = 0;  ///< how fast it leaves the sender, which is busy until then
    std::uint64_t link_bps = 0;    ///< how fast it arrives: no faster than it leaves

    friend bool operator==(const RelayRate&, const RelayRate&) = default;
};

/// The network for relaying blocks: links, regions, latencies and bandwidths.
class RelayNetwork {
public:
    /// The topology comes from `resolved_network`.
    RelayNetwork(const Topology& topology, const Scenario& scenario);

    [[nodiscard]] std::uint32_t size() const {
        return static_cast<std::uint32_t>(profiles_.size() - 1);
    }
    [[nodiscard]] std::size_t link_count() const { return links_.size() / 2; }
    [[nodiscard]] std::span<const RelayLink> links_of(ParticipantId who) const {
        const std::uint32_t first = profiles_[who].first_link;
        return std::span{links_}.subspan(first, profiles_[who + 1].first_link - first);
    }
    [[nodiscard]] RelayProfile profile(ParticipantId who) const { return profiles_[who]; }

    /// The latency and bandwidth of each link; empty if they follow from the regions.
    [[nodiscard]] const RelayLinkValues& link_values() const { return link_values_; }
    /// The number in `link_values` of a participant's first link.
    [[nodiscard]] std::size_t first_link(ParticipantId who) const {
        return profiles_[who].first_link;
    }
    /// The latency laws from a region to each region, one way; only where they follow from regions.
    [[nodiscard]] std::span<const LatencyLaw> laws_from(std::uint8_t region) const {
        return std::span{laws_}.subspan(region * regions_, regions_);
    }

    /// Draws the latency of a message between two neighbours, in microseconds.
    [[nodiscard]] std::uint32_t draw_latency_us(ParticipantId from, ParticipantId to,
                                                Random& random) const {
        if (!link_values_.empty())
            return link_values_.latency(link_between(from, to)).draw_us(random);
        return laws_from(profiles_[from].region)[profiles_[to].region].draw_us(random);
    }
    /// Draws how much longer a message takes because of jitter and losses, in microseconds.
    [[nodiscard]] std::uint64_t draw_disturbance_us(Random& random) const {
        if (!disturbed_) return 0;
        return static_cast<std::uint64_t>(draw_disturbance(disturbance_, random).microseconds);
    }
    /// How fast a block goes between two neighbours: as fast as the link, or as the sender uploads
    /// and the receiver downloads.
    [[nodiscard]] RelayRate rate(ParticipantId from, ParticipantId to) const;

private:
    [[nodiscard]] std::size_t link_between(ParticipantId from, ParticipantId to) const;
    /// Returns false unless the regions and bandwidths of its ends tell each link's values.
    [[nodiscard]] bool tabulate_by_region(const Topology& topology, LatencyKind kind);
    void make_profiles(const Topology& topology, const RelaySettings& settings,
                       const Random& random);
    void link_participants(const Graph& graph);

    std::size_t regions_ = 0;
    std::vector<LatencyLaw> laws_;               ///< by sender's region and receiver's region
    std::vector<std::uint64_t> bandwidths_bps_;  ///< by sender's region and receiver's region
    std::vector<RelayProfile> profiles_;         ///< by participant, and one more as the end
    std::vector<RelayLink> links_;
    std::vector<ParticipantBandwidth> bandwidths_;  ///< by participant; may be empty
    RelayLinkValues link_values_;
    LinkQuality disturbance_;  ///< jitter and loss of all links
    bool disturbed_ = false;
};

}  // namespace bezant::sim
