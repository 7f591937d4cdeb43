// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdlib>
#include <tuple>
#include <utility>

#include "club/entry.hpp"
#include "core/base/phrase.hpp"
#include "core/base/time_zone.hpp"

namespace bezant {

// The rows of a club's journal (docs/design/journal.md).

/// An amount of a club's money that may be negative, in hundredths.
using Cents = std::int64_t;

[[nodiscard]] inline Cents cents_of(Amount amount) {
    return static_cast<Cents>(amount.value / hundredth.value);
}
/// Returns 0 for less.
[[nodiscard]] inline Amount amount_of(Cents cents) {
    return Amount{static_cast<std::uint64_t>(std::max<Cents>(cents, 0)) * hundredth.value};
}
/// Returns such as "-2.50".
[[nodiscard]] inline std::string cents_text(Cents cents) {
    return std::string{cents < 0 ? "-" : ""}.append(to_text(amount_of(std::abs(cents))));
}

enum class Account : std::uint8_t {
    none,
    // Wallets of the club. Their coins are not in circulation, so they are no wealth.
    treasurer,
    former_treasurers,
    bar,
    board,
    // All other wallets. The club owes what they hold.
    members,       ///< at their present addresses
    lost_wallets,  ///< members' other addresses
    vouchers,
    other_wallets,
    // Assets.
    cash_box,
    bank,
    dues_owed,  ///< by each member; it is negative if she has paid too much
    // Income, spending and equity.
    takings,
    dues,
    other_income,
    unexplained_income,
    starting_money,
    expenses,
    other_spending,
    unexplained_spending,
    opening,
};
inline constexpr std::size_t account_count = std::to_underlying(Account::opening) + 1;

[[nodiscard]] constexpr bool is_club(Account wallet) {
    return wallet >= Account::treasurer && wallet <= Account::board;
}
[[nodiscard]] constexpr bool is_office(Account wallet) {
    return wallet == Account::treasurer || wallet == Account::former_treasurers;
}

/// Blocks store the numbers of bookings, so none may ever change.
enum class RowKind : std::uint8_t {
    transfer,     ///< between two wallets of the club, or between two others
    first_coins,  ///< of the genesis block, for somebody else than the club
    voucher,
    top_up,
    expense,
    unexplained_out,
    sale,
    dues,
    cash_out,
    unexplained_in,
    dues_by_club,  ///< a wallet of the club has paid a member's link
    opening_credit,
    charge,
    // Bookings.
    dues_in_cash,
    cash_in,
    cash_spent,
    opening_cash,
    dues_by_bank,
    bank_in,
    bank_spent,
    opening_bank,
    deposit,
    other_charge,
    write_off,
    opening_debt,
};

[[nodiscard]] constexpr bool is_booking(RowKind kind) {
    return kind >= RowKind::dues_in_cash && kind <= RowKind::opening_debt;
}

/// Returns the id of the payment of a member's opening credit, which the ledger thus confirms once.
[[nodiscard]] inline OrderId id_of_opening_credit(const MemberId& member) {
    static const OrderId mark = id_of_key("opening credit", 0);
    OrderId id = mark;
    std::ranges::copy_backward(member.bytes, id.bytes.end());
    return id;
}

/// Returns the member in such an id; nothing for another id.
[[nodiscard]] inline std::optional<MemberId> member_opened_by(const OrderId& id) {
    const auto member = MemberId::from(id.view().last<MemberId::size_bytes>());
    return id == id_of_opening_credit(member) ? std::optional{member} : std::nullopt;
}

/// Returns what a payment of the treasurer to somebody else is, unless it is a sale's refund. Only
/// she chooses its id, so no payee's link can make it look like a top-up.
[[nodiscard]] inline RowKind kind_of_spending(const Reference& reference) {
    if (is_kind(reference.topic, TopicKind::refund)) return RowKind::unexplained_out;
    if (is_top_up(reference.id)) return RowKind::top_up;
    if (member_opened_by(reference.id)) return RowKind::opening_credit;
    return is_kind(reference.topic, TopicKind::voucher) ? RowKind::voucher : RowKind::expense;
}

/// What a kind of row is called, and how it is booked. The account `none` stands for the payer's
/// wallet in the debit, and for the payee's in the credit.
struct RowRule {
    std::string_view name;           ///< for programs and files, and the id of a phrase
    std::string_view reversal_name;  ///< of a row that takes such a row back
    Account debit;
    Account credit;

