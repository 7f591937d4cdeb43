// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/summary.hpp"

namespace bezant::sim {

/// The results of a run in which participants only relay blocks; docs/output.md explains each
/// field.
struct RelaySummary {
    std::string scenario;
    std::uint64_t seed = 0;
    std::string digest;
    std::uint32_t participants = 0;
    std::uint64_t links = 0;
    Duration virtual_time;
    std::uint64_t events = 0;
    Summary::Blocks blocks;
    /// Over all main-chain blocks and all participants.
    Summary::Propagation propagation;
    Duration propagation_mean;
    struct SpreadPoint {
        std::uint32_t share_ppm = 0;  ///< this share of all samples
        Duration within;              ///< took at most this long
    };
    std::vector<SpreadPoint> spread;  ///< `propagation` in more detail, with rising shares
    /// Medians over main-chain blocks of the time until half, or nine in ten, of all participants
    /// have the block.
    Duration half;
    Duration nine_tenths;
    /// The share of stale blocks that theory expects for blocks that spread in this way and are
    /// found at this rate (chain_growth.hpp).
    double stale_share_expected = 0;

    ChainFigures chain{};
    std::optional<AttackOutcome> attack{};
    std::vector<Deviation> deviations{};  ///< as in Summary
};

}  // namespace bezant::sim
