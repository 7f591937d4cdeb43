// SPDX-License-Identifier: Apache-2.0
#include "core/chain/tables/violation_table.hpp"

#include <utility>

#include "core/chain/parent_violations.hpp"

namespace bezant {

void ViolationTable::mark_invalid(BlockIndex block, Rejection rejection) {
    rejections_.push_back(std::move(rejection));
    set(block, static_cast<Verdict>(rejections_.size() - 1 + first_violation));
}

// All descendants of an invalid block share one rejection, so a long branch on it costs one text.
void ViolationTable::inherit_violation(BlockIndex block, BlockIndex parent,
                                       const BlockHash& parent_hash) {
    if (known_violation(parent)->reason == Reason::invalid_parent) {
        set(block, verdicts_[parent.value]);
    } else {
        mark_invalid(block, invalid_parent(parent_hash));
    }
}

void ViolationTable::set(BlockIndex block, Verdict verdict) {
    if (block.value >= verdicts_.size()) verdicts_.resize(block.value + std::size_t{1});
    verdicts_[block.value] = verdict;
}

}  // namespace bezant
