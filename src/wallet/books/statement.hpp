// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include <set>
#include "core/text/json.hpp"
#include "wallet/books/wallet_books.hpp"
#include "wallet/books/wallet_records.hpp"

namespace bezant {

/// One row of a wallet's *statement*, which lists each movement of its money as a bank's does. A
/// payment of the wallet has a row for each payee, and a payment of others a row for each output
/// that the wallet gets. Change has no row. One row sums a payment's tiny outputs (keys::is_crumb)
/// to one key of the wallet, and one sums the outputs of an entry in a club's register.
struct StatementRow {
    TransactionId payment;
    std::int64_t time = 0;  ///< in seconds since 1970
    PaymentStatus status{};
    bool is_stuck = false;     ///< the payment is pending, but no mempool holds it
    bool is_counted = false;   ///< the balance includes it (WalletBooks::counts)
    bool is_outgoing = false;  ///< `amount` leaves the wallet
    Amount amount{};
    std::optional<Amount> fee{};  ///< only in the first row of a counted payment of the wallet
    std::string note{};
    std::string run{};  ///< the name under which a table of payments was paid, such as "June"
    /// The index of the output. A row without one has what the wallet put into a payment that it
    /// made together with others, or stands for a payment to itself. The members below are then
    /// empty.
    std::optional<std::uint32_t> output{};
    Address address{};                     ///< that the output pays
    std::string name{};                    ///< of the payee, or of the payer
    std::optional<PublicKeyHash> payer{};  ///< the owner of the first input, if others have paid
    std::vector<OrderId> ids{};            ///< the order ids that follow the output
    std::optional<OutPoint> coin{};        ///< that the first input spends, if others have paid
    std::string voucher_name{};            ///< the member whose voucher the output funds

    friend bool operator==(const StatementRow&, const StatementRow&) = default;
};

/// The rows of all payments, oldest first. Those of one payment are adjacent, in the order of its
/// outputs.
using WalletStatement = std::vector<StatementRow>;

/// Returns a time in seconds since 1970 as a statement prints it, such as "2026-12-31 18:30:00".
[[nodiscard]] std::string statement_time(std::int64_t time);

/// Returns the note of a refund, from that of its sale or purchase.
[[nodiscard]] std::string refund_note(const std::string& purchase);

/// Returns the rows of one payment of the history.
[[nodiscard]] WalletStatement statement_of(const PaymentFacts& payment, const WalletBooks& books,
                                           const keys::Keyring& keyring,
                                           const WalletRecords& records);
/// Makes the statement of books that are up to date. It is linear in the history.
[[nodiscard]] WalletStatement wallet_statement(const WalletBooks& books,
                                               const keys::Keyring& keyring,
                                               const WalletRecords& records);

/// Returns the counted income, less the counted expenses and fees. That is the wallet's balance,
/// with pending and immature coins.
[[nodiscard]] Amount balance_of(const WalletStatement& statement);

/// Returns the ids that the wallet's payments use, unless those have failed.
[[nodiscard]] std::set<OrderId> used_ids(const WalletStatement& statement);

/// Returns the status as the statement's formats name it: "stuck", or the text of a PaymentStatus.
[[nodiscard]] std::string_view status_text(const StatementRow& row);

/// Returns the error for an order that must not go on, because its earlier payment, in `row`, is
/// stuck: neither confirmed nor in a mempool.
[[nodiscard]] Error error_of_stuck(const StatementRow& row);

// The formats (statement_formats.cpp) have the columns of docs/wallet-reference.md, all as texts.

/// Returns the result of the method getstatement. `prefix` is that of the network's addresses.
[[nodiscard]] json::array statement_json(const WalletStatement& statement, std::string_view prefix);
/// Reads what `statement_json` returns; nothing if a row lacks its id, time, status or amount.
[[nodiscard]] std::optional<WalletStatement> statement_from_json(const json::value& rows);
/// Turns what `statement_json` returns into a CSV file, with the byte order mark by which Excel
/// knows UTF-8.
[[nodiscard]] std::string statement_csv(const json::value& rows);

}  // namespace bezant
