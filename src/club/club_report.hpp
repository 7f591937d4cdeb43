// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>

#include "club/club_books.hpp"

namespace bezant {

/// A span of time in seconds since 1970. It includes both ends.
struct Period {
    std::uint32_t since = 0;
    std::uint32_t until = UINT32_MAX;
};

/// A club's books for a period. Each payment and each entry counts at the time of its block. The
/// books must have followed everybody (ClubChain::follow). These always hold:
///
///     owed = owed_before + starting money + top-ups + expenses
///                        - takings - dues - cash outs - other_income
///     cash_box = cash_box_before + top-ups + dues in cash + other cash - cash outs
struct ClubReport {
    [[nodiscard]] static ClubReport of(const ClubBooks& books, Period period);

    /// Returns what a holder has at the end, or the sum of another heading within the period.
    [[nodiscard]] Cents operator[](Heading heading) const {
        return sums.at(static_cast<std::size_t>(heading));
    }

    std::array<Cents, heading_count> sums{};
    /// All money that no treasurer or bar has. The club owes it to those who hold it.
    Cents owed = 0;
    Cents owed_before = 0;
    Cents other_wallets = 0;  ///< the part of `owed` in wallets that the register does not know
    Cents other_income = 0;
    Cents cash_box = 0;
    Cents cash_box_before = 0;
};

/// A line of a report as people read it, or a title if it has no key.
struct ReportLine {
    std::string_view label;   ///< the id of a phrase
    std::string_view mark{};  ///< stands before the label: how the line counts, or an indent
    std::string_view key{};   ///< for programs
    Cents amount = 0;
};
[[nodiscard]] std::vector<ReportLine> lines_of(const ClubReport& report);

/// Returns the cash of a period that is not for dues, oldest first.
[[nodiscard]] std::vector<Register::Cash> other_cash_in(const Register& book, Period period);

}  // namespace bezant
