// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

#include "core/participant/addresses/network_address.hpp"
#include "core/participant/limits.hpp"

namespace bezant {

/// Addresses that are not dialled again, because a peer there misbehaved, or because they are our
/// own. When there are too many, the oldest is forgotten.
class ShunnedAddresses {
public:
    void add(const NetworkAddress& address) {
        if (contains(address)) return;
        if (addresses_.size() >= shunned_addresses_max) addresses_.erase(addresses_.begin());
        addresses_.push_back(address);
    }
    [[nodiscard]] bool contains(const NetworkAddress& address) const {
        return std::ranges::find(addresses_, address) != addresses_.end();
    }
    [[nodiscard]] std::size_t memory_bytes() const {
        return addresses_.capacity() * sizeof(NetworkAddress);
    }

private:
    std::vector<NetworkAddress> addresses_;
};

}  // namespace bezant
