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
    const Duration age_max = template_age_max(work_age_max, node_.archive().parameters());
    const bool is_fresh = age >= Duration{} && age < age_max && set_time_ == set_time();
    return is_fresh ? issued_.back() : renew();
}

const WorkSource::Issued& WorkSource::renew() {
    forget_old_tip();
    set_time_ = set_time();
    if (issued_.size() >= works_max) issued_.pop_front();
    Block block = node_.participant().next_block(node_.now(), {.paid = {}, .shape = shape_});
    const Parameters& rules = node_.archive().parameters();
    const ParentContext parent = node_.archive().context_of(tip_);
    const bool is_eased = block.header.target != next_target(parent, rules);
    const auto time_min =
        is_eased ? block.header.time : static_cast<std::uint32_t>(earliest_time(parent, rules));
    return issued_.emplace_back(
        next_number_++, std::make_shared<const BlockWork>(std::move(block), time_min), node_.now());
}

std::shared_ptr<const BlockWork> WorkSource::find(std::uint64_t number) {
    forget_old_tip();
    const auto found = std::ranges::find(issued_, number, &Issued::number);
    return found == issued_.end() ? nullptr : found->work;
}

}  // namespace bezant::stratum
