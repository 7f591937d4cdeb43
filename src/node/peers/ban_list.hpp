// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <vector>

#include "node/running_node.hpp"
#include "node/store/database.hpp"

namespace bezant::node {

/// Returns whether misconduct of this kind bans the peer's host: no honest peer does it. A host
/// that several peers may share, such as this machine, is never banned; only the connection ends.
[[nodiscard]] bool deserves_ban(const Host& host, Misconduct why);

/// The banned hosts. The list is stored in the node's database and survives a restart.
class BanList {
public:
    /// Reads the bans that the database holds. The database must outlive the list.
    explicit BanList(store::Database& database);

    /// Bans a host, in place of any earlier ban of it, and removes expired bans.
    void ban(const Host& host, Time now, Duration length);
    /// Lifts a ban. Returns false if the host was not banned.
    bool lift(const Host& host);

    [[nodiscard]] bool contains(const Host& host, Time now) const;
    /// Returns the bans that have not expired, ordered by host.
    [[nodiscard]] std::vector<BanReport> all(Time now) const;

private:
    /// Whole seconds since 1970.
    struct Span {
        std::uint64_t since = 0;
        std::uint64_t until = 0;
    };

    void remove_expired(Time now);

    store::Database& database_;
    std::map<Host, Span> bans_;
};

}  // namespace bezant::node
