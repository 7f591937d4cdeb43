// SPDX-License-Identifier: Apache-2.0
// Converts a club's books into the `page::` structs that the treasurer's page shows. A journal row
// is either a payment between two wallets, or a *booking*, which moves no coins (cash spent, say).
// `is_office` means a present or former treasurer's wallet, and `is_club` any wallet of the club.
#include <algorithm>
#include <ranges>

#include "club/journal_files.hpp"
#include "club/orders/order.hpp"
#include "wasm/desk.hpp"

namespace bezant::web::wallet {

namespace {

std::string id_text(const KnownMember* member) {
    return member != nullptr && member->id ? to_hex(member->id->view()) : "";
}

std::vector<page::Member> members_of(const Call& call, const Treasury& treasury) {
    const Register& book = treasury.club_register();
    const std::map<MemberId, Amount> rates = treasury.rates();
    std::vector<page::Member> all;
    for (const KnownMember& member : treasury.members().all()) {
        if (!member.id) continue;
        const MemberAccount& account = treasury.account_of(member);
        Amount owes;
        std::vector<page::Debt> debts;
        for (const auto& [request, amount] : account.debts) {
            add(owes, amount);
            const Register::Charge& charge = book.charges.at(request.topic);
            debts.push_back(
                {.title = charge.note,
                 .run = request.run,
                 .text = charge.booking ? treasury.text_of(book.bookings.at(*charge.booking).record)
                                        : "",
                 .amount = to_text(amount),
                 .request = call.text_of(request.address())});
        }
        const Amount balance =
            treasury.books().balance_of(member.address.value_or(PublicKeyHash{}));
        all.push_back({.id = id_text(&member),
                       .name = member.shown(),
                       .address = member.address ? call.text_of({*member.address}) : "",
                       .is_confirmed = member.is_confirmed,
                       .has_left = member.has_left,
                       .is_settled = treasury.is_settled(member),
                       .balance = to_text(balance),
                       .stranded = text_unless_zero(treasury.stranded_of(member)),
                       .owes = text_unless_zero(owes),
                       .credit = text_unless_zero(account.credit),
                       .rate = rates.contains(*member.id) ? to_text(rates.at(*member.id)) : "",
                       .debts = std::move(debts)});
    }
    return all;
}

/// Returns all addresses that members or the bar have had. A card with one of them is not blank.
std::vector<std::string> used_cards(const Call& call, const Register& book) {
    std::vector<std::string> all;
    for (const auto& [owner, member] : book.member_at) all.push_back(call.text_of({owner}));
    for (const BarRecord& each : book.bars) all.push_back(call.text_of({each.owner}));
    return all;
}

/// Returns the runs of dues, newest first.
std::vector<page::DuesRun> runs_of(const Treasury& treasury) {
    std::vector<page::DuesRun> runs;
    std::vector<Amount> sums;
    std::map<std::string, std::size_t> index_of_run;
    for (const RequestReport& each : treasury.requests()) {
        if (each.state == RequestState::withdrawn || each.run.empty()) continue;
        const auto [index, is_new] = index_of_run.emplace(run_spelling(each.run), runs.size());
        if (is_new) runs.push_back({each.run});
        ++runs[index->second].charged;
        sums.resize(runs.size());
        add(sums[index->second], each.request.amount);
    }
    for (std::size_t i = 0; i < runs.size(); ++i) runs[i].sum = to_text(sums[i]);
    for (const KnownMember& member : treasury.members().all()) {
        for (const auto& [request, amount] : treasury.account_of(member).debts)
            if (!request.run.empty())
                runs.at(index_of_run.at(run_spelling(request.run)))
                    .debtors.push_back({{id_text(&member)}, {to_text(amount)}});
    }
    return runs;
}

/// Returns the order that undoes a row's booking, if that can be undone. A booking that has charged
/// a member is undone by withdrawing the charge.
std::optional<page::DeskAction> cancellation_of(const Call& call, const Register& book,
                                                const JournalRow& row) {
    const MemberId id = row.booking();
    if (!is_booking(row.kind) || !book.bookings.contains(id) ||
        book.bookings.contains(id_of_cancellation(id)))
        return {};
    // A write-off's reversal cannot be cancelled. Withdrawing dues has reversed their write-offs.
    if (row.kind == RowKind::write_off &&
        (row.is_reversal || book.charges.at(book.bookings.at(id).record.dues).withdrawn_at))
        return {};
    const auto charge = book.charges.find(topic_of_booking(id));
    if (charge == book.charges.end())
        return page::DeskAction{.kind = "cancel", .cancelled = to_hex(id.view())};
    if (charge->second.withdrawn_at) return {};
    return page::DeskAction{.kind = "withdraw",
                            .request = call.text_of({book.treasurer(), charge->first})};
}

/// Returns the payment links of the drinks on sale, for printing.
Result<std::vector<page::Sign>> signs_of(const Call& call, const Register& book) {
    std::vector<page::Sign> all;
    const auto invitation = printed_invitation(call);
    if (!invitation) return unexpected{invitation.error()};
    for (const auto& [address, sign] : book.signs) {
        if (sign.is_withdrawn) continue;
        light::Link link = light::link_to({.owner = address.owner,
                                           .request = {sign.record.price, true, 0, {}},
                                           .note = sign.record.note,
                                           .topic = address.topic},
                                          *invitation, call.parameters().address_prefix);
        if (book.is_bar(address.owner)) link.name = book.bars.back().name;
        all.push_back({link.note, text_unless_zero(sign.record.price), to_text(link)});
    }
    return all;
}

/// Describes a journal row from the club's side; `party` is the kind of wallet on the other side.
page::DeskRow desk_row(const Call& call, const Treasury& treasury, const JournalRow& row) {
    const bool is_outgoing = is_office(row.from) || (row.from == Account::bar && !is_club(row.to));
    const Account other = is_outgoing ? row.to : row.from;
    const KnownMember* const holder = treasury.members().at(is_outgoing ? row.payee : row.payer);
    const KnownMember* const member =
        holder != nullptr ? holder : treasury.members().with_id(row.member);
    std::string_view party = member != nullptr ? "member" : "unknown";
    if (other == Account::none && member == nullptr) party = "none";
    if (other == Account::lost_wallets) party = "oldCard";
    if (is_club(other)) party = other == Account::bar ? "bar" : "treasurer";
    std::string text = treasury.text_of(row);
    if (text.empty() && row.kind == RowKind::expense)
        text = call.light().stored().records.label(subject_of(row.coin));
    // `refund_of` only tests the kind here: a refund or a voucher's redemption cannot be refunded.
    const auto no_earlier_refund = [](const OrderId&) { return std::nullopt; };
    const bool is_refundable = refund_of(row.payer, row.reference, no_earlier_refund).has_value();
    const bool is_kept_income = is_office(row.to) && !is_office(row.from) && row.refunded == 0;
    return {.party = party,
            .member = id_text(member),
            .id = row.coin.transaction,
            .output = row.coin.index,
            .time = row.time,
            .day = row.day,
            .cancellation = cancellation_of(call, treasury.club_register(), row),
            .kind = phrase_json(phrase(row.name())),
            .note = text,
            .amount = cents_text(row.amount),
            .can_refund = is_kept_income && is_refundable,
            .awaits_cash = is_kept_income && row.asks_for_cash() && row.is_unexplained()};
}

/// Returns the newest rows of the chosen member or, if none is chosen, of the treasurers, with all
/// bookings. A row's `sign` is plus if she or they gain money, minus for a loss, or else empty.
std::vector<page::SignedRow> rows_of(const Call& call, const Treasury& treasury,
                                     const page::RowChoice& chosen) {
    const auto& [count, member_id] = chosen;
    const KnownMember* const member =
        treasury.members().with_id(fixed_from_hex<MemberId>(member_id.value).value_or(MemberId{}));
    const auto is_listed = [&](Account wallet, const PublicKeyHash& owner) {
        return member != nullptr ? treasury.members().at(owner) == member : is_office(wallet);
    };
    std::vector<page::SignedRow> all;
    for (const JournalRow& row : std::views::reverse(treasury.books().journal)) {
        if (all.size() == count.value) break;
        const bool pays = is_listed(row.from, row.payer);
        const bool gets = is_listed(row.to, row.payee);
        const bool is_booked_here =
            member != nullptr ? row.member == member->id : is_booking(row.kind);
        const bool is_genesis_or_entry = row.time == 0 || row.to == Account::board;
        if (is_genesis_or_entry || (!pays && !gets && !is_booked_here)) continue;
        // A booking that changes the cash box or the bank account, not both, has that one's sign.
        const bool changes_cash_or_bank = member == nullptr && is_booked_here &&
                                          row.moves_cash() != row.rule().has(Account::bank);
        const bool is_decrease = changes_cash_or_bank ? row.credit() == Account::cash_box ||
                                                            row.credit() == Account::bank
                                                      : pays;
        const char* const sign = is_decrease ? "−" : "+";
        all.push_back(
            {desk_row(call, treasury, row), {pays == gets && !changes_cash_or_bank ? "" : sign}});
    }
    return all;
}

enum class Alert : std::uint8_t {
    awaits_cash,  ///< the payer asks for cash, which the treasurer has not booked yet
    undone,       ///< the row's block was undone
};

/// Returns the rows of the last 30 days that have this alert. The report has the older ones, too.
std::vector<page::DeskRow> alerts_of(const Call& call, const Treasury& treasury, Alert alert) {
    const bool of_undone = alert == Alert::undone;
    std::vector<page::DeskRow> all;
    for (const JournalRow& row : of_undone ? treasury.books().undone : treasury.books().journal)
        if (row.time > unix_seconds(call.now) - 30 * seconds_per_day &&
            (of_undone || (row.asks_for_cash() && row.is_unexplained())))
            all.push_back(desk_row(call, treasury, row));
    return all;
}

/// Returns the books and the wanted period, unless a server has left payments out.
Result<std::pair<Treasury, Period>> books_for_period(const Call& call, const page::Period& wanted) {
    auto treasury = named_treasury(call);
    if (const auto whole = treasury ? treasury->check({}) : unexpected{treasury.error()}; !whole)
        return unexpected{whole.error()};
    return std::pair{
        *std::move(treasury),
        Period{wanted.since.value_or(0), wanted.until.value_or(UINT32_MAX), zone_of(call)}};
}

/// An "unregistered" treasurer has members who are not in the register yet. An "unfit" wallet
/// cannot succeed her, because it is or was a member's or the bar's.
std::string_view role_of(const Treasury& treasury) {
    if (treasury.is_treasurer()) return treasury.may_enter() ? "treasurer" : "unregistered";
    if (treasury.has_handed_over()) return "former";
    return treasury.club_register().is_free(treasury.books().club.own) ? "successor" : "unfit";
}

}  // namespace

Result<page::Desk> DeskRoutes::desk(const Call& call, const page::RowChoice& rows) {
    const auto treasury = named_treasury(call);
    auto signs =
        treasury ? signs_of(call, treasury->club_register()) : unexpected{treasury.error()};
    if (!signs) return unexpected{signs.error()};
    const Register& book = treasury->club_register();
    const JournalSums sums = sums_of(treasury->books());
    std::optional<page::Bar> bar;
    if (!book.bars.empty()) {
        const BarRecord& last = book.bars.back();
        bar = {last.name, call.text_of({last.owner}),
               to_text(treasury->books().balance_of(last.owner))};
    }
    return page::Desk{.role = role_of(*treasury),
                      .code = successor_code(seed_of(call).value(), treasury->books().club),
                      .owed = cents_text(sums.owed()),
                      .cash_box = cents_text(sums[Account::cash_box]),
                      .bank = sums[Account::bank] == 0 ? "" : cents_text(sums[Account::bank]),
                      .former_have = text_unless_zero(amount_of(sums[Account::former_treasurers])),
                      .members = members_of(call, *treasury),
                      .runs = runs_of(*treasury),
                      .used_cards = used_cards(call, book),
                      .bar = std::move(bar),
                      .signs = *std::move(signs),
                      .needs_zone = !book.entries.empty() && book.zone.empty(),
                      .awaiting = alerts_of(call, *treasury, Alert::awaits_cash),
                      .undone = alerts_of(call, *treasury, Alert::undone),
                      .rows = rows_of(call, *treasury, rows)};
}

// Returns the link that a member pays to get cash, and the payments to that link so far.
Result<page::CashOut> DeskRoutes::cash_out(const Call& call, const page::CashRequest& wanted) {
    const auto amount = typed_cents(call, wanted.amount);
    const auto treasury = amount ? named_treasury(call) : unexpected{amount.error()};
    const auto invitation = treasury ? printed_invitation(call) : unexpected{treasury.error()};
    if (!invitation) return unexpected{invitation.error()};
    const RequestReport request =
        treasury->cash_out(*amount, std::string{random_key_prefix} + wanted.key);
    page::CashOut cash{
        to_text(light::link_to(request, *invitation, call.parameters().address_prefix))};
    for (const JournalRow* row : treasury->books().paid_to(request.address())) {
        const ClubOrder order{.kind = ClubOrder::Kind::cash_out,
                              .members = {fixed_from_hex<MemberId>(wanted.member).value()},
                              .sale = row->coin};
        // A dry run of the order fails if this is not her payment for cash, booked or not.
        const bool is_hers = next_step(order, {*treasury, {}, nullptr, {}}).has_value();
        cash.payments.push_back({desk_row(call, *treasury, *row), {is_hers}});
    }
    return cash;
}

Result<page::Report> DeskRoutes::report(const Call& call, const page::Period& wanted) {
    const auto opened = books_for_period(call, wanted);
    if (!opened) return unexpected{opened.error()};
    const auto& [treasury, period] = *opened;
    std::vector<page::ReportLine> lines;
    for (const auto& [label, mark, key, amount] : report_of(treasury.books(), period))
        if (!label.empty())
            lines.push_back(
                {phrase_json(phrase(label)), mark, key.empty() ? "" : cents_text(amount)});
    for (const auto& [title, key, rows] : lists_of(treasury.books(), period)) {
        if (!rows.empty()) lines.push_back({phrase_json(phrase(title))});
        for (const auto& [row, amount] : rows) {
            const std::string entered = statement_time(period.zone.local(row->time)).substr(0, 10);
            lines.push_back({.label = phrase_json(phrase(row->name())),
                             .amount = cents_text(amount),
                             .day = statement_time(row->date(period.zone)).substr(0, 10),
                             .entered = row->day > 0 ? entered : "",
                             .note = treasury.text_of(*row)});
        }
    }
    return page::Report{{period.zone.name}, {std::move(lines)}};
}

Result<std::string> DeskRoutes::journal(const Call& call, const page::JournalRequest& wanted) {
    const auto& [days, is_for_hledger] = wanted;
    const auto opened = books_for_period(call, days);
    if (!opened) return unexpected{opened.error()};
    const auto& [treasury, period] = *opened;
    return is_for_hledger.value ? journal_for_hledger(treasury, period)
                                : journal_csv(treasury, period);
}

}  // namespace bezant::web::wallet
