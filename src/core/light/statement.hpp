// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/books/wallet_books.hpp"
#include "core/books/wallet_records.hpp"
#include "core/text/json.hpp"

namespace bezant::light {

/// Returns a row for each payee of each payment, oldest first, with the columns of docs/club.md as
/// texts. Amounts less fees add up to the balance.
[[nodiscard]] json::array statement_of(const WalletBooks& books, const keys::Keyring& keyring,
                                       const WalletRecords& records);

/// Returns such rows as a CSV file, with the byte order mark by which Excel knows UTF-8.
[[nodiscard]] std::string statement_csv(const json::value& rows);

}  // namespace bezant::light
