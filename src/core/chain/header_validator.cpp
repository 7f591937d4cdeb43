// SPDX-License-Identifier: Apache-2.0
#include "core/chain/header_validator.hpp"

#include <array>
#include <cstddef>
#include <cstdint>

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
    std::array<std::uint32_t, median_time_blocks> times{};
    std::size_t count = 0;
    for (BlockIndex block = parent; block != no_block && count < times.size();
         block = blocks_[block].parent)
        times[count++] = blocks_[block].header.time;
    return {.height = blocks_[parent].height,
            .time = blocks_[parent].header.time,
            .median_time_past = median_time({times.data(), count})};
}

}  // namespace bezant
