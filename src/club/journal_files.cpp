// SPDX-License-Identifier: Apache-2.0
#include "club/journal_files.hpp"

#include <fmt/format.h>

#include "core/base/hex.hpp"
#include "core/text/csv.hpp"

namespace bezant {

namespace {

/// From Account::members on.
constexpr auto account_names = std::to_array<std::string_view>(
    {"liabilities:wallets", "liabilities:lost wallets", "liabilities:vouchers",
     "liabilities:other wallets", "assets:cash box", "assets:bank", "assets:dues", "income:takings",
     "income:dues", "income:other", "income:unexplained", "expenses:starting money",
     "expenses:expenses", "expenses:other", "expenses:unexplained", "equity:opening"});
static_assert(std::to_underlying(Account::members) + account_names.size() == account_count);

struct JournalLine {
    std::string time;
    std::string kind;
    std::string member;
    std::string text;
    Cents amount = 0;
    std::string debit;
    std::string credit;
    std::string txid;
    std::string entered{};  ///< if a booking has a day of its own
};

/// hledger cannot escape a character. So its separators become their wide forms, and the spaces
/// that would end an account become one.
std::string hledger_text(const std::string& text) {
    std::string safe;
    for (const char each : single_spaced(text)) {
        const std::size_t separator = std::string_view{":;|"}.find(each);
        safe += separator == std::string_view::npos
                    ? std::string_view{&each, 1}
                    : std::array<std::string_view, 3>{"：", "；", "｜"}.at(separator);
    }
    return safe;
}

std::string name_of(Account account) {
    return std::string{
        account_names.at(std::to_underlying(account) - std::to_underlying(Account::members))};
}

/// Each member has an account of her own for her wallets, and one for her dues.
std::string account_of(const JournalRow& row, bool is_debit, const Treasury& treasury) {
    const Account account = is_debit ? row.debit() : row.credit();
    if (account > Account::lost_wallets && account != Account::dues_owed) return name_of(account);
    const MemberId member =
        account == Account::dues_owed
            ? row.member
            : treasury.club_register().member_at.at(is_debit ? row.payer : row.payee);
    return name_of(account) + ':' + hledger_text(treasury.name_of(member));
}

std::vector<JournalLine> lines_of(const Treasury& treasury, const Period& period) {
    std::vector<JournalLine> lines;
    std::map<std::string, Cents> opening;
    for (const JournalRow& row : treasury.books().journal) {
        const bool is_between_others = row.from == row.to && row.to == Account::other_wallets;
        if (row.kind == RowKind::transfer && (is_club(row.to) || is_between_others)) continue;
        if (period.contains(row)) {
            lines.push_back({statement_time(row.date(period.zone)), std::string{row.name()},
                             treasury.name_of(row.member), treasury.text_of(row), row.amount,
                             account_of(row, true, treasury), account_of(row, false, treasury),
                             to_hex_reversed(row.coin.transaction.view()),
                             row.day > 0 ? statement_time(period.zone.local(row.time)) : ""});
        }
        if (!period.begins_after(row)) continue;
        if (row.debit() <= Account::dues_owed)
            opening[account_of(row, true, treasury)] += row.amount;
        if (row.credit() <= Account::dues_owed)
            opening[account_of(row, false, treasury)] -= row.amount;
    }
    std::ranges::stable_sort(lines, {},
                             [](const JournalLine& each) { return each.time.substr(0, 10); });
    const std::string start =
        period.since > 0 || lines.empty() ? statement_time(period.since) : lines.front().time;
    const std::string equity = name_of(Account::opening);
    std::vector<JournalLine> first;
    for (const auto& [account, balance] : opening) {
        if (balance == 0) continue;
        first.push_back({start, "opening balance", "", "", std::abs(balance),
                         balance > 0 ? account : equity, balance > 0 ? equity : account, ""});
    }
    lines.insert(lines.begin(), first.begin(), first.end());
    return lines;
}

}  // namespace

std::string journal_csv(const Treasury& treasury, const Period& period) {
    std::string text = "\ufeff" + csv_line_of("time", "kind", "member", "text", "amount", "debit",
                                              "credit", "zone", "txid", "entered");
    for (const JournalLine& line : lines_of(treasury, period)) {
        text += csv_line_of(line.time, line.kind, spreadsheet_text(line.member),
                            spreadsheet_text(line.text), cents_text(line.amount), line.debit,
                            line.credit, period.zone.name, line.txid, line.entered);
    }
    return text;
}

json::array journal_json(const Treasury& treasury, const Period& period) {
    json::array all;
    for (const JournalLine& line : lines_of(treasury, period)) {
        all.push_back({{"time", line.time},
                       {"kind", line.kind},
                       {"member", line.member},
                       {"text", line.text},
                       {"amount", in_json(amount_of(line.amount))},
                       {"debit", line.debit},
                       {"credit", line.credit},
                       {"zone", period.zone.name},
                       {"txid", line.txid},
                       {"entered", line.entered}});
    }
    return all;
}

std::string journal_for_hledger(const Treasury& treasury, const Period& period) {
    std::string text = fmt::format("; Days are those of {}.\ndecimal-mark .\n", period.zone.name);
    for (const JournalLine& line : lines_of(treasury, period)) {
        std::string description = line.kind;
        for (const std::string& part : {line.member, line.text})
            if (!part.empty()) description += ", " + hledger_text(part);
        if (!line.txid.empty()) description += "  ; txid:" + line.txid;
        if (!line.entered.empty()) description += ", entered:" + line.entered.substr(0, 10);
        text +=
            fmt::format("\n{} {}\n    {}  {}\n    {}  {}\n", line.time.substr(0, 10), description,
                        line.debit, cents_text(line.amount), line.credit, cents_text(-line.amount));
    }
    return text;
}

}  // namespace bezant
