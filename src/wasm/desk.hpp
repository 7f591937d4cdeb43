// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/orders/member_sheet.hpp"
#include "wasm/wallet.hpp"

// The JSON messages of the desk, the treasurer's page. Read `DeskRoutes`, at the end, first.
// Amounts are text, and an optional one is empty if it is 0. The templates describe JSON:
// `Omitted` is an optional member, `OneOf` an enum, `Only<"x">` an object with the one member x,
// `Joined` an object with the members of two others, and `Written` a value that is JSON already.
namespace bezant::web::page {

/// What the treasurer asks for. ClubOrder::Kind says which members each kind uses. A browser's
/// history stores these messages, so their names must not change.
struct DeskAction {
    /// These are in the order of ClubOrder::Kind, whose later kinds the desk does not use.
    OneOf<"add", "replace", "confirm", "lose", "rename", "leave", "topUp", "expense", "refund",
          "cashOut", "book", "tickOff", "cancel", "moveIn", "charge", "withdraw", "bar", "price",
          "handOver", "zone">
        kind;
    Omitted<std::vector<std::string>> members{};
    Omitted<std::string> text{};
    Omitted<std::string> sealed_text{};  ///< an encrypted `text`; see `seal_text`
    Omitted<std::string> amount{};
    Omitted<std::vector<std::string>> rates{};  ///< in the order of `members`, as they were typed
    Omitted<bool> keeps_rates{};
    Omitted<std::string> booking{};  ///< the name of a kind of row (club/journal.hpp)
    Omitted<bool> is_reversal{};
    Omitted<std::uint16_t> day{};
    Omitted<std::string> cancelled{};
    Omitted<std::string> request{};
    Omitted<std::string> code{};  ///< a card's public code, or a successor's
    Omitted<TransactionId> id{};  ///< with `output`, it names a sale
    Omitted<std::uint32_t> output{};
};
BOOST_DESCRIBE_STRUCT(DeskAction, (),
                      (kind, members, text, sealed_text, amount, rates, keeps_rates, booking,
                       is_reversal, day, cancelled, request, code, id, output))

/// An action as the page sends it to `desk_step`.
struct DeskOrder : DeskAction {
    std::string key;            ///< the idempotency key
    Omitted<std::string> head;  ///< the `head` of the previous DeskStep
    Omitted<bool> is_agreed;    ///< without it, nothing is paid
};
BOOST_DESCRIBE_STRUCT(DeskOrder, (DeskAction), (key, head, is_agreed))

/// The next step of an order. `says` describes it to the treasurer.
struct DeskStep {
    bool is_done = false;
    bool is_last = false;  ///< it pays the order's money, so no step may follow it
    std::vector<Written<Phrase>> says{};
    std::vector<Written<Phrase>> warnings{};
    std::string address;  ///< of the card or the successor; or empty
    std::string head;     ///< the last entry seen; after a newer one, the order enters nothing
};
BOOST_DESCRIBE_STRUCT(DeskStep, (), (is_done, is_last, says, warnings, address, head))

struct Debt {
    std::string title;
    std::string run;
    std::string text;  ///< the text of the manual booking that made the debt, if any
    std::string amount;
    std::string request;  ///< the address to pay
};
BOOST_DESCRIBE_STRUCT(Debt, (), (title, run, text, amount, request))

struct Member {
    std::string id;
    std::string name;
    std::string address;        ///< empty while she has no wallet
    bool is_confirmed = false;  ///< if not, the address is only a guess, from her voucher
    bool has_left = false;
    bool is_settled = false;  ///< she has left, and has and owes nothing
    std::string balance;
    std::string stranded;  ///< the money left on her former cards
    std::string owes;
    std::string credit;
    std::string rate;  ///< of her next dues; empty if she has none yet
    std::vector<Debt> debts;
};
BOOST_DESCRIBE_STRUCT(Member, (),
                      (id, name, address, is_confirmed, has_left, is_settled, balance, stranded,
                       owes, credit, rate, debts))

/// A row of the journal. Its party is the member whose dues it concerns, or else the other wallet.
struct DeskRow {
    OneOf<"member", "oldCard", "bar", "treasurer", "unknown", "none"> party;
    std::string member;  ///< an id, or empty
    TransactionId id;
    std::uint32_t output = 0;
    std::uint32_t time = 0;
    std::uint16_t day = 0;  ///< a backdated booking's date, in days since 1970; otherwise 0
    std::optional<DeskAction> cancellation;  ///< the action that undoes this booking
    Written<Phrase> kind;
    std::string note;
    std::string amount;
    bool can_refund = false;
    bool awaits_cash = false;  ///< its payer has asked for cash, and no cash is booked yet
};
BOOST_DESCRIBE_STRUCT(DeskRow, (),
                      (party, member, id, output, time, day, cancellation, kind, note, amount,
                       can_refund, awaits_cash))
/// A row with a plus or minus. It has neither if the member's or treasurers' money stays the same.
using SignedRow = Joined<DeskRow, Only<"sign">>;

struct DuesRun {
    std::string name;
    std::string sum{};
    std::size_t charged = 0;  ///< the number of charges
    std::vector<Joined<Only<"member">, Only<"amount">>> debtors{};
};
BOOST_DESCRIBE_STRUCT(DuesRun, (), (name, sum, charged, debtors))

struct Bar {
    std::string name;
    std::string address;
    std::string balance;
};
BOOST_DESCRIBE_STRUCT(Bar, (), (name, address, balance))

struct Sign {
    std::string note;
    std::string price;
    std::string link;
};
BOOST_DESCRIBE_STRUCT(Sign, (), (note, price, link))

/// How many rows to list and, unless it is empty, the id of the member whose rows they are.
using RowChoice = Joined<Only<"entries", std::uint64_t>, Only<"member">>;

/// All that the desk shows. `role` is that of the open wallet (`role_of` in wallet_desk_view.cpp).
struct Desk {
    OneOf<"treasurer", "unregistered", "former", "successor", "unfit"> role;
    std::string code;         ///< with which a treasurer hands over to this wallet
    std::string owed;         ///< the money that no treasurer or bar has; the club owes it
    std::string cash_box;     ///< what the cash box should hold
    std::string bank;         ///< what the bank account should hold
    std::string former_have;  ///< the money in former treasurers' wallets
    std::vector<Member> members;
    std::vector<DuesRun> runs;            ///< newest first
    std::vector<std::string> used_cards;  ///< the addresses that members or the bar have had
    std::optional<Bar> bar;
    std::vector<Sign> signs;
    bool needs_zone = false;        ///< the register has entries, but no time zone yet
    std::vector<DeskRow> awaiting;  ///< the recent payments that await cash
    std::vector<DeskRow> undone;    ///< the recent rows of undone blocks
    std::vector<SignedRow> rows;    ///< newest first
};
BOOST_DESCRIBE_STRUCT(Desk, (),
                      (role, code, owed, cash_box, bank, former_have, members, runs, used_cards,
                       bar, signs, needs_zone, awaiting, undone, rows))

using SheetColumn = WordOf<sheet_column_names>;

/// A pasted spreadsheet of members to import, with the meaning that the treasurer gave each column.
/// The order "moveIn" has this message, with a card for each member, as its `text`.
struct Sheet {
    std::string text;
    Omitted<std::vector<SheetColumn>> columns;
    Omitted<std::size_t> heading_rows;
    Omitted<std::vector<std::string>> cards;
};
BOOST_DESCRIBE_STRUCT(Sheet, (), (text, columns, heading_rows, cards))

struct SheetPerson {
    std::string name;
    std::string credit;
    std::string debt;
    std::string rate;
    bool needs_card = false;
    bool is_left_out = false;  ///< she has left, or the club cannot pay her now
    bool is_opened = false;    ///< she already has an opening balance, which is shown here
};
BOOST_DESCRIBE_STRUCT(SheetPerson, (),
                      (name, credit, debt, rate, needs_card, is_left_out, is_opened))

struct SheetPreview {
    std::vector<SheetPerson> people;
    std::string credits;
    std::string debts;
    std::string total;  ///< the cells of a last row that is taken for a total
    std::vector<Written<Phrase>> warnings;
};
BOOST_DESCRIBE_STRUCT(SheetPreview, (), (people, credits, debts, total, warnings))

/// How a Sheet was understood. It has either a preview or a problem.
struct SheetReading {
    std::vector<SheetColumn> columns;               ///< one that is not clear has an empty name
    std::vector<std::vector<std::string>> samples;  ///< the first cells of each column
    std::size_t heading_rows = 0;
    Omitted<SheetPreview> preview;
    Omitted<Failure> problem;
    Omitted<std::string> row;  ///< the first cell of the problem's row
};
BOOST_DESCRIBE_STRUCT(SheetReading, (), (columns, samples, heading_rows, preview, problem, row))

struct CashRequest {
    std::string member;
    std::string amount;
    std::string key;
};
BOOST_DESCRIBE_STRUCT(CashRequest, (), (member, amount, key))

struct CashOut {
    std::string link;
    /// The payments to that link. The member gets cash only for those that she has made.
    std::vector<Joined<DeskRow, Only<"is_hers", bool>>> payments{};
};
BOOST_DESCRIBE_STRUCT(CashOut, (), (link, payments))

/// Both ends are in seconds since 1970, in the club's local time.
struct Period {
    Omitted<std::uint32_t> since;
    Omitted<std::uint32_t> until;
};
BOOST_DESCRIBE_STRUCT(Period, (), (since, until))
using JournalRequest = Joined<Period, Only<"is_for_hledger", bool>>;

/// A heading, a sum, or a row of the journal. Only a row has `day`, `entered` and `note`.
struct ReportLine {
    Written<Phrase> label;
    std::string_view mark{};
    std::string amount{};
    Omitted<std::string> day{};
    Omitted<std::string> entered{};  ///< the day on which a backdated row was entered
    Omitted<std::string> note{};
};
BOOST_DESCRIBE_STRUCT(ReportLine, (), (label, mark, amount, day, entered, note))
using Report = Joined<Only<"zone">, Only<"lines", std::vector<ReportLine>>>;

}  // namespace bezant::web::page

