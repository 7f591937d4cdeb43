// SPDX-License-Identifier: Apache-2.0
#include "club/club_report.hpp"

#include <algorithm>

#include "core/base/phrase.hpp"

namespace bezant {

void JournalSums::add(const JournalRow& row) {
    kinds_.at(std::to_underlying(row.kind)) += row.signed_amount();
    accounts_.at(std::to_underlying(row.from)) -= row.amount;
    accounts_.at(std::to_underlying(row.to)) += row.amount;
    for (const auto& [account, amount] :
         {std::pair{row.debit(), row.amount}, {row.credit(), -row.amount}}) {
        if (account >= Account::cash_box) accounts_.at(std::to_underlying(account)) += amount;
        if (account == Account::dues_owed) dues_[row.member] += amount;
    }
}

Cents JournalSums::owed() const {
    using enum Account;
    return (*this)[members] + (*this)[lost_wallets] + (*this)[vouchers] + (*this)[other_wallets];
}

std::pair<Cents, Cents> JournalSums::open_and_overpaid_dues() const {
    std::pair<Cents, Cents> sums;
    for (const auto& [member, debt] : dues_)
        (debt > 0 ? sums.first : sums.second) += std::abs(debt);
    return sums;
}

JournalSums sums_of(const ClubBooks& books) {
    JournalSums sums;
    for (const JournalRow& row : books.journal) sums.add(row);
    return sums;
}

namespace {

/// Returns what treasurers held at the end of a period, except for the one who was in office then.
Cents held_out_of_office(const ClubBooks& books, const Period& period) {
    std::map<PublicKeyHash, Cents> held;
    Height last;
    for (const JournalRow& row : books.journal) {
        if (row.day > 0 || (!period.begins_after(row) && !period.contains(row))) continue;
        if (is_office(row.from)) held[row.payer] -= row.amount;
        if (is_office(row.to)) held[row.payee] += row.amount;
        last = row.height;
    }
    held.erase(books.book.treasurer_at({last, UINT32_MAX}));
    Cents sum = 0;
    for (const auto& [owner, amount] : held) sum += amount;
    return sum;
}

/// Returns how the club's debt, its cash box and its bank account have come about.
std::vector<ReportLine> changes_of(const JournalSums& start, const JournalSums& during,
                                   const JournalSums& end) {
    using enum Account;
    using Kind = RowKind;
    return {
        {phrase_id("What the club owes its members")},
        {phrase_id("at the start"), "", "owed_before", start.owed()},
        {phrase_id("opening credits"), "+ ", "opening_credits", during[Kind::opening_credit]},
        {phrase_id("starting money, by vouchers"), "+ ", "starting_money", during[Kind::voucher]},
        {phrase_id("top-ups"), "+ ", "top_ups", during[Kind::top_up]},
        {phrase_id("expenses and other payments"), "+ ", "expenses",
         during[Kind::expense] + during[Kind::unexplained_out]},
        {phrase_id("the bar's takings"), "- ", "takings", during[Kind::sale]},
        {phrase_id("dues"), "- ", "dues", during[Kind::dues]},
        {phrase_id("cash paid out"), "- ", "cash_outs", during[Kind::cash_out]},
        {phrase_id("unexplained"), "- ", "other_income", during[Kind::unexplained_in]},
        {phrase_id("at the end"), "= ", "owed", end.owed()},
        {phrase_id("in members' wallets"), "  ", "in_wallets", end[members]},
        {phrase_id("in lost or replaced wallets"), "  ", "in_lost_wallets", end[lost_wallets]},
        {phrase_id("in unused vouchers"), "  ", "in_vouchers", end[vouchers]},
        {phrase_id("in wallets that are not confirmed"), "  ", "in_other_wallets",
         end[other_wallets]},

        {phrase_id("What the cash box should hold")},
        {phrase_id("at the start"), "", "cash_box_before", start[cash_box]},
        {phrase_id("top-ups"), "+ ", "top_ups", during[Kind::top_up]},
        {phrase_id("dues in cash"), "+ ", "dues_in_cash", during[Kind::dues_in_cash]},
        {phrase_id("other cash"), "+ ", "other_cash",
         during[Kind::cash_in] + during[Kind::opening_cash] - during[Kind::cash_spent] -
             during[Kind::deposit]},
        {phrase_id("cash paid out"), "- ", "cash_outs", during[Kind::cash_out]},
        {phrase_id("at the end"), "= ", "cash_box", end[cash_box]},

        {phrase_id("What the bank account should hold")},
        {phrase_id("at the start"), "", "bank_before", start[bank]},
        {phrase_id("dues by bank"), "+ ", "dues_by_bank", during[Kind::dues_by_bank]},
        {phrase_id("other bookings"), "+ ", "other_bank",
         during[bank] - during[Kind::dues_by_bank]},
        {phrase_id("at the end"), "= ", "bank", end[bank]}};
}

/// People see no lines on a bank account or on opening credits that the club has never had.
void hide_unused(std::vector<ReportLine>& lines, const ClubBooks& books) {
    bool has_bank = false;
    bool has_credits = false;
    for (const JournalRow& row : books.journal) {
        has_bank = has_bank || row.rule().has(Account::bank);
        has_credits = has_credits || row.kind == RowKind::opening_credit;
    }
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const std::string_view key = lines[i].key.empty() ? lines.at(i + 1).key : lines[i].key;
        if ((key.contains("bank") && !has_bank) || (key == "opening_credits" && !has_credits))
            lines[i].label = {};
    }
}

}  // namespace

