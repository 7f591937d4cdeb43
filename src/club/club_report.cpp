// SPDX-License-Identifier: Apache-2.0
#include "club/club_report.hpp"

#include <algorithm>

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

std::vector<ReportLine> lines_of(const ClubReport& report) {
    using enum Heading;
    return {
        {phrase_id("What the club owes its members")},
        {phrase_id("at the start"), "", "owed_before", report.owed_before},
        {phrase_id("starting money, by vouchers"), "+ ", "starting_money", report[starting_money]},
        {phrase_id("top-ups"), "+ ", "top_ups", report[top_ups]},
        {phrase_id("expenses and other payments"), "+ ", "expenses", report[expenses]},
        {phrase_id("the bar's takings"), "- ", "takings", report[takings]},
        {phrase_id("dues"), "- ", "dues", report[dues]},
        {phrase_id("cash paid out"), "- ", "cash_outs", report[cash_outs]},
        {phrase_id("other income"), "- ", "other_income", report.other_income},
        {phrase_id("at the end"), "= ", "owed", report.owed},
        {phrase_id("in members' wallets"), "  ", "in_wallets", report[members]},
        {phrase_id("in lost or replaced wallets"), "  ", "in_lost_wallets", report[lost_wallets]},
        {phrase_id("in unused vouchers"), "  ", "in_vouchers", report[vouchers]},
        {phrase_id("in wallets that are not confirmed"), "  ", "in_other_wallets",
         report.other_wallets},
        {phrase_id("What the cash box should hold")},
        {phrase_id("at the start"), "", "cash_box_before", report.cash_box_before},
        {phrase_id("top-ups"), "+ ", "top_ups", report[top_ups]},
        {phrase_id("dues in cash"), "+ ", "dues_in_cash", report[dues_in_cash]},
        {phrase_id("other cash"), "+ ", "other_cash", report[other_cash]},
        {phrase_id("cash paid out"), "- ", "cash_outs", report[cash_outs]},
        {phrase_id("at the end"), "= ", "cash_box", report.cash_box},
        {phrase_id("Dues")},
        {phrase_id("charged"), "", "charged", report[charged]},
        {phrase_id("paid, also in cash"), "", "dues_paid", report[dues] + report[dues_in_cash]},
        {phrase_id("The club's own money at the end")},
        {phrase_id("the treasurer has"), "", "treasurer", report[treasurer]},
        {phrase_id("the bar has"), "", "bar", report[bar]},
        {phrase_id("former treasurers have"), "", "former_treasurers", report[former_treasurers]},
        {phrase_id("entries of the register have cost"), "", "board", report[board]}};
}

std::vector<Register::Cash> other_cash_in(const Register& book, Period period) {
    std::vector<Register::Cash> all;
    for (const auto& [id, cash] : book.cash)
        if (cash.record.dues.is_zero() && cash.record.amount > Amount{} &&
            cash.time >= period.since && cash.time <= period.until)
            all.push_back(cash);
    std::ranges::stable_sort(all, {}, &Register::Cash::time);
    return all;
}

}  // namespace bezant
