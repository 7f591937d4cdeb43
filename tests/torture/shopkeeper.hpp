// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <set>

#include "tests/torture/world.hpp"

namespace bezant::torture {

/// A member of a term who runs the shop of docs/wallet.md, pays dues, and has bad luck with the
/// wallet. Each function needs a network that mines.
class Shopkeeper {
public:
    explicit Shopkeeper(World& world)
        : world_(world),
          node_(world.nodes[2]),
          miner_(world.nodes[1]),
          coin_(*world.plan.coin_of_customer) {}

    /// Loses the machine, and takes an order as soon as the new one answers.
    void restore_from_words();
    /// Puts an old database back after a crash: as the manual says, or by copying it.
    void put_backup_back();
    /// Pays, and switches off before the payment is confirmed.
    void pay_and_leave();
    /// Starts alone, does what the wallet advises or loses patience, and orders the payment again.
    void return_alone();
    /// Checks that no dues were paid twice.
    void check(const Recount& recount) const;

private:
    void sell();
    [[nodiscard]] bool is_paid(const std::string& address);
    void await(std::string_view failure, const std::function<bool()>& is_so) const;
    void restart(std::function<void()> between);
    Answer pay_dues();

    World& world_;
    Node& node_;
    Node& miner_;
    test::Spend coin_;  ///< of the only customer
    std::set<std::string> paid_addresses_;
    std::vector<PublicKeyHash> dues_;  ///< each has a payee of its own
    std::string last_dues_;            ///< the id of the payment, if it was confirmed
};

}  // namespace bezant::torture
