// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/doubt.hpp"
#include "club/dues.hpp"
#include "club/member_list.hpp"
#include "club/voucher_book.hpp"

namespace bezant {

/// A change of the register.
struct RegisterChange {
    std::vector<RegisterRecord> records{};  ///< none if the register has it already
    std::string description{};              ///< a line for each thing that it does

    void add(const RegisterChange& more) {
        records.insert(records.end(), more.records.begin(), more.records.end());
        description += more.description;
    }
};

/// What a member owes: what was charged, less what was paid, plus what was refunded.
struct MemberAccount {
    struct Debt {
        RequestReport request;
        Amount amount;
    };
    std::vector<Debt> debts{};  ///< oldest first
    Amount credit{};            ///< what she has paid too much, if that covers all her debts
};

/// A payment that a wallet is to make once.
struct SinglePayout {
    Payout payout;                          ///< of the amount 0 if nothing is left to pay
    std::string payee;                      ///< her name or, without one, her address
    std::optional<StatementRow> earlier{};  ///< the last payment that was made for it
    Amount earlier_sum{};
};

/// An equal order within this time is probably the same one, typed again.
inline constexpr Duration retyped_time = seconds(3'600);

/// Makes all decisions about a club's members and their money, for any wallet on a network with a
/// currency. It changes nothing. Each decision says what is still missing, so a command that was
/// interrupted can be repeated.
///
/// A decision that returns records needs `may_enter` and current keys. Before it pays or enters
/// anything, the caller must pass the wallet's complete statement to `check`.
class Treasury {
public:
    /// The books must outlive it, and stay as they are.
    Treasury(const ClubBooks& books, RegisterKeys keys, DeviceRecords device);

    [[nodiscard]] const ClubBooks& books() const { return books_; }
    [[nodiscard]] const Register& club_register() const { return books_.book; }
    [[nodiscard]] const MemberList& members() const { return members_; }
    [[nodiscard]] bool is_treasurer() const {
        return club_register().treasurer() == books_.club.own;
    }
    [[nodiscard]] bool has_handed_over() const {
        return !is_treasurer() && club_register().is_office(books_.club.own);
    }
    /// Whether commands write into the register. In a club that has had members without one, they
    /// do not until the treasurer has entered those (`drafts`).
    [[nodiscard]] bool may_enter() const;
    [[nodiscard]] bool has_keys() const { return keys_.are_current(books_.club, club_register()); }

    /// Fails unless the books have all that the wallet's statement shows as confirmed. A server
    /// that hides the newest entries could otherwise have a replaced address paid. It returns an
    /// entry of the wallet that is not confirmed yet, if there is one; nothing may be decided
    /// before that is.
    [[nodiscard]] Result<const StatementRow*> check(const WalletStatement& statement) const;

    /// Returns the rows that pay for the next entry, with as many of the records as fit, and
    /// removes those. The ledger refuses them if another device has made an entry meanwhile. It
    /// adds a ZoneRecord if the register has none: for a new club, that of this device.
    [[nodiscard]] std::vector<Payout> entry_of(std::vector<RegisterRecord>& records) const;

    // Changes of the register (treasury_entries.cpp).

    /// Admits those of these people whom the register lacks.
    [[nodiscard]] RegisterChange admit(std::span<const VoucherOrder> people) const;
    /// Gives an address a name. That is a member's new address if the name is known. Otherwise it
    /// renames the member who has the address, or admits a new one. `is_misused` says that the
    /// wallet is not that of the member for whom it is proposed.
    [[nodiscard]] Result<RegisterChange> name_address(const MemberName& name,
                                                      const PublicKeyHash& owner,
                                                      bool is_misused = false) const;
    /// Returns the names and marks that do the same on this device alone.
    [[nodiscard]] Result<PayeeChanges> label_address(const MemberName& name,
                                                     const PublicKeyHash& owner) const;
    [[nodiscard]] Result<RegisterChange> rename(const KnownMember& person,
                                                const MemberName& name) const;
    /// Stops all payments to a member's name until she has a new address.
    [[nodiscard]] RegisterChange lose_wallet(const KnownMember& person) const;
    [[nodiscard]] RegisterChange leave(const KnownMember& person) const;
    /// Enters the proposed addresses of these people.
    [[nodiscard]] Result<RegisterChange> confirm(std::span<const KnownMember* const> people) const;
    /// Enters what the register lacks of these requests for dues: their charges, and their
    /// withdrawals.
    [[nodiscard]] RegisterChange charge(std::span<const RequestReport> requests) const;
    /// Withdraws a charge or a sign. It has no records if the register has neither.
    [[nodiscard]] RegisterChange withdraw(const Address& request) const;
    /// Names the bar's wallet, unless that is the treasurer's. With a `sign`, it enters that, too.
    [[nodiscard]] Result<RegisterChange> name_bar(const BarRecord& bar,
                                                  const std::optional<SignRecord>& sign) const;
    /// Enters a booking with a text that only treasurers can read.
    [[nodiscard]] RegisterChange booking(BookingRecord record, const std::string& text) const;
    /// Enters the purpose of the expense with this id, unless it is empty or the register has one.
    [[nodiscard]] RegisterChange explain(const OrderId& expense, const std::string& text) const;
    /// Does that for the notes of the expenses among these rows of the wallet's statement.
    [[nodiscard]] RegisterChange explain(std::span<const StatementRow> rows) const;
    /// Enters all that only this device knows: names, addresses, dues, the wallet's own signs, and
    /// the notes of its expenses.
    [[nodiscard]] Result<RegisterChange> drafts(const WalletStatement& statement) const;
    [[nodiscard]] Result<RegisterChange> hand_over(const PublicKey& successor,
                                                   const SecretBytes<64>& seed,
                                                   const VoucherBook& vouchers) const;

    /// Returns why it may be a slip to give a name to a member, who is null if she is new.
    [[nodiscard]] std::vector<Warning> doubts_about(const MemberName& name,
                                                    const KnownMember* person) const;
    /// Returns why it may be a slip to give a name to an address; see `name_address`.
    [[nodiscard]] std::vector<Warning> doubts_about(const MemberName& name,
                                                    const PublicKeyHash& owner,
                                                    bool is_misused) const;

    // Accounts (treasury.cpp).

    /// Returns the device's requests and the register's charges, newest first. Each has its
    /// member's present name, has `received` what she has paid ahead, and a charge asks for payment
    /// to the present treasurer.
    [[nodiscard]] const std::vector<RequestReport>& requests() const { return requests_; }
    /// Returns who is to pay one of them; null if it is not for dues.
    [[nodiscard]] const KnownMember* debtor_of(const RequestReport& request) const;
    /// Returns those of a run that are not withdrawn.
    [[nodiscard]] std::vector<RequestReport> requests_of_run(const std::string& run) const;
    [[nodiscard]] const MemberAccount& account_of(const KnownMember& member) const {
        return accounts_.at(&member);
    }
    /// Returns a member's account as the register has it. Any wallet can read that, without names.
    [[nodiscard]] MemberAccount account_of(const MemberId& member) const;
    /// Returns what a member's former wallets hold.
    [[nodiscard]] Amount stranded_of(const KnownMember& member) const;
    /// Whether she has left, and has and owes nothing. Lists then leave her out.
    [[nodiscard]] bool is_settled(const KnownMember& member) const;
    /// Returns what each member was last charged in a run that still holds, unless a RateRecord is
    /// later.
    [[nodiscard]] std::map<MemberId, Amount> rates() const;
    /// Returns the request by which a member turns her money into cash.
    [[nodiscard]] RequestReport cash_out(Amount amount, std::string_view key) const;
    /// Returns the terms of a member's dues. Unless only this device knows her, their topic follows
    /// from her id, and does not reveal her name.
    [[nodiscard]] RequestTerms dues_of(const Due& due, const std::string& note,
                                       const RunTerms& run) const;
    /// Returns why it may be a slip to pay these members.
    [[nodiscard]] std::vector<Warning> doubts_about(
        std::span<const KnownMember* const> payees) const;

    /// Returns a member's name or, if this wallet cannot read that, her id; nothing for zeros.
    [[nodiscard]] std::string name_of(const MemberId& member) const;
    /// Returns what a row of the journal is for, as far as this wallet can read it.
    [[nodiscard]] std::string text_of(const JournalRow& row) const;
    [[nodiscard]] std::string text_of(const BookingRecord& booking) const {
        return keys_.open(booking.id, booking.sealed_text).value_or("");
    }

    // Payments (treasury_payments.cpp).

    /// Returns the wallet's statement after the rows of the other treasurers, if it is the
    /// treasurer's. Vouchers have their members' present names.
    [[nodiscard]] WalletStatement with_history(const WalletStatement& statement) const;
    /// Lets the wallet's vouchers read `with_history`, and tells them what the books know.
    [[nodiscard]] Result<void> read_vouchers(VoucherBook& vouchers,
                                             const WalletStatement& statement) const;
    /// Returns the id of a member's vouchers, whether the register has her or not.
    [[nodiscard]] MemberId member_id(const std::string& name) const;
    /// Does what `plan_table` does, but takes all addresses of a member for one, and all treasurers
    /// for one payer. It refuses an unpaid row for an address that its member has replaced.
    [[nodiscard]] Result<TablePlan> plan_rows(std::vector<ListedPayout> table,
                                              const WalletStatement& statement, const RunTerms& run,
                                              const RunFacts& facts) const;
    /// Returns what is missing so that `total`, or else all, of a confirmed sale has gone back. The
    /// treasurer and the bar pay a member at her present address. The sale must have a payer.
    [[nodiscard]] Result<SinglePayout> refund(const StatementRow& sale, std::optional<Amount> total,
                                              const WalletStatement& history) const;
    /// Pays a member for her cash, once for each idempotency key.
    [[nodiscard]] Result<SinglePayout> top_up(const KnownMember& member, Amount amount,
                                              std::string_view key,
                                              const WalletStatement& history) const;
    /// Pays a member without getting cash, once for each idempotency key.
    [[nodiscard]] Result<SinglePayout> pay_expense(const KnownMember& member, Amount amount,
                                                   const std::string& note, std::string_view key,
                                                   const WalletStatement& history) const;

private:
    [[nodiscard]] std::string text_of(const Address& address) const;
    [[nodiscard]] Address first_address_of(const Address& address) const;
    [[nodiscard]] RequestReport report_on(const Register::Charge& charge) const;
    void list_requests();
    void settle_accounts();
    [[nodiscard]] Result<SinglePayout> pay_once(const KnownMember& member, Payout payout,
                                                const PaymentTopic& topic,
                                                const WalletStatement& history) const;
    [[nodiscard]] Result<PublicKeyHash> refund_owner(const PublicKeyHash& payer) const;
    [[nodiscard]] Result<void> check_address(const PublicKeyHash& owner,
                                             const KnownMember* person) const;
    MemberId enrol(const std::string& name, RegisterChange& change) const;
    void add_name(const MemberId& id, const std::string& name, RegisterChange& change) const;
    void add_new_name(const KnownMember& person, const std::string& name,
                      RegisterChange& change) const;
    void add_charges(std::span<const RequestReport> requests, RegisterChange& change) const;

    const ClubBooks& books_;
    RegisterKeys keys_;
    DeviceRecords device_;
    MemberList members_;
    std::vector<RequestReport> requests_;
    std::map<const KnownMember*, MemberAccount> accounts_;
};

}  // namespace bezant
