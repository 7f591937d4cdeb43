// SPDX-License-Identifier: Apache-2.0
#include "core/chain/header_validator.hpp"

#include <cstddef>
#include <cstdint>
#include "core/chain/recent_headers.hpp"

namespace bezant {

const Rejection* HeaderValidator::violation(BlockIndex block) {
    return violations_.violation(block, blocks_, [this](BlockIndex next) {
        return check(blocks_[next].header, blocks_[next].parent);
    });
}

Result<void, Rejection> HeaderValidator::check(const BlockHeader& header, BlockIndex parent) const {
    return check_header(header, context_of(parent), parameters_);
}

ParentContext HeaderValidator::context_of(BlockIndex parent) const {
    return RecentHeaders{parent, blocks_, realtime_after(parent), parameters_}.context();
}

// A parent has a lower index than its children.
RealtimeState HeaderValidator::realtime_after(BlockIndex block) const {
    if (!counts_gaps(parameters_.schedule)) return {};
    while (realtime_.size() <= block.value) {
        const BlockNode& node = blocks_[BlockIndex{static_cast<std::uint32_t>(realtime_.size())}];
        const std::int64_t gap = std::int64_t{node.header.time} - blocks_[node.parent].header.time;
        realtime_.push_back(state_after(realtime_[node.parent.value], gap, parameters_));
    }
    return realtime_[block.value];
}

}  // namespace bezant
