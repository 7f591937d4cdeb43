// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <string>

#include "tests/torture/shop.hpp"

namespace bezant::torture {

/// Gives up the payments that a wallet advises to give up, and returns whether there was one.
bool give_up_as_advised(Node& node);

/// Those who pay: the owner of each wallet pays invoices, and an outsider submits raw payments,
/// chains of them, and double spends.
class Payers {
public:
    Payers(World& world, Shops& shops);

    /// Gives up what the wallet advises to give up, and orders those invoices again.
    void follow_advice(Node& node);
    /// Checks each invoice against the chain on which all agree.
    void check(const Recount& recount);

private:
    /// Each has a payee of its own. The payer repeats its call when no answer comes.
    struct Invoice {
        Node& payer;
        PublicKeyHash payee;
        std::string method{};
        json::object arguments{};
        std::string id{};          ///< of the payment, once an answer has named it
        bool may_be_paid = false;  ///< not every call has got an error
        bool may_be_given_up = false;
    };

    [[nodiscard]] PublicKeyHash draw_payee();
    void use_wallet(Node& node);
    Invoice& draw_invoice(Node& payer);
    static Answer pay(Invoice& invoice);
    void check(Invoice& invoice, const Recount& recount);
    void pay_raw();
    void submit(Node& node, const Transaction& payment);

    World& world_;
    Shops& shops_;
    std::deque<Invoice> invoices_;
    std::vector<test::Spend> loose_coins_;
};

}  // namespace bezant::torture
