// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "node/serving/pause.hpp"
#include "node/serving/recent_owners.hpp"
#include "wallet/light/messages.hpp"

namespace bezant::serving {

/// Says until when a request waits, unless news for its owners comes first.
struct Hold {
    Clock::time_point end{};
    Clock::time_point end_after_block{};  ///< once a block of other people has come
};

/// Decides when one request for news is answered. On a signed network each payment makes a block,
/// and no block adds a confirmation. So the server tells a wallet of other people's blocks only
/// once in `others_blocks_hold`, and meanwhile listens for the wallet's own payments.
class NewsTiming {
public:
    explicit NewsTiming(Clock::time_point asked_at) : asked_at_(asked_at) {}

    /// Returns how long to hold back `status`, which is the present reply to the question. `told`
    /// has the ids of its payments. An end that is not after `now` means to answer.
    [[nodiscard]] Hold hold(const light::GetStatus& question, const light::Status& status,
                            const std::vector<TransactionId>& told, const RecentOwners& recent,
                            Clock::time_point now);

private:
    Clock::time_point asked_at_;
    std::optional<Clock::time_point> payment_seen_at_;
};

}  // namespace bezant::serving
