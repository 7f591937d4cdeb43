// SPDX-License-Identifier: Apache-2.0
#include "node/stratum/work_source.hpp"

#include <algorithm>

#include "node/stratum/limits.hpp"

namespace bezant::stratum {

void WorkSource::forget_old_tip() {
    const BlockIndex tip = node_.participant().chain().tip();
    if (tip == tip_) return;
    tip_ = tip;
    issued_.clear();
}

const WorkSource::Issued& WorkSource::current() {
    forget_old_tip();
    if (issued_.empty()) return renew();
    const Duration age = node_.now() - issued_.back().made_at;
    const bool is_fresh = age >= Duration{} && age < work_age_max && set_time_ == set_time();
    return is_fresh ? issued_.back() : renew();
}

const WorkSource::Issued& WorkSource::renew() {
    forget_old_tip();
    set_time_ = set_time();
    if (issued_.size() >= works_max) issued_.pop_front();
    const std::uint32_t time_min = node_.archive().context_of(tip_).median_time_past + 1;
    Block block = node_.participant().next_block(node_.now(), {.paid = {}, .shape = shape_});
    return issued_.emplace_back(
        next_number_++, std::make_shared<const BlockWork>(std::move(block), time_min), node_.now());
}

std::shared_ptr<const BlockWork> WorkSource::find(std::uint64_t number) {
    forget_old_tip();
    const auto found = std::ranges::find(issued_, number, &Issued::number);
    return found == issued_.end() ? nullptr : found->work;
}

}  // namespace bezant::stratum
