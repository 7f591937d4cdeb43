// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <vector>

#include "club/run.hpp"
#include "wallet/books/statement.hpp"

namespace bezant {

// Which rows of a treasurer's table are still to be paid. The wallet's statement is the only record
// of that (docs/design/light.md, "Vouchers and tables").

/// One of several payees of a payment.
struct Payout {
    std::string address;  ///< a valid one, in lower case
    Amount amount;
    std::string note{};              ///< is kept as the label of the output
    bool is_single_request = false;  ///< its link asks for one payment, so it is never paid again
    std::optional<OrderId> id{};     ///< of its row, on a network with a currency
    std::string voucher_name{};      ///< see Purpose::voucher_name

    /// Returns the address, which must be valid.
    [[nodiscard]] Address payee() const {
        return address_from_text(address, prefix_of_address(address)).value();
    }
};

/// Returns the order that pays these payees at once. `prefix` is that of their addresses.
[[nodiscard]] SendOrder order_for(std::span<const Payout> payouts, std::string_view prefix);

/// A row of a table.
struct ListedPayout {
    std::string where;  ///< file and line, for messages
    Payout payout;
};

/// The rows of a table that the statement lacks.
struct TablePlan {
    /// Their positions in the table, in the order of paying. That order is public, so it follows
    /// only from what the payment shows anyway. With a currency, a payee's rows are together.
    /// Without one the smallest comes first, so that dust refuses the first payment.
    std::vector<std::size_t> rows;
    /// A text for each that tells it from all other rows of the table, also from equal ones. It
    /// stays the same if rows are reordered or others are paid, and differs between runs.
    std::vector<std::string> identities;
    std::vector<OrderId> ids;  ///< of each, on a network with a currency
    Amount sum;
    std::string remarks;  ///< lines about rows that are skipped or in the table twice
    /// A payout of another run that has a similar name, or that has paid only rows of this table in
    /// the last 20 days. A person must confirm that she has not just named that run in another way.
    std::optional<StatementRow> similar_run{};
    bool is_similar_by_name = false;
    /// The time of a skipped row's payout that is too old for a repeat of its named run, or
    /// without a name older than a day; otherwise empty. The table may be that of a new week or
    /// year, or the block misdated, so a person must decide.
    std::string old_time{};

    /// Returns the idempotency key for paying `count` of these rows, from the one at `first`.
    [[nodiscard]] std::string idempotency_key(std::size_t first, std::size_t count) const;
};

/// Matches each row with at most one earlier payout of the same address, amount and note, and each
/// such payout with at most one row. With a name, only the payouts of that run count. Failed
/// payments do not count. The statement must be complete.
///
/// It fails if a matched payment is stuck, if the wallet has too little money, and if it cannot
/// tell whether a row was paid:
/// - a matched payout is too old for a repeat (RunTerms::earliest), and the run has no name;
/// - the row is unpaid and for a single request, whose address has got anything;
/// - with a name, the row is unpaid, and the run has a payout that the table lacks. Or its address
///   got the same amount lately outside any run, unless the treasurer `may_repeat`;
/// - without one, the row is unpaid, and blocks were undone. Or an unmatched payout gave its
///   address the same amount or had its note, unless the treasurer `may_repeat`.
///
/// With a currency a name is required, and the ids of the payouts say which are of that run. A
/// payout whose note the device does not know matches a row with any note.
[[nodiscard]] Result<TablePlan> plan_table(std::span<const ListedPayout> table,
                                           const WalletStatement& statement, const RunTerms& run,
                                           const RunFacts& facts);

}  // namespace bezant