    [[nodiscard]] constexpr bool has(Account account) const {
        return debit == account || credit == account;
    }
};

/// In the order of RowKind.
inline constexpr auto row_rules = [] {
    using enum Account;
    return std::to_array<RowRule>({
        {phrase_id("transfer"), phrase_id("refund"), none, none},
        {phrase_id("first coins"), "", opening, none},
        {phrase_id("voucher"), phrase_id("voucher taken back"), starting_money, none},
        {phrase_id("top-up"), phrase_id("top-up given back"), cash_box, none},
        {phrase_id("expense"), "", expenses, none},
        {phrase_id("unexplained"), "", unexplained_spending, none},
        {phrase_id("sale"), phrase_id("refund of sale"), none, takings},
        {phrase_id("dues"), phrase_id("refund of dues"), none, dues_owed},
        {phrase_id("cash-out"), phrase_id("refund of cash-out"), none, cash_box},
        {phrase_id("unexplained"), phrase_id("refund"), none, unexplained_income},
        {phrase_id("dues paid by the club"), phrase_id("refund of dues"), expenses, dues_owed},
        {phrase_id("opening credit"), "", opening, none},
        {phrase_id("dues charged"), phrase_id("dues cancelled"), dues_owed, dues},
        {phrase_id("dues in cash"), phrase_id("dues in cash reversed"), cash_box, dues_owed},
        {phrase_id("cash in"), phrase_id("cash in cancelled"), cash_box, other_income},
        {phrase_id("cash spent"), phrase_id("cash spent cancelled"), other_spending, cash_box},
        {phrase_id("opening cash"), phrase_id("opening cash"), cash_box, opening},
        {phrase_id("dues by bank"), phrase_id("dues by bank reversed"), bank, dues_owed},
        {phrase_id("bank income"), phrase_id("bank income cancelled"), bank, other_income},
        {phrase_id("bank spending"), phrase_id("bank spending cancelled"), other_spending, bank},
        {phrase_id("opening bank"), phrase_id("opening bank"), bank, opening},
        {phrase_id("cash to bank"), phrase_id("cash from bank"), bank, cash_box},
        {phrase_id("charge"), phrase_id("charge cancelled"), dues_owed, other_income},
        {phrase_id("write-off"), phrase_id("write-off cancelled"), other_spending, dues_owed},
        {phrase_id("opening debt"), phrase_id("opening debt cancelled"), dues_owed, opening},
    });
}();
static_assert(row_rules.size() == std::to_underlying(RowKind::opening_debt) + 1);

[[nodiscard]] constexpr const RowRule& rule_of(RowKind kind) {
    return row_rules.at(std::to_underlying(kind));
}

/// Returns the kind of booking with this name; nothing if there is none.
[[nodiscard]] inline std::optional<RowKind> booking_called(std::string_view name) {
    const auto kind = static_cast<RowKind>(std::ranges::find(row_rules, name, &RowRule::name) -
                                           row_rules.begin());
    return is_booking(kind) ? std::optional{kind} : std::nullopt;
}

inline constexpr std::int64_t seconds_per_day = 86'400;

/// One output of a confirmed payment, or one amount of the register. It debits one account and
/// credits another by the same amount. It has no name and no text; Treasury looks those up.
struct JournalRow {
    RowKind kind{};
    bool is_reversal = false;  ///< it takes such a row back, so debit and credit change places
    Account from{};            ///< the wallet that the coins leave; `none` in a row of the register
    Account to{};
    std::uint16_t day = 0;  ///< see BookingRecord
    Height height{};
    std::uint32_t time = 0;     ///< of its block, in seconds since 1970; 0 for the first coins
    std::uint32_t refunds = 0;  ///< the position of the row that it refunds; 0 if there is none
    Cents amount = 0;           ///< is not negative
    Cents refunded = 0;         ///< by other rows; at most `amount`
    MemberId member{};          ///< whose dues it concerns, or else who pays or is paid; or zeros
    PublicKeyHash payer{};
    PublicKeyHash payee{};
    /// The output's first reference. A row of the register has the topic of its dues, and the id of
    /// its booking before eight zeros.
    Reference reference{};
    OutPoint coin{};  ///< the output; in a row of the register, the entry

    [[nodiscard]] const RowRule& rule() const { return rule_of(kind); }
    [[nodiscard]] std::string_view name() const {
        return is_reversal ? rule().reversal_name : rule().name;
    }
    [[nodiscard]] Account debit() const {
        const Account account = is_reversal ? rule().credit : rule().debit;
        return account == Account::none ? from : account;
    }
    [[nodiscard]] Account credit() const {
        const Account account = is_reversal ? rule().debit : rule().credit;
        return account == Account::none ? to : account;
    }
    /// Returns what it adds to the sum of its kind.
    [[nodiscard]] Cents signed_amount() const { return is_reversal ? -amount : amount; }
    /// Whether it fits no rule, and has not gone back in full.
    [[nodiscard]] bool is_unexplained() const {
        return (kind == RowKind::unexplained_in || kind == RowKind::unexplained_out) &&
               !is_reversal && refunded < amount;
    }
    /// Whether its payer asks a treasurer for cash: by a cash-out link, or by refunding a top-up.
    [[nodiscard]] bool asks_for_cash() const {
        return is_office(to) && (is_kind(reference.topic, TopicKind::cash_out) ||
                                 is_refund_of_top_up(reference.topic));
    }
    [[nodiscard]] bool moves_cash() const { return rule().has(Account::cash_box); }
    /// Returns the id of its booking, if its kind `is_booking`.
    [[nodiscard]] MemberId booking() const {
        return MemberId::from(reference.id.view().first<MemberId::size_bytes>());
    }
    /// Returns when it counts, in seconds since the club's clocks showed 1970.
    [[nodiscard]] std::int64_t date(const TimeZone& zone) const {
        return day > 0 ? day * seconds_per_day : zone.local(time);
    }
    /// Returns what stays the same if it is undone and then repeated by the same order. A payment
    /// whose cash is no longer booked has another identity.
    [[nodiscard]] auto identity(bool with_cash = true) const {
        return std::tuple{payer, reference.topic, reference.id, payer.is_zero() && is_reversal,
                          with_cash && moves_cash()};
    }

    friend bool operator==(const JournalRow&, const JournalRow&) = default;
};

}  // namespace bezant
