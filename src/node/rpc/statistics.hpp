// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <string_view>

namespace bezant::rpc {

/// Counts the calls of each method, by outcome.
class Statistics {
public:
    struct Counts {
        std::uint64_t good = 0;
        std::uint64_t refused = 0;
    };

    /// `method` is the name of a method, or one of a few names for malformed requests. It must
    /// outlive this object.
    void count(std::string_view method, bool good) {
        Counts& counts = by_method_[method];
        ++(good ? counts.good : counts.refused);
    }

    [[nodiscard]] const std::map<std::string_view, Counts>& by_method() const { return by_method_; }

    /// Bytes that were exchanged with peers.
    struct Traffic {
        std::uint64_t sent = 0;
        std::uint64_t received = 0;
    };
    /// With peers that are no longer connected.
    Traffic gone_peers;

private:
    std::map<std::string_view, Counts> by_method_;
};

}  // namespace bezant::rpc
