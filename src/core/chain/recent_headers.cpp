// SPDX-License-Identifier: Apache-2.0
#include "core/chain/recent_headers.hpp"

namespace bezant {

RecentHeaders::RecentHeaders(const Parameters& parameters)
    : target_(parameters.first_target()),
      period_time_(parameters.genesis.header.time),
      times_{parameters.genesis.header.time} {}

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
    if (period_start(height_, parameters) == height_) period_time_ = header.time;
    if (parameters.schedule == TargetSchedule::realtime)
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

}  // namespace bezant
