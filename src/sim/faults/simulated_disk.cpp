// SPDX-License-Identifier: Apache-2.0
#include "sim/faults/simulated_disk.hpp"

#include <algorithm>

namespace bezant::sim {

Result<void, StorageError> SimulatedDisk::append(BlockIndex block) {
    const auto position = static_cast<std::uint32_t>(appended());
    const std::uint32_t offset = block.value - position;
    if (runs_.empty() || runs_.back().offset != offset) runs_.push_back({position, offset});
    ++runs_.back().end;
    return {};
}

// The tip need not be stored: a participant finds it again from the blocks in their order.
Result<void, StorageError> SimulatedDisk::sync(BlockIndex /*tip*/) {
    synced_ = appended();
    return {};
}

std::vector<BlockIndex> SimulatedDisk::blocks_between(std::size_t first, std::size_t end) const {
    std::vector<BlockIndex> blocks;
    for (const Run& run : runs_) {
        for (; first < std::min<std::size_t>(run.end, end); ++first)
            blocks.emplace_back(static_cast<std::uint32_t>(first) + run.offset);
    }
    return blocks;
}

Result<std::vector<BlockIndex>, StorageError> SimulatedDisk::load() {
    return blocks_between(0, synced_);
}

void SimulatedDisk::sync_first(std::size_t count) {
    synced_ = std::max(synced_, std::min(count, appended()));
}

void SimulatedDisk::crash() {
    while (runs_.size() > 1 && runs_[runs_.size() - 2].end >= synced_) runs_.pop_back();
    if (!runs_.empty()) runs_.back().end = static_cast<std::uint32_t>(synced_);
}

}  // namespace bezant::sim
