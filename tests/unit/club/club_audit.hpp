// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <fmt/ranges.h>
#include "club/club_report.hpp"
#include "core/base/hex.hpp"
#include "tests/unit/club/club_model.hpp"
#include "tests/unit/club/plain_club.hpp"

namespace bezant::test {

inline std::size_t wallet_with(const PublicKeyHash& owner) {
    std::size_t wallet = 0;
    while (club_keys(wallet).owner != owner) ++wallet;
    return wallet;
}

/// Only the expenses of orders have this amount.
inline constexpr Cents explained_expense = 77;

inline std::map<std::string_view, Cents> figures_of(const Treasury& treasury,
                                                    const Period& period) {
    std::map<std::string_view, Cents> figures;
    for (const ReportLine& line : report_of(treasury.books(), period))
        figures[line.key] = line.amount;
    return figures;
}

/// Compares what the books say with the model, and with a recount of the coins.
class ClubAudit {
    using Kind = Intent::Kind;

public:
    ClubAudit(const PlainClub& chain, ClubModel model) : chain_(chain), model_(std::move(model)) {}

    std::string breach;

    /// The treasurer has nothing but her seed phrase.
    void compare_with(const Register& of_device) {
        ClubDevice fresh{model_.treasurers.back()};
        const ClubSitting at{chain_, fresh};
        const Treasury& treasury = *at.treasury;
        expect(treasury.is_treasurer() &&
                   treasury.check(at.statement).value_or(at.statement.data()) == nullptr,
               "the treasurer is not in office");
        std::multiset<std::string> listed;
        std::multiset<std::string> wanted;
        for (const KnownMember& each : treasury.members().all()) listed.insert(each.shown());
        for (const auto& [person, name] : model_.names) wanted.insert(name);
        expect(listed == wanted, fmt::format("the members are {}, and not {}", listed, wanted));
        expect(of_device.head == treasury.club_register().head, "two devices disagree");
        for (const auto& [person, name] : model_.names) {
            const KnownMember* const member = treasury.members().find(name).value_or(nullptr);
            if (member == nullptr || member->name != name)
                return expect(false, "a member is unknown");
            expect(model_.wallets.contains(person)
                       ? member->is_confirmed &&
                             member->address == club_keys(model_.wallets[person]).owner
                       : !member->is_confirmed,
                   "an address is wrong");
            Cents debt = -cents_of(treasury.account_of(*member).credit);
            for (const MemberAccount::Debt& each : treasury.account_of(*member).debts)
                debt += cents_of(each.amount);
            Cents booked = 0;
            for (const JournalRow& row : treasury.books().journal)
                if (row.member == member->id && row.rule().has(Account::dues_owed))
                    booked += row.debit() == Account::dues_owed ? row.amount : -row.amount;
            expect(debt == model_.debt_of(person) && booked == debt, "a debt is wrong");
        }
        audit_report(treasury);
        audit_secrecy(treasury.club_register());
    }

private:
    void expect(bool holds, const std::string& what) {
        if (!holds && breach.empty()) breach = what;
    }

    void audit_report(const Treasury& treasury) {
        const JournalSums all = sums_of(treasury.books());
        std::set<PublicKeyHash> club{club_keys(bar_wallet).owner, treasury.club_register().board};
        for (const std::size_t wallet : model_.treasurers) club.insert(club_keys(wallet).owner);
        Cents owed = 0;
        for (const auto& [coin, output] : chain_.coins)
            owed += club.contains(output.owner) ? 0 : cents_of(output.amount);
        auto& sums = model_.sums;
        expect(all.owed() == owed && all[Account::other_wallets] >= 0,
               "what the club owes is wrong");
        expect(all[Account::cash_box] ==
                       sums[Kind::top_up] + model_.booked_cash - sums[Kind::cash_out] &&
                   all[Account::bank] == model_.bank &&
                   all[RowKind::opening_credit] == sums[Kind::opening],
               "the cash box, the bank or the opening credits are wrong");
        expect(all[RowKind::sale] == sums[Kind::sale] && all[RowKind::dues] == sums[Kind::dues] &&
                   all[RowKind::voucher] == sums[Kind::voucher],
               "the report is wrong");
        const std::uint32_t middle = chain_.time_at(chain_.height() / 2);
        auto first = figures_of(treasury, {0, middle - 1});
        auto second = figures_of(treasury, {middle, UINT32_MAX});
        JournalSums later;
        for (const JournalRow& row : treasury.books().journal)
            if (Period{middle, UINT32_MAX}.contains(row)) later.add(row);
        const Cents opened = later[Account::opening];
        expect(first["owed"] == second["owed_before"] &&
                   first["cash_box"] == second["cash_box_before"] &&
                   first["bank"] == second["bank_before"] &&
                   first["net_worth"] + second["result"] - opened == second["net_worth"] &&
                   second["owed_before"] + second["opening_credits"] + second["starting_money"] +
                           second["top_ups"] + second["expenses"] - second["takings"] -
                           second["dues"] - second["cash_outs"] - second["other_income"] ==
                       owed,
               "two periods do not add up");
        std::map<PublicKeyHash, Cents> held;
        for (const auto& [coin, output] : chain_.coins)
            held[output.owner] += cents_of(output.amount);
        for (const auto& [owner, member] : treasury.club_register().member_at)
            expect(cents_of(treasury.books().balance_of(owner)) == held[owner],
                   "a balance is wrong");
        expect(all[Account::treasurer] == held[treasury.club_register().treasurer()],
               "the reserve is wrong");
        for (const JournalRow& row : treasury.books().journal)
            expect(row.kind != RowKind::expense || row.amount != explained_expense ||
                       treasury.text_of(row) == "Crates",
                   "a purpose is lost");
    }

    /// No entry shows a name, and no treasurer opens one that was entered after her last term.
    void audit_secrecy(const Register& book) {
        std::set<PublicKeyHash> earlier;
        for (const ChainPayment& payment : chain_.payments) {
            if (std::ranges::count(book.entries, payment.id) == 0) continue;
            for (const RegisterRecord& each : content_of(payment.transaction).records) {
                const auto* const name = std::get_if<NameRecord>(&each);
                if (name == nullptr) continue;
                expect(!to_hex(name->sealed_name).contains(to_hex(as_bytes("rgen"))),
                       "a name is in the clear");
                for (const PublicKeyHash& owner : earlier) {
                    const auto last = std::ranges::find(book.terms.rbegin(), book.terms.rend(),
                                                        owner, &Register::Term::treasurer);
                    if (last == book.terms.rbegin() || std::prev(last)->place > payment.place())
                        continue;
                    const ClubKeys& former = club_keys(wallet_with(owner));
                    expect(!RegisterKeys::of(former.seed, chain_.identity(former), book)
                                .open(name->member, name->sealed_name),
                           "a former treasurer reads a later name");
                }
            }
            earlier.insert(payment.payer);
        }
    }

    const PlainClub& chain_;
    ClubModel model_;
};

}  // namespace bezant::test
