// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "core/text/json.hpp"
#include "wallet/books/user_wallet.hpp"
#include "wallet/light/link.hpp"

namespace bezant::rpc {

// What a wallet shows, whether a node keeps it or it is a light one.

/// A payment as listtransactions lists it.
struct ListedPayment {
    /// A payer, a payee, or an address of the wallet.
    struct Party {
        std::string address;
        Amount amount;
        std::string label;
    };
    HistoryItem item;  ///< of its block, a node's answer has only the height
    std::vector<Party> counterparts{};
    std::vector<Party> addresses{};
    std::string comment{};
    std::string payee{};
};

/// A request as listrequests lists it.
struct ListedRequest {
    RequestReport report;
    light::Link link;
};

/// The result of getbalances.
struct ListedBalance {
    WalletBalance money;
    Amount spendable_change;  ///< a part of `money.waiting_change`
    std::vector<std::string> warnings{};
};

/// The payment must concern the wallet.
[[nodiscard]] ListedPayment listed_payment(const PaymentFacts& facts, const WalletBooks& books,
                                           const keys::Keyring& keyring,
                                           const WalletRecords& records);
/// Returns the balance without its warnings.
[[nodiscard]] ListedBalance listed_balance(const WalletBooks& books);

[[nodiscard]] json::object listed_in_json(const ListedPayment& listed);
[[nodiscard]] json::object listed_in_json(const ListedRequest& listed);
[[nodiscard]] json::object listed_in_json(const ListedBalance& listed);

/// Returns "receive", "generate" or "send".
[[nodiscard]] std::string_view category_name(PaymentKind kind);

/// Returns the ids of a payment's rivals.
[[nodiscard]] json::array conflicts_of(const HistoryItem& item);

/// Returns the addresses of others that have a name or a mark.
[[nodiscard]] std::map<PublicKeyHash, AddressEntry> payees_of(const WalletRecords& records,
                                                              const keys::Keyring& keyring);

/// Returns the result of listpayees.
[[nodiscard]] json::array payees_in_json(const WalletRecords& records, const keys::Keyring& keyring,
                                         const Parameters& parameters, bool with_marked);

}  // namespace bezant::rpc
