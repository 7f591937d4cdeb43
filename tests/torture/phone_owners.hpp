// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/torture/phone_audit.hpp"

namespace bezant::torture {

/// The owners of light wallets. They are paid, pay and repeat their orders, and their phones sleep,
/// restart, lose their storage and lose servers.
class PhoneOwners {
public:
    explicit PhoneOwners(World& world);

    void wake_all();
    /// Gives up the payments that a wallet no longer offers, and makes those orders again.
    void follow_advice();
    /// Says what keeps a wallet from being complete at this tip; nothing if all are.
    [[nodiscard]] std::optional<std::string> disagreement(const Answer& tip);
    /// Checks wallets and orders against the chain on which all agree.
    void check(const Recount& recount);

private:
    /// Its first payee is a stranger whom nobody else pays.
    struct Order {
        Phone& payer;
        SendOrder order;
        std::optional<Transaction> payment{};  ///< the last that the wallet has stored for it
        bool is_forgotten = false;             ///< the words restore no idempotency keys
    };

    [[nodiscard]] std::optional<PublicKeyHash> draw_address();
    /// In a term a phone sleeps, except for a few minutes in which its owner uses it.
    void take_out(Phone& phone);
    void use(Phone& phone);
    void pay(Order& order);
    void disturb(Phone& phone);
    void check(const Order& order, const Recount& recount);

    World& world_;
    std::optional<PhoneAudit> audit_;
    std::deque<Phone> phones_;
    std::deque<Order> orders_;
    std::uint64_t addresses_ = 0;
};

}  // namespace bezant::torture
