// SPDX-License-Identifier: Apache-2.0
#include "sim/links/link.hpp"

#include <algorithm>

namespace bezant::sim {

namespace {

/// After this many losses in a row a message gets through, so that a link that loses everything
/// does not stop the program.
constexpr int losses_max = 100;

}  // namespace

std::array<LinkQuality, 2> qualities_of(const LinkTraits& traits, const LinkSettings& settings,
                                        Random& random) {
    const Duration drawn{
        random.between(settings.latency_min.microseconds, settings.latency_max.microseconds)};
    const LinkBandwidth bandwidth = traits.bandwidth.value_or(both_ways(settings.bandwidth_bps));
    const LinkQuality from_low{.latency = traits.latency.value_or(drawn),
                               .jitter = settings.jitter,
                               .bandwidth_bps = bandwidth.from_low_bps,
                               .loss = settings.loss,
                               .retransmit_after = settings.retransmit_after};
    LinkQuality from_high = from_low;
    from_high.bandwidth_bps = bandwidth.from_high_bps;
    return {from_low, from_high};
}

Duration longest_delay(const Graph& graph, const LinkSettings& settings) {
    Duration longest{};
    for (std::size_t edge = 0; edge < graph.edges().size(); ++edge)
        longest = std::max(longest, graph.traits(edge).latency.value_or(settings.latency_max));
    return longest + settings.jitter;
}

Duration draw_disturbance(const LinkQuality& quality, Random& random) {
    Duration longer;
    if (quality.jitter > Duration{})
        longer = Duration{random.between(0, quality.jitter.microseconds)};
    for (int i = 0; quality.loss > 0 && i < losses_max; ++i) {
        if (!random.chance(quality.loss, one_million)) break;
        longer = longer + quality.retransmit_after;
    }
    return longer;
}

Duration serialisation_time(std::uint64_t bytes, std::uint64_t bandwidth_bps) {
    if (bandwidth_bps == 0) return {};
    constexpr std::uint64_t bits_per_byte = 8;
    constexpr std::uint64_t microseconds_per_second = 1'000'000;
    const std::uint64_t scaled = bytes * bits_per_byte * microseconds_per_second;
    return microseconds(static_cast<std::int64_t>((scaled + bandwidth_bps - 1) / bandwidth_bps));
}

Time Upload::send(Time leave, std::size_t bytes, std::uint64_t bandwidth_bps) {
    free_at_ = std::max(free_at_, leave) + serialisation_time(bytes, bandwidth_bps);
    return free_at_;
}

Time LinkDirection::send(Upload& upload, Time leave, std::size_t bytes, const LinkQuality& quality,
                         Random& random) {
    const Time left = upload.send(leave, bytes, quality.bandwidth_bps);
    const Duration latency =
        quality.law == nullptr ? quality.latency : Duration{quality.law->draw_us(random)};
    last_arrival_ = std::max(last_arrival_, left + latency + draw_disturbance(quality, random));
    return last_arrival_;
}

}  // namespace bezant::sim
