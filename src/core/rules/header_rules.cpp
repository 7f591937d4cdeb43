// SPDX-License-Identifier: Apache-2.0
#include "core/rules/header_rules.hpp"

#include <algorithm>
#include <array>
#include <limits>

#include "core/base/check.hpp"
#include "core/rules/asert.hpp"
#include "core/rules/refusal.hpp"

namespace bezant {

namespace {

constexpr std::uint32_t block_version = 1;

std::uint32_t period_blocks(const Parameters& parameters) {
    return std::max(2U, parameters.half_life_seconds / parameters.block_interval_seconds);
}

/// Bitcoin's rule, with its flaw: the time between two periods counts for neither.
CompactTarget retargeted(const ParentContext& parent, const Parameters& parameters) {
    if (next(parent.height).value % period_blocks(parameters) != 0) return parent.target;
    constexpr std::int64_t step_max = 4;
    const std::int64_t planned = parameters.half_life_seconds;
    const auto took = static_cast<std::uint64_t>(
        std::clamp(std::int64_t{parent.time} - std::int64_t{parent.period_time}, planned / step_max,
                   planned * step_max));
    const auto before = target_from_compact(parent.target);
    const auto limit = target_from_compact(parameters.target_limit);
    CHECK(before && limit, "the targets of a valid block and of a network are well formed");
    // The product of target and time may need more than 256 bits, so the remainder goes apart.
    const Uint256 whole = *before / Uint256{parameters.half_life_seconds};
    const Uint256 rest = *before - checked_multiply(whole, parameters.half_life_seconds).value();
    const Uint256 of_rest =
        checked_multiply(rest, took).value() / Uint256{parameters.half_life_seconds};
    const Uint256 of_whole = checked_multiply(whole, took).value_or(Uint256::max());
    return compact_from_target(
        std::clamp(checked_add(of_whole, of_rest).value_or(*limit), Uint256{1}, *limit));
}

/// An overdue block need not take all its easing, so a mining program may move the time forward.
Result<void, Rejection> check_target(const BlockHeader& header, const ParentContext& parent,
                                     const Parameters& parameters) {
    const CompactTarget usual = next_target(parent, parameters);
    if (header.target == usual) return {};
    const CompactTarget easiest = easiest_target(parent, header.time, parameters);
    const auto target = target_from_compact(header.target);
    if (target > target_from_compact(usual) && target <= target_from_compact(easiest)) return {};
    return refuse(Reason::wrong_target, shown(header.target),
                  shown(usual) + (easiest == usual ? "" : " to " + shown(easiest)));
}

}  // namespace

Height period_start(Height height, const Parameters& parameters) {
    return Height{height.value - height.value % period_blocks(parameters)};
}

CompactTarget next_target(const ParentContext& parent, const Parameters& parameters) {
    if (parameters.schedule == TargetSchedule::fixed) return parameters.first_target();
    if (parameters.schedule == TargetSchedule::retarget) return retargeted(parent, parameters);
    if (parameters.schedule == TargetSchedule::realtime)
        return realtime_target(parent.realtime, 0, parameters);
    if (parameters.schedule == TargetSchedule::bounded)
        return realtime_target({.lag = parent.realtime.lag}, 0, parameters);
    const AsertRule rule{.anchor = parameters.first_target(),
                         .limit = parameters.target_limit,
                         .ideal_seconds = parameters.block_interval_seconds,
                         .half_life_seconds = parameters.half_life_seconds};
    // The specification counts from the time of the anchor's parent. Genesis has none, so its own
    // time is taken.
    const std::int64_t time_delta =
        std::int64_t{parent.time} - std::int64_t{parameters.genesis.header.time};
    return asert_target(rule, {.time_delta = time_delta, .height_delta = parent.height.value});
}

CompactTarget easiest_target(const ParentContext& parent, std::uint32_t time,
                             const Parameters& parameters) {
    if (parameters.schedule != TargetSchedule::realtime) return next_target(parent, parameters);
    return realtime_target(parent.realtime, std::int64_t{time} - parent.time, parameters);
}

std::int64_t earliest_time(const ParentContext& parent, const Parameters& parameters) {
    if (parameters.is_signed()) return 0;
    if (counts_gaps(parameters.schedule)) return parent.time;
    return std::int64_t{parent.median_time_past} + 1;
}

std::uint32_t median_time(std::span<const std::uint32_t> times) {
    CHECK(!times.empty(), "a median is taken over at least one block");
    CHECK(times.size() <= median_time_blocks, "a median is taken over at most 11 blocks");
    std::array<std::uint32_t, median_time_blocks> sorted{};
    sorted.fill(std::numeric_limits<std::uint32_t>::max());  // unused places stay at the end
    std::ranges::copy(times, sorted.begin());
    std::ranges::sort(sorted);
    return sorted[times.size() / 2];
}

Result<void, Rejection> check_header_work(const BlockHeader& header, const Parameters& parameters) {
    if (header.version != block_version)
        return refuse(Reason::unknown_block_version, shown(header.version), shown(block_version));
    const auto target = target_from_compact(header.target);
    if (!target) {
        return refuse(Reason::malformed_target, shown(header.target),
                      "the canonical form of a positive number");
    }
    if (parameters.proof_of_work == ProofOfWork::searched) {
        const BlockHash hash = block_hash(header);
        if (!meets_target(hash, *target))
            return refuse(Reason::insufficient_work, "hash " + shown(hash),
                          "at most " + to_hex_reversed(target->to_little_endian()));
    }
    const auto limit = target_from_compact(parameters.target_limit);
    CHECK(limit, "a network's easiest target is well formed");
    if (*target > *limit) {
        return refuse(Reason::wrong_target, shown(header.target),
                      "no easier than " + shown(parameters.target_limit));
    }
    return {};
}

Result<void, Rejection> check_header(const BlockHeader& header, const ParentContext& parent,
                                     const Parameters& parameters) {
    if (auto work = check_header_work(header, parameters); !work) return work;
    if (auto target = check_target(header, parent, parameters); !target) return target;
    if (const std::int64_t earliest = earliest_time(parent, parameters); header.time < earliest)
        return refuse(Reason::time_too_early, shown(header.time),
                      "above " + std::to_string(earliest - 1));
    return {};
}

Result<void, Rejection> check_header_clock(const BlockHeader& header, Time now,
                                           const Parameters& parameters) {
    const std::int64_t latest = latest_time(now, parameters);
    if (std::int64_t{header.time} > latest) {
        return refuse(Reason::time_too_late, shown(header.time),
                      "at most " + std::to_string(latest));
    }
    return {};
}

}  // namespace bezant
