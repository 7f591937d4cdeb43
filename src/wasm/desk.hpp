// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/orders/member_sheet.hpp"
#include "wasm/wallet.hpp"

// What the treasurer's page, the desk, asks and gets. Amounts are text, as in wallet_messages.hpp,
// and one that may be missing is empty if it is 0.
namespace bezant::web::page {

/// As ClubOrder. A browser's history stores orders, so their names are part of a format.
struct DeskAction {
    /// These are in the order of ClubOrder::Kind, whose later kinds the desk does not use.
    OneOf<"add", "replace", "confirm", "lose", "rename", "leave", "topUp", "expense", "refund",
          "cashOut", "book", "tickOff", "cancel", "moveIn", "charge", "withdraw", "bar", "price",
          "handOver", "zone">
        kind;
    Omitted<std::vector<std::string>> members{};
    Omitted<std::string> text{};
    Omitted<std::string> sealed_text{};  ///< in place of a `text` that may have a name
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

struct DeskOrder : DeskAction {
    std::string key;
    Omitted<std::string> head;  ///< of the DeskStep before
    Omitted<bool> is_agreed;    ///< without it, nothing is paid
};
BOOST_DESCRIBE_STRUCT(DeskOrder, (DeskAction), (key, head, is_agreed))

struct DeskStep {
    bool is_done = false;
    bool is_last = false;  ///< it pays the order's money, so no step may follow it
    std::vector<Written<Phrase>> says{};
    std::vector<Written<Phrase>> warnings{};
    std::string address;  ///< of the card or the successor; or empty
    std::string head;     ///< the last entry of the register that the sentences are about
};
BOOST_DESCRIBE_STRUCT(DeskStep, (), (is_done, is_last, says, warnings, address, head))

struct Debt {
    std::string title;
    std::string run;
    std::string text;  ///< in place of `run`, if a booking has made the debt
    std::string amount;
    std::string request;
};
BOOST_DESCRIBE_STRUCT(Debt, (), (title, run, text, amount, request))

struct Member {
    std::string id;
    std::string name;
    std::string address;        ///< empty while she has no wallet
    bool is_confirmed = false;  ///< if not, the address has only used her voucher
    bool has_left = false;
    bool is_settled = false;  ///< she has left, and has and owes nothing
    std::string balance;
    std::string stranded;  ///< on her former cards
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
    std::uint16_t day = 0;  ///< for which a booking counts, since 1970; 0 for that of its `time`
    std::optional<DeskAction> cancellation;  ///< takes its booking back
    Written<Phrase> kind;
    std::string note;
    std::string amount;
    bool can_refund = false;
    bool awaits_cash = false;  ///< its payer has asked for cash, and the books have none for it
};
BOOST_DESCRIBE_STRUCT(DeskRow, (),
                      (party, member, id, output, time, day, cancellation, kind, note, amount,
                       can_refund, awaits_cash))
/// The sign is empty if the row changes neither the member's card nor the treasurers' money.
using SignedRow = Joined<DeskRow, Only<"sign">>;

struct DuesRun {
    std::string name;
    std::string sum{};
    std::size_t charged = 0;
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

struct Desk {
    OneOf<"treasurer", "unregistered", "former", "successor", "unfit"> role;
    std::string code;         ///< with which a treasurer hands over to this wallet
    std::string owed;         ///< what members have
    std::string cash_box;     ///< what it should hold
    std::string bank;         ///< what the account should hold
    std::string former_have;  ///< what former treasurers have
    std::vector<Member> members;
    std::vector<DuesRun> runs;            ///< newest first
    std::vector<std::string> used_cards;  ///< the addresses that members or the bar have had
    std::optional<Bar> bar;
    std::vector<Sign> signs;
    bool needs_zone = false;        ///< the club is older than time zones, and has not chosen one
    std::vector<DeskRow> awaiting;  ///< the recent payments that await cash
    std::vector<DeskRow> undone;    ///< the recent rows of undone blocks
    std::vector<SignedRow> rows;    ///< newest first
};
BOOST_DESCRIBE_STRUCT(Desk, (),
                      (role, code, owed, cash_box, bank, former_have, members, runs, used_cards,
                       bar, signs, needs_zone, awaiting, undone, rows))

using SheetColumn = WordOf<sheet_column_names>;

/// Pasted cells, and what the treasurer has said about them. With a card for each member, its JSON
/// is the text of an order "moveIn".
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
    bool is_left_out = false;
    bool is_opened = false;  ///< the balance here is hers of an earlier sheet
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

/// It has either a preview or a problem.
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
    /// Unless a payment is hers, the member gets no cash for it.
    std::vector<Joined<DeskRow, Only<"is_hers", bool>>> payments{};
};
BOOST_DESCRIBE_STRUCT(CashOut, (), (link, payments))

/// In seconds since the club's clocks showed 1970.
struct Period {
    Omitted<std::uint32_t> since;
    Omitted<std::uint32_t> until;
};
BOOST_DESCRIBE_STRUCT(Period, (), (since, until))
using JournalRequest = Joined<Period, Only<"is_for_hledger", bool>>;

/// A title has no amount. Only a row of the journal has the last three members.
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

/// The further requests that only desk.wasm answers, so that a member's phone loads less. The
/// context of each has the treasurer's seed.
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
/// It waits like `await_club`. The result is valid only during this call.
[[nodiscard]] Result<Treasury> named_treasury(const Call& call);

}  // namespace bezant::web::wallet
