// SPDX-License-Identifier: Apache-2.0
#include "sim/links/obstacles.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/check.hpp"
#include "sim/results/wording.hpp"

namespace bezant::sim {

bool Obstacles::is_partitioned(Edge pair) const {
    return std::ranges::any_of(partitions_,
                               [&](const auto& side) { return side[pair.low] != side[pair.high]; });
}

void Obstacles::heal(const std::vector<bool>& side) {
    if (side.empty()) return partitions_.clear();
    CHECK(has_partition(side), "there is such a partition");
    partitions_.erase(std::ranges::find(partitions_, side));
}

bool Obstacles::has_partition(const std::vector<bool>& side) const {
    return side.empty() ? !partitions_.empty() : std::ranges::count(partitions_, side) > 0;
}

void Obstacles::add_link(EdgeIndex link) {
    if (link >= links_.size()) links_.resize(link + 1);
    links_[link] = {};
}

Sentence Obstacles::describe(EdgeIndex link, Edge ends) const {
    const auto [low, high] = ends;
    const auto dropped = [](ParticipantId who, ParticipantId whom, Misconduct why) {
        return sentence("{} has dropped {} for {}", named(who), named(whom), to_text(why));
    };
    const Sentence both = named(std::array{low, high});
    if (is_partitioned(ends)) return sentence("a partition lies between {}", both);
    if (cuts_.contains(ends)) return sentence("the link of {} is cut", both);
    const auto& refusals = links_[link].refusals;
    if (refusals[0]) return dropped(low, high, *refusals[0]);
    if (refusals[1]) return dropped(high, low, *refusals[1]);
    return "nothing";
}

}  // namespace bezant::sim
