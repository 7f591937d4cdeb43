// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <vector>

#include "core/books/statement.hpp"

namespace bezant {

// Which rows of a treasurer's table are still to be paid. The wallet's statement is the only record
// of that (docs/design/light.md, "Vouchers and tables").

/// One of several payees of a payment.
struct Payout {
    std::string address;  ///< a valid one, in lower case
    Amount amount;
    std::string note{};  ///< is kept as the label of the output
};

/// A row of a table.
struct ListedPayout {
    std::string where;  ///< file and line, for messages
    Payout payout;
    bool is_single_request = false;  ///< its link asks for one payment, so it is never paid again
};

/// The rows of a table that the statement lacks.
struct TablePlan {
    std::vector<std::size_t> rows;  ///< their positions in the table
    /// A text for each that tells it from all other rows of the table, also from equal ones. It
    /// stays the same if rows are reordered or others are paid.
    std::vector<std::string> identities;
    Amount sum;
    std::string remarks;  ///< a line for each row that was paid before, or is in the table twice

    /// Returns the idempotency key for paying `count` of these rows, from the one at `first`.
    [[nodiscard]] std::string idempotency_key(std::size_t first, std::size_t count) const;
};

/// Matches each row with at most one earlier payout of the same address, amount and note, and each
/// such payout with at most one row. Failed payments do not count. The statement must be complete.
/// It fails if a matched payment is stuck, if the wallet has too little money, and if an unpaid row
/// may be an edit: an unmatched payout gave its address the same amount, or had its note. With
/// `may_repeat`, such a row is paid, unless it is for a single request.
[[nodiscard]] Result<TablePlan> plan_table(std::span<const ListedPayout> table,
                                           const WalletStatement& statement, bool may_repeat);

}  // namespace bezant
