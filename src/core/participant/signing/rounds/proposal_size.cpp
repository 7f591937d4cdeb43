// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/rounds/proposal_size.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace bezant {

namespace {

constexpr std::size_t small_block_bytes = 2 * ProposalSize::least_bytes;

}  // namespace

void ProposalSize::note_other(std::size_t bytes, Duration took) {
    if (!base_ && bytes <= small_block_bytes && took > Duration{}) base_ = took;
}

void ProposalSize::note_own(std::size_t bytes, Duration took, bool was_decided) {
    if (took < Duration{}) return;        // the clock was set back
    took = std::min(took, seconds(600));  // so that no product overflows
    // The base rises only after two slow small blocks, because one may have met an outage.
    const bool is_small = bytes <= small_block_bytes;
    const Duration before = (is_small ? std::exchange(last_small_, took) : base_).value_or(took);
    const std::int64_t base = base_.emplace(std::min(before, took)).microseconds;
    // A height should take three quarters of a round. Where votes alone need more than half of
    // that, a block may take as long as they do.
    const std::int64_t allowed = std::max(round_timeout_.microseconds * 3 / 4 - base, base);
    const std::int64_t transfer = took.microseconds - base;
    const auto scaled = [&](std::int64_t times, std::int64_t by) {
        return static_cast<std::size_t>(static_cast<std::int64_t>(bytes) * times / by);
    };
    if (transfer > allowed) {
        if (!is_small) limit_ = std::clamp(scaled(allowed, transfer), least_bytes, limit_);
    } else if (was_decided) {
        // The base is only an estimate, so growth is fast only while size makes no difference.
        const bool is_free = std::abs((took - before).microseconds) < allowed / 8;
        const std::size_t fitting = scaled(base + allowed, took.microseconds + 1);
        limit_ = std::max(limit_, is_free ? 4 * bytes : std::min(fitting, 4 * bytes));
    }
}

}  // namespace bezant
