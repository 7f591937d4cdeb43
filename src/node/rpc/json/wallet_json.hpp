// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "core/books/wallet_books.hpp"
#include "core/text/json.hpp"

namespace bezant::rpc {

// What a wallet shows, whether a node keeps it or it is a light one.

/// The owner's texts about a payment.
struct PaymentNotes {
    std::function<std::string(const PublicKeyHash&)> label_of;
    std::string comment;
    std::string payee;
};

/// Returns a payment that concerns the wallet, as listtransactions lists it.
[[nodiscard]] json::object payment_in_json(const PaymentFacts& facts, const WalletBooks& books,
                                           const keys::Keyring& keyring, const PaymentNotes& notes);

/// Returns the result of getbalances, without its warnings.
[[nodiscard]] json::object balances_in_json(const WalletBooks& books);

/// Returns the ids of a payment's rivals.
[[nodiscard]] json::array conflicts_of(const HistoryItem& item);

}  // namespace bezant::rpc