std::vector<ReportLine> report_of(const ClubBooks& books, const Period& period) {
    using enum Account;
    using Kind = RowKind;
    JournalSums start;
    JournalSums during;
    JournalSums end;
    for (const JournalRow& row : books.journal) {
        if (period.begins_after(row)) start.add(row);
        if (period.contains(row)) during.add(row);
        if (period.begins_after(row) || period.contains(row)) end.add(row);
    }
    const Cents income =
        -during[takings] - during[dues] - during[other_income] - during[unexplained_income];
    const Cents spending = during[starting_money] + during[expenses] + during[other_spending] +
                           during[unexplained_spending];
    const auto [open_dues, overpaid] = end.open_and_overpaid_dues();
    std::vector<ReportLine> lines{
        {phrase_id("Income and spending")},
        {phrase_id("income"), "+ ", "income", income},
        {phrase_id("the bar's takings"), "  ", "takings", -during[takings]},
        {phrase_id("dues that were charged"), "  ", "charged", -during[dues]},
        {phrase_id("other bookings"), "  ", "booked_income", -during[other_income]},
        {phrase_id("unexplained"), "  ", "other_income", -during[unexplained_income]},
        {phrase_id("spending"), "- ", "spending", spending},
        {phrase_id("starting money, by vouchers"), "  ", "starting_money", during[starting_money]},
        {phrase_id("expenses"), "  ", "explained_expenses", during[expenses]},
        {phrase_id("other bookings"), "  ", "booked_spending", during[other_spending]},
        {phrase_id("unexplained"), "  ", "unexplained_spending", during[unexplained_spending]},
        {phrase_id("result"), "= ", "result", income - spending},

        {phrase_id("What the club holds and owes at the end")},
        {phrase_id("the cash box"), "+ ", "cash_box", end[cash_box]},
        {phrase_id("the bank account"), "+ ", "bank", end[bank]},
        {phrase_id("dues that members owe"), "+ ", "dues_owed", open_dues},
        {phrase_id("money in wallets and vouchers"), "- ", "owed", end.owed()},
        {phrase_id("dues that members have paid too much"), "- ", "dues_overpaid", overpaid},
        {phrase_id("the club's net worth"), "= ", "net_worth",
         end[cash_box] + end[bank] + end[dues_owed] - end.owed()}};
    std::ranges::copy(changes_of(start, during, end), std::back_inserter(lines));
    lines.insert(lines.end(),
                 {{phrase_id("Still to be handed to the treasurer")},
                  {phrase_id("the bar has"), "", "bar", end[bar]},
                  {phrase_id("former treasurers have"), "", "out_of_office",
                   held_out_of_office(books, period)},
                  {"", "", "former_treasurers", end[former_treasurers]},
                  {"", "", "dues_paid",
                   during[Kind::dues] + during[Kind::dues_in_cash] + during[Kind::dues_by_bank]},
                  {"", "", "treasurer", end[treasurer]},
                  {"", "", "board", end[board]}});
    hide_unused(lines, books);
    return lines;
}

std::array<ReportList, 4> lists_of(const ClubBooks& books, const Period& period) {
    ReportList cash{phrase_id("Other cash"), "cash_entries"};
    ReportList bank{phrase_id("Other bookings of the bank account"), "bank_entries"};
    ReportList unexplained{phrase_id("Unexplained payments"), "unexplained"};
    ReportList undone{phrase_id("Undone, and no longer counted"), "undone"};
    for (const JournalRow& row : books.journal) {
        if (!period.contains(row)) continue;
        for (const auto& [list, account] :
             {std::pair{&cash, Account::cash_box}, {&bank, Account::bank}})
            if (is_booking(row.kind) && row.member.is_zero() && row.rule().has(account))
                list->rows.emplace_back(&row, row.debit() == account ? row.amount : -row.amount);
        if (row.is_unexplained())
            unexplained.rows.emplace_back(
                &row, is_club(row.to) ? row.amount - row.refunded : -row.amount);
    }
    for (const JournalRow& row : books.undone)
        if (period.contains(row)) undone.rows.emplace_back(&row, row.amount);
    return {cash, bank, unexplained, undone};
}

}  // namespace bezant
