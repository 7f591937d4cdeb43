// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace bezant::rpc {

/// What calls and metrics can learn of a node's server of light wallets (node/serving).
class ServedWallets {
public:
    ServedWallets() = default;
    ServedWallets(const ServedWallets&) = delete;
    ServedWallets& operator=(const ServedWallets&) = delete;
    virtual ~ServedWallets() = default;

    struct Counts {
        std::size_t connections = 0;
        std::size_t waiting = 0;     ///< requests that wait for news
        std::uint64_t answered = 0;  ///< requests that have had their turn
        std::uint64_t busy = 0;      ///< requests that have waited for it in vain
    };
    [[nodiscard]] virtual Counts counts() const = 0;

    /// Returns an invitation with a recent checkpoint for each URL of the server, the best first.
    /// There is at least one. One with the URL of the club's page comes before them.
    [[nodiscard]] virtual std::vector<std::string> invitations() const = 0;
    /// Returns the link that opens the treasurer's desk: with https, or else on loopback. It is
    /// empty if the server has neither, or the network has no treasurer.
    [[nodiscard]] virtual std::string desk_link() const { return {}; }
};

}  // namespace bezant::rpc
