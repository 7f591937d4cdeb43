// SPDX-License-Identifier: Apache-2.0
#include "core/chain/recent_headers.hpp"

#include <algorithm>
#include <array>

namespace bezant {

namespace {

constexpr std::array realtime_members{&RealtimeState::lag,          &RealtimeState::provisional_lag,
                                      &RealtimeState::slow_blocks,  &RealtimeState::doublings,
                                      &RealtimeState::trial_blocks, &RealtimeState::trial_seconds};

}  // namespace

RecentHeaders::RecentHeaders(const Parameters& parameters)
    : target_(parameters.first_target()), times_{parameters.genesis.header.time} {
    if (parameters.schedule == TargetSchedule::retarget) period_time_ = times_.front();
}

RecentHeaders::RecentHeaders(BlockIndex last, const BlockTree& blocks,
                             const RealtimeState& realtime, const Parameters& parameters)
    : height_(blocks[last].height), target_(blocks[last].header.target), realtime_(realtime) {
    for (BlockIndex block = last; block != no_block && times_.size() < times_.capacity();
         block = blocks[block].parent)
        times_.push_back(blocks[block].header.time);
    if (parameters.schedule == TargetSchedule::retarget)
        period_time_ = blocks[blocks.ancestor(last, period_start(height_, parameters))].header.time;
}

void RecentHeaders::add(const BlockHeader& header, const Parameters& parameters) {
    height_ = next(height_);
    target_ = header.target;
    if (parameters.schedule == TargetSchedule::retarget &&
        period_start(height_, parameters) == height_)
        period_time_ = header.time;
    if (counts_gaps(parameters.schedule))
        realtime_ = state_after(realtime_, std::int64_t{header.time} - times_.front(), parameters);
    if (times_.size() == times_.capacity()) times_.pop_back();
    times_.insert(times_.begin(), header.time);
}

ParentContext RecentHeaders::context() const {
    return {.height = height_,
            .time = times_.front(),
            .median_time_past = median_time({times_.data(), times_.size()}),
            .target = target_,
            .period_time = period_time_,
            .realtime = realtime_};
}

void RecentHeaders::encode(Encoder& out) const {
    out.u32(height_.value);
    out.u32(target_.value);
    out.u32(period_time_);
    for (const auto member : realtime_members)
        out.u64(static_cast<std::uint64_t>(realtime_.*member));
    out.size(times_.size());
    for (const std::uint32_t time : times_) out.u32(time);
}

RecentHeaders RecentHeaders::decode(Decoder& in) {
    RecentHeaders recent;
    recent.height_ = Height{in.u32("height")};
    if (recent.height_.value > INT32_MAX) in.fail(DecodeReason::bad_value, "height");
    recent.target_ = CompactTarget{in.u32("target")};
    if (!target_from_compact(recent.target_)) in.fail(DecodeReason::bad_value, "target");
    recent.period_time_ = in.u32("period time");
    for (const auto member : realtime_members) {
        const auto value = static_cast<std::int64_t>(in.u64("schedule"));
        const bool is_lag =
            member == &RealtimeState::lag || member == &RealtimeState::provisional_lag;
        constexpr std::int64_t most = std::int64_t{1} << 44U;
        if (value > (is_lag ? most : UINT32_MAX) || value < (is_lag ? -most : 0))
            in.fail(DecodeReason::bad_value, "schedule");
        recent.realtime_.*member = value;
    }
    const std::uint64_t count = in.number("time count", median_time_blocks);
    if (count == 0) in.fail(DecodeReason::bad_value, "time count");
    recent.times_.resize(static_cast<std::size_t>(std::max<std::uint64_t>(count, 1)));
    for (std::uint32_t& time : recent.times_) time = in.u32("time");
    return recent;
}

}  // namespace bezant