namespace bezant::web::wallet {

/// The desk's requests. Only desk.wasm has them, so that a member's phone loads less code. Each
/// call's context has the treasurer's seed.
struct DeskRoutes {
    static Result<page::Desk> desk(const Call& call, const page::RowChoice& rows);
    /// Returns the next step of an order, and makes its payment if the order `is_agreed`. Steps
    /// follow from the chain, so the caller repeats the order until `is_done` or `is_last`. It
    /// fails with `too_early` while a payment of this wallet is unconfirmed.
    static Result<page::DeskStep> desk_step(const Call& call, const page::DeskOrder& sent);
    /// Encrypts the text of an order, which may be a name, so that the browser's history may keep
    /// it. Only this treasurer's seed opens the result, which an order has as its `sealed_text`.
    static Result<std::string> seal_text(const Call& call, const Only<"text">& plain);
    static Result<page::SheetReading> read_sheet(const Call& call, const page::Sheet& pasted);
    /// Returns the link by which a member changes an amount into cash, and the payments to it.
    static Result<page::CashOut> cash_out(const Call& call, const page::CashRequest& wanted);
    static Result<page::Report> report(const Call& call, const page::Period& wanted);
    /// Returns the journal as the text of a file: for hledger, or else in CSV.
    static Result<std::string> journal(const Call& call, const page::JournalRequest& wanted);
    /// Signs a node's challenge with the wallet's first key, to prove who is asking.
    static Result<std::string> challenge(const Call& call, const Only<"challenge">& hex);
};
BOOST_DESCRIBE_STRUCT(DeskRoutes, (),
                      (desk, desk_step, seal_text, read_sheet, cash_out, report, journal,
                       challenge))

/// Parses an amount, which must be in whole hundredths.
[[nodiscard]] Result<Amount> typed_cents(const Call& call, const std::string& typed);
/// Returns the club's books at the wallet's tip, with the names that the context's seed decrypts.
/// It fails with `too_early` until they are read. The result is valid only during this call.
[[nodiscard]] Result<Treasury> named_treasury(const Call& call);

}  // namespace bezant::web::wallet
