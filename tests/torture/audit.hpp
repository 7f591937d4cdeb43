// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <string>

#include "tests/torture/world.hpp"

namespace bezant::torture {

/// Compares what nodes say of coins, wallets, index, peers and bans with a recount of their blocks,
/// during the faults and after them.
class Audit {
public:
    explicit Audit(World& world);

    /// Checks all nodes after they have agreed, and returns the recount of their chain.
    Recount check_all();

private:
    /// Returns nothing if the node ended, or its tip moved, meanwhile.
    std::optional<Recount> check(Node& node);
    void check_coins(const Node& node, const Answer& set, const Recount& recount);
    void check_ban(Node& node);

    World& world_;
    std::map<std::string, std::string> hash_of_coins_;  ///< by tip
    std::map<const Node*, std::uint64_t> has_banned_;   ///< how many stores it had lost by then
};

}  // namespace bezant::torture
