// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/club_books.hpp"

namespace bezant {

/// A span of time by the clocks of a zone, in seconds since they showed 1970. It includes both
/// ends.
struct Period {
    std::uint32_t since = 0;
    std::uint32_t until = UINT32_MAX;
    TimeZone zone{};

    /// The first coins are older than any period.
    [[nodiscard]] bool begins_after(const JournalRow& row) const {
        return row.time == 0 || row.date(zone) < since;
    }
    [[nodiscard]] bool contains(const JournalRow& row) const {
        return !begins_after(row) && row.date(zone) <= until;
    }
};

/// The sums of some rows of a journal.
class JournalSums {
public:
    void add(const JournalRow& row);

    /// Returns the coins that wallets have gained. For another account, it returns the debits less
    /// the credits.
    [[nodiscard]] Cents operator[](Account account) const {
        return accounts_.at(std::to_underlying(account));
    }
    /// Returns the amounts of a kind, less its reversals.
    [[nodiscard]] Cents operator[](RowKind kind) const {
        return kinds_.at(std::to_underlying(kind));
    }
    /// Returns all money that no treasurer or bar has. The club owes it to those who hold it.
    [[nodiscard]] Cents owed() const;
    /// Returns what members owe of their dues, and what other members have paid too much.
    [[nodiscard]] std::pair<Cents, Cents> open_and_overpaid_dues() const;

private:
    std::array<Cents, account_count> accounts_{};
    std::array<Cents, row_rules.size()> kinds_{};
    std::map<MemberId, Cents> dues_;
};

/// Returns the sums of the whole journal. The books must have followed everybody
/// (ClubChain::follow), and so must those of a report.
[[nodiscard]] JournalSums sums_of(const ClubBooks& books);

/// A line of a report, or a title if it has no key.
struct ReportLine {
    std::string_view label;   ///< the id of a phrase; empty for a figure that only programs get
    std::string_view mark{};  ///< stands before the label: how the line counts, or an indent
    std::string_view key{};   ///< for programs
    Cents amount = 0;
};
[[nodiscard]] std::vector<ReportLine> report_of(const ClubBooks& books, const Period& period);

/// Rows that a report lists one by one, oldest first.
struct ReportList {
    std::string_view title;  ///< the id of a phrase
    std::string_view key;    ///< for programs
    /// Each has its amount with a sign: what the cash box, the bank account or the club's wallets
    /// gain by it.
    std::vector<std::pair<const JournalRow*, Cents>> rows{};
};
/// Returns a period's other cash, its other rows of the bank account, its unexplained payments, and
/// its undone rows, which have no sign.
[[nodiscard]] std::array<ReportList, 4> lists_of(const ClubBooks& books, const Period& period);

}  // namespace bezant
