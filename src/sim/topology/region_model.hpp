// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

constexpr std::size_t regions_max = 256;
constexpr std::size_t outbound_links_max = 1000;
constexpr std::uint32_t pool_links_max = 1'000'000;

/// A part of the world whose participants have similar connections.
struct Region {
    std::string name;
    std::uint32_t share_ppm = 0;   ///< of all participants, in millionths
    std::uint64_t upload_bps = 0;  ///< the median, if participants differ
    std::uint64_t download_bps = 0;
    /// Evenly spaced quantiles of what participants upload and download, in ascending order; empty:
    /// all have the same.
    std::vector<std::uint64_t> upload_quantiles_bps{};
    std::vector<std::uint64_t> download_quantiles_bps{};

    friend bool operator==(const Region&, const Region&) = default;
};

/// Returns the bandwidth of a link from one region to another: what the sender uploads or the
/// receiver downloads, whichever is less.
[[nodiscard]] inline std::uint64_t bandwidth_between(const Region& sender, const Region& receiver) {
    return std::min(sender.upload_bps, receiver.download_bps);
}

/// Mining pools, which are better connected than other participants.
struct PoolModel {
    std::vector<std::uint32_t> regions;  ///< of each pool; the pools are the first participants
    std::uint64_t bandwidth_bps = 0;     ///< upload and download of each pool
    std::uint32_t links = 0;             ///< of each pool, those with the other pools included

    friend bool operator==(const PoolModel&, const PoolModel&) = default;
};

/// The regions of the world, their distances, and how many links participants open.
struct RegionModel {
    std::vector<Region> regions;  ///< at least one; their shares add up to one million
    /// One way, between regions i and j at index i * regions + j.
    std::vector<Duration> mean_latency;
    /// At index i, the chance in millionths that a participant opens at most i + 1 links.
    std::vector<std::uint32_t> outbound_links_cdf_ppm;
    PoolModel pools{};                    ///< may be none
    std::vector<std::string> warnings{};  ///< one for each unknown key of its file

    [[nodiscard]] Duration latency(std::uint32_t from, std::uint32_t to) const {
        return mean_latency[from * regions.size() + to];
    }

    friend bool operator==(const RegionModel&, const RegionModel&) = default;
};

/// Reads a model from TOML. Its keys are `regions` (names), by region `region_share` (fractions of
/// 1), `latency_ms` (rows and columns by region; the same both ways), `download_bps` and
/// `upload_bps` (numbers, or lists of quantiles), and `outbound_degree_cdf`. `pool_regions`,
/// `pool_bps` and `pool_links` may follow. Other keys give `warnings`. data/internet_2019.toml and
/// data/gervais_2016.toml are examples. An error names `source`, the line, the key and what is
/// expected.
[[nodiscard]] Result<RegionModel> regions_from_toml(std::string_view text,
                                                    std::string_view source = "regions");

}  // namespace bezant::sim
