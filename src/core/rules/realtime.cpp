// SPDX-License-Identifier: Apache-2.0
#include "core/rules/realtime.hpp"

#include <algorithm>
#include <utility>

#include "core/rules/asert.hpp"
#include "core/rules/bounded.hpp"

namespace bezant {
namespace {

/// A block is overdue so many intervals after the future limit, so that a false time eases nothing.
constexpr std::int64_t overdue_intervals = 8;
/// A longer gap is slow. At a steady hash rate one block in twenty is.
constexpr std::int64_t slow_intervals = 3;
/// No loss of hash rate explains more doublings, so the gap was a pause.
constexpr std::int64_t pause_doublings = 64;
/// If so many blocks take less than so many intervals, the hash rate had not fallen. At the right
/// difficulty that happens in one trial of sixty.
constexpr std::int64_t trial_length = 6;
constexpr std::int64_t trial_intervals_min = 2;

std::int64_t doublings_at(std::int64_t gap, const Parameters& parameters) {
    constexpr std::int64_t target_bits = 256;
    const std::int64_t overdue = gap - overdue_gap(parameters);
    return overdue < 0 ? 0 : std::min(target_bits, 1 + overdue / parameters.block_interval_seconds);
}

/// The number of slow blocks whose mean doubling is taken. It grows with the half life, so that no
/// choice of times gains more than three blocks in an interval.
std::int64_t slow_run_length(const Parameters& parameters) {
    constexpr std::int64_t least = 8;
    const std::int64_t each = std::int64_t{3} * parameters.block_interval_seconds;
    return std::max(least, (parameters.half_life_seconds + each - 1) / each);
}

/// With this lag the target has reached the limit. More would only save up easy blocks.
std::int64_t lag_max(const Parameters& parameters) {
    const auto bits = [](CompactTarget target) -> std::int64_t {
        return target_from_compact(target).value_or(Uint256{}).bit_length();
    };
    return (bits(parameters.target_limit) - bits(parameters.first_target()) + 1) *
           parameters.half_life_seconds;
}

void add_slow_block(RealtimeState& state, std::int64_t gap, const Parameters& parameters) {
    const std::int64_t doublings = doublings_at(gap, parameters);
    std::int64_t& lag = state.slow_blocks == 0 ? state.lag : state.provisional_lag;
    if (doublings == 0) lag += gap - parameters.block_interval_seconds;
    state.doublings += doublings;
    state.trial_blocks = state.trial_seconds = 0;
    const std::int64_t run = slow_run_length(parameters);
    if (++state.slow_blocks % run == 0)
        state.provisional_lag +=
            std::exchange(state.doublings, 0) / run * parameters.half_life_seconds;
}

void add_usual_block(RealtimeState& state, std::int64_t gap, std::int64_t interval) {
    state.lag += gap - interval;
    state.slow_blocks = state.doublings = 0;
    state.trial_seconds += gap;
    if (++state.trial_blocks < trial_length) return;
    if (state.trial_seconds >= trial_intervals_min * interval) state.lag += state.provisional_lag;
    state = {.lag = state.lag};
}

}  // namespace

std::uint32_t realtime_future_seconds(std::uint32_t block_interval_seconds) {
    return static_cast<std::uint32_t>(
        std::clamp<std::uint64_t>(std::uint64_t{6} * block_interval_seconds, 15, 7'200));
}

std::int64_t overdue_gap(const Parameters& parameters) {
    return parameters.future_seconds_max + overdue_intervals * parameters.block_interval_seconds;
}

RealtimeState state_after(RealtimeState state, std::int64_t gap, const Parameters& parameters) {
    if (parameters.schedule == TargetSchedule::bounded)
        return {.lag = bounded_lag_after(state.lag, gap, parameters)};
    const std::int64_t interval = parameters.block_interval_seconds;
    if (doublings_at(gap, parameters) > pause_doublings) return state;
    if (gap > slow_intervals * interval) {
        add_slow_block(state, gap, parameters);
    } else {
        add_usual_block(state, std::max<std::int64_t>(gap, 0), interval);
    }
    state.lag = std::min(state.lag, lag_max(parameters));
    return state;
}

CompactTarget realtime_target(const RealtimeState& state, std::int64_t gap,
                              const Parameters& parameters) {
    const std::int64_t eased = doublings_at(gap, parameters) * parameters.half_life_seconds;
    return asert_target({.anchor = parameters.first_target(),
                         .limit = parameters.target_limit,
                         .ideal_seconds = 0,
                         .half_life_seconds = parameters.half_life_seconds},
                        {.time_delta = state.lag + state.provisional_lag + eased});
}

Duration template_age_max(Duration usual, const Parameters& parameters) {
    if (!counts_gaps(parameters.schedule)) return usual;
    return std::min(usual, seconds(parameters.block_interval_seconds));
}

}  // namespace bezant
