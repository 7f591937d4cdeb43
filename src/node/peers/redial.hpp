// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <boost/asio/steady_timer.hpp>
#include <optional>
#include <utility>

#include "core/base/time.hpp"
#include "core/participant/event.hpp"
#include "node/peers/peer_name.hpp"

namespace bezant::node {

/// Delays between attempts to connect to an address. The delay doubles after each failed attempt or
/// short connection, and starts over after a lasting one.
struct RedialDelays {
    Duration first = seconds(1);
    Duration longest = seconds(60);
    /// A connection of at least this length counts as lasting. It is short because connections over
    /// bad links are short, too; otherwise a link that was down for a while would hardly be used
    /// after it recovers.
    Duration lasting = seconds(5);
    /// The longest delay while nothing answers at the address.
    Duration unanswered = seconds(60);
};

/// The current delay for one address.
class RedialPace {
public:
    explicit RedialPace(const RedialDelays& delays) : delays_(delays), next_(delays.first) {}

    /// Returns how long to wait before the next attempt. `stood` is how long the last connection
    /// existed, or nothing if the attempt failed.
    Duration delay_after(std::optional<Duration> stood) {
        if (stood && *stood >= delays_.lasting) next_ = delays_.first;
        return std::exchange(next_, std::min(next_ * 2, delays_.longest));
    }

private:
    RedialDelays delays_;
    Duration next_;
};

/// An address to which a connection is kept up.
struct Redial {
    Redial(const boost::asio::any_io_executor& executor, PeerName where)
        : name(std::move(where)), timer(executor) {}

    PeerName name;
    std::optional<PeerId> peer;       ///< set while connected
    bool is_unanswered = false;       ///< in the last attempt
    bool is_over = false;             ///< no further attempts are wanted
    boost::asio::steady_timer timer;  ///< cancelled when a member above changes
};

}  // namespace bezant::node
