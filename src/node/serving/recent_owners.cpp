// SPDX-License-Identifier: Apache-2.0
#include "node/serving/recent_owners.hpp"

#include <algorithm>

#include "node/serving/limits.hpp"

namespace bezant::serving {

Height RecentOwners::tip() const {
    return Height{forgotten_.value + static_cast<std::uint32_t>(blocks_.size())};
}

void RecentOwners::add_block(std::span<const PublicKeyHash> owners) {
    std::vector<std::size_t>& added = blocks_.emplace_back();
    for (const PublicKeyHash& owner : owners) {
        added.push_back(DigestHasher{}(owner));
        last_heights_[added.back()] = tip();
    }
    owner_count_ += added.size();
    while (blocks_.size() > recent_blocks_max || owner_count_ > recent_owners_max) {
        forgotten_ = next(forgotten_);
        for (const std::size_t owner : blocks_.front()) {
            const auto last = last_heights_.find(owner);
            if (last != last_heights_.end() && last->second == forgotten_)
                last_heights_.erase(last);
        }
        owner_count_ -= blocks_.front().size();
        blocks_.pop_front();
    }
}

bool RecentOwners::concerns(std::span<const PublicKeyHash> owners, Height above) const {
    return std::ranges::any_of(owners, [&](const PublicKeyHash& owner) {
        const auto last = last_heights_.find(DigestHasher{}(owner));
        return last != last_heights_.end() && last->second > above;
    });
}

}  // namespace bezant::serving
