// SPDX-License-Identifier: Apache-2.0
#include "core/books/club/club_report.hpp"

namespace bezant {

namespace {

/// Returns the report of all that was booked before a time. The first coins are older than any.
ClubReport totals_before(const ClubBooks& books, std::uint64_t end) {
    using enum Heading;
    ClubReport report;
    for (const auto& [time, heading, amount] : books.bookings)
        if (time < end || time == 0) report.sums.at(static_cast<std::size_t>(heading)) += amount;
    for (const Output& coin : books.club.first_coins.outputs) report.owed += cents_of(coin.amount);
    report.owed -= report[treasurer] + report[former_treasurers] + report[bar] + report[board];
    report.cash_box =
        report[top_ups] + report[dues_in_cash] + report[other_cash] - report[cash_outs];
    return report;
}

}  // namespace

ClubReport ClubReport::of(const ClubBooks& books, Period period) {
    using enum Heading;
    const ClubReport before = totals_before(books, period.since);
    ClubReport report = totals_before(books, std::uint64_t{period.until} + 1);
    for (auto i = static_cast<std::size_t>(starting_money); i < heading_count; ++i)
        report.sums.at(i) -= before.sums.at(i);
    report.owed_before = before.owed;
    report.cash_box_before = before.cash_box;
    report.other_wallets = report.owed - report[members] - report[lost_wallets] - report[vouchers];
    report.other_income = before.owed + report[starting_money] + report[top_ups] +
                          report[expenses] - report[takings] - report[dues] - report[cash_outs] -
                          report.owed;
    return report;
}

}  // namespace bezant
