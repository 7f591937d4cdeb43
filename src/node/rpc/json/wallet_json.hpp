// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "core/books/user_wallet.hpp"
#include "core/light/link.hpp"
#include "core/text/json.hpp"

namespace bezant::rpc {

// What a wallet shows, whether a node keeps it or it is a light one.

/// Returns a payment that concerns the wallet, as listtransactions lists it.
[[nodiscard]] json::object payment_in_json(const PaymentFacts& facts, const WalletBooks& books,
                                           const keys::Keyring& keyring,
                                           const WalletRecords& records);

/// Returns a request as listrequests lists it. Its link begins like the invitation.
[[nodiscard]] json::object request_in_json(const RequestReport& report,
                                           const light::Link& invitation,
                                           const Parameters& parameters);

/// Returns the result of getbalances, without its warnings.
[[nodiscard]] json::object balances_in_json(const WalletBooks& books);

/// Returns the ids of a payment's rivals.
[[nodiscard]] json::array conflicts_of(const HistoryItem& item);

/// Returns the result of listpayees.
[[nodiscard]] json::array payees_in_json(const WalletRecords& records, const keys::Keyring& keyring,
                                         const Parameters& parameters);

}  // namespace bezant::rpc
