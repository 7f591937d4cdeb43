// SPDX-License-Identifier: Apache-2.0
// What the treasurer's page shows: `Desk`, `CashOut` and `Report` of
// page/src/wallet/desk/protocol.ts. A booking is a journal row that moves no coins, such as cash
// spent. `is_office` means a present or former treasurer. A card is a paper wallet, the bar is the
// wallet that sells drinks, and a member's "stranded" money is in her former wallets.
#include <algorithm>
#include <ranges>

#include "club/journal_files.hpp"
#include "club/orders/order.hpp"
#include "wasm/wallet.hpp"
#include "web/api/failure_json.hpp"
#include "web/api/json_members.hpp"

namespace bezant::web::wallet {

namespace {

std::string id_text(const KnownMember* member) {
    return member != nullptr && member->id ? to_hex(member->id->view()) : "";
}

json::array members_json(const Call& call, const Treasury& treasury) {
    const std::map<MemberId, Amount> rates = treasury.rates();
    json::array all;
    for (const KnownMember& member : treasury.members().all()) {
        if (!member.id) continue;
        const MemberAccount& account = treasury.account_of(member);
        Amount owes;
        json::array debts;
        for (const auto& [request, amount] : account.debts) {
            add(owes, amount);
            const Register::Charge& charge = treasury.club_register().charges.at(request.topic);
            debts.push_back(
                {{"run", request.run},
                 {"title", charge.note},
                 {"text", charge.booking
                              ? treasury.text_of(
                                    treasury.club_register().bookings.at(*charge.booking).record)
                              : ""},
                 {"amount", to_text(amount)},
                 {"request", call.text_of(request.address())}});
        }
        all.push_back({{"id", id_text(&member)},
                       {"name", member.shown()},
                       {"address", member.address ? call.text_of({*member.address}) : ""},
                       {"isConfirmed", member.is_confirmed},
                       {"hasLeft", member.has_left},
                       {"isSettled", treasury.is_settled(member)},
                       {"balance", to_text(treasury.books().balance_of(
                                       member.address.value_or(PublicKeyHash{})))},
                       {"stranded", text_unless_zero(treasury.stranded_of(member))},
                       {"owes", text_unless_zero(owes)},
                       {"credit", text_unless_zero(account.credit)},
                       {"rate", rates.contains(*member.id) ? to_text(rates.at(*member.id)) : ""},
                       {"debts", std::move(debts)}});
    }
    return all;
}

json::array used_cards_json(const Call& call, const Register& book) {
    json::array all;
    for (const auto& [owner, member] : book.member_at) all.emplace_back(call.text_of({owner}));
    for (const BarRecord& each : book.bars) all.emplace_back(call.text_of({each.owner}));
    return all;
}

/// Returns the runs of dues, newest first.
json::array runs_json(const Treasury& treasury) {
    struct Run {
        std::string name;
        Amount sum{};
        std::size_t charged = 0;
        json::array debtors{};
    };
    std::vector<Run> runs;
    std::map<std::string, std::size_t> places;
    for (const RequestReport& each : treasury.requests()) {
        if (each.state == RequestState::withdrawn || each.run.empty()) continue;
        const auto [place, is_new] = places.emplace(run_spelling(each.run), runs.size());
        if (is_new) runs.push_back({each.run});
        ++runs[place->second].charged;
        add(runs[place->second].sum, each.request.amount);
    }
    for (const KnownMember& member : treasury.members().all()) {
        for (const auto& [request, amount] : treasury.account_of(member).debts)
            if (!request.run.empty())
                runs.at(places.at(run_spelling(request.run)))
                    .debtors.push_back({{"member", id_text(&member)}, {"amount", to_text(amount)}});
    }
    json::array all;
    for (Run& run : runs) {
        all.push_back({{"name", run.name},
                       {"sum", to_text(run.sum)},
                       {"charged", run.charged},
                       {"debtors", std::move(run.debtors)}});
    }
    return all;
}

/// Returns the `DeskOrder`, without its idempotency key, that undoes a row's booking; null if it
/// cannot be undone. A booking that has charged a member is undone by withdrawing the charge.
json::value cancellation_json(const Call& call, const Register& book, const JournalRow& row) {
    const MemberId id = row.booking();
    if (!is_booking(row.kind) || !book.bookings.contains(id) ||
        book.bookings.contains(id_of_cancellation(id)))
        return {};
    if (row.kind == RowKind::write_off &&
        (row.is_reversal || book.charges.at(book.bookings.at(id).record.dues).withdrawn_at))
        return {};
    const auto charge = book.charges.find(topic_of_booking(id));
    if (charge == book.charges.end()) return {{"kind", "cancel"}, {"cancelled", to_hex(id.view())}};
    if (charge->second.withdrawn_at) return {};
    return {{"kind", "withdraw"}, {"request", call.text_of({book.treasurer(), charge->first})}};
}

/// Returns the payment links of the drinks on sale, for printing.
Result<json::array> signs_json(const Call& call, const Register& book) {
    json::array all;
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
        all.push_back({{"note", link.note},
                       {"price", text_unless_zero(sign.record.price)},
                       {"link", to_text(link)}});
    }
    return all;
}

/// Returns a `DeskRow`. Its party is the member whose dues it concerns, or else the other wallet.
json::object row_json(const Call& call, const Treasury& treasury, const JournalRow& row) {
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
    const auto refund =
        refund_of(row.payer, row.reference, [](const OrderId&) { return std::nullopt; });
    const bool is_open = is_office(row.to) && !is_office(row.from) && row.refunded == 0;
    return {{"party", party},
            {"member", id_text(member)},
            {"id", to_hex_reversed(row.coin.transaction.view())},
            {"output", row.coin.index},
            {"time", row.time},
            {"day", row.day},
            {"cancellation", cancellation_json(call, treasury.club_register(), row)},
            {"kind", phrase_json(phrase(row.name()))},
            {"note", text},
            {"amount", cents_text(row.amount)},
            {"canRefund", is_open && refund},
            {"awaitsCash", is_open && row.asks_for_cash() && row.is_unexplained()}};
}

/// Returns the newest `entries` rows that concern the request's `member` or, without one, the
/// treasurers' wallets and the bookings. `sign` is plus or minus for her wallets, or for the
/// treasurers'. For a booking it is that of the cash box or bank account, and empty if both move.
json::array rows_json(const Call& call, const Treasury& treasury) {
    const auto count = number_in(call.request, "entries").value_or(0);
    const KnownMember* const member = treasury.members().with_id(
        fixed_from_hex<MemberId>(call.text("member")).value_or(MemberId{}));
    const auto is_meant = [&](Account wallet, const PublicKeyHash& owner) {
        return member != nullptr ? treasury.members().at(owner) == member : is_office(wallet);
    };
    json::array all;
    for (const JournalRow& row : std::views::reverse(treasury.books().journal)) {
        if (all.size() == count) break;
        const bool pays = is_meant(row.from, row.payer);
        const bool gets = is_meant(row.to, row.payee);
        const bool is_noted = member != nullptr ? row.member == member->id : is_booking(row.kind);
        if (row.time == 0 || row.to == Account::board || (!pays && !gets && !is_noted)) continue;
        const bool is_cash =
            member == nullptr && is_noted && row.moves_cash() != row.rule().has(Account::bank);
        const bool is_less =
            is_cash ? row.credit() == Account::cash_box || row.credit() == Account::bank : pays;
        json::object item = row_json(call, treasury, row);
        item["sign"] = pays == gets && !is_cash ? "" : is_less ? "−" : "+";
        all.push_back(std::move(item));
    }
    return all;
}

/// Returns, for the last 30 days, the payments for which the treasurer has not yet booked the cash
/// that the payer asks for or, with `of_undone`, the rows of undone blocks. The report has all.
json::array notices_json(const Call& call, const Treasury& treasury, bool of_undone) {
    json::array all;
    for (const JournalRow& row : of_undone ? treasury.books().undone : treasury.books().journal)
        if (row.time > unix_seconds(call.now) - std::int64_t{30} * 86'400 &&
            (of_undone || (row.asks_for_cash() && row.is_unexplained())))
            all.push_back(row_json(call, treasury, row));
    return all;
}

/// Returns the books and the request's period, unless a server has left payments out.
Result<std::pair<Treasury, Period>> books_for_period(const Call& call) {
    auto treasury = named_treasury(call);
    if (const auto whole = treasury ? treasury->check({}) : unexpected{treasury.error()}; !whole)
        return unexpected{whole.error()};
    const auto time = [&](std::string_view name, std::uint32_t usual) {
        return static_cast<std::uint32_t>(
            number_in(call.request, name, UINT32_MAX).value_or(usual));
    };
    return std::pair{*std::move(treasury),
                     Period{time("since", 0), time("until", UINT32_MAX), zone_of(call)}};
}

/// An "unregistered" treasurer has members who are not in the register yet. An "unfit" wallet
/// cannot succeed her, because it is or was a member's or the bar's.
std::string_view role_of(const Treasury& treasury) {
    if (treasury.is_treasurer()) return treasury.may_enter() ? "treasurer" : "unregistered";
    if (treasury.has_handed_over()) return "former";
    return treasury.club_register().is_free(treasury.books().club.own) ? "successor" : "unfit";
}

}  // namespace

Answer desk_view(const Call& call) {
    const auto treasury = named_treasury(call);
    auto signs =
        treasury ? signs_json(call, treasury->club_register()) : unexpected{treasury.error()};
    if (!signs) return unexpected{signs.error()};
    const Register& book = treasury->club_register();
    const JournalSums sums = sums_of(treasury->books());
    json::value bar;
    if (!book.bars.empty()) {
        bar = {{"name", book.bars.back().name},
               {"address", call.text_of({book.bars.back().owner})},
               {"balance", to_text(treasury->books().balance_of(book.bars.back().owner))}};
    }
    return json::value{
        {"role", role_of(*treasury)},
        {"code", successor_code(seed_of(call).value(), treasury->books().club)},
        {"owed", cents_text(sums.owed())},
        {"cashBox", cents_text(sums[Account::cash_box])},
        {"bank", sums[Account::bank] == 0 ? "" : cents_text(sums[Account::bank])},
        {"formerHave", text_unless_zero(amount_of(sums[Account::former_treasurers]))},
        {"members", members_json(call, *treasury)},
        {"runs", runs_json(*treasury)},
        {"usedCards", used_cards_json(call, book)},
        {"bar", std::move(bar)},
        {"signs", *std::move(signs)},
        {"needsZone", !book.entries.empty() && book.zone.empty()},
        {"awaiting", notices_json(call, *treasury, false)},
        {"undone", notices_json(call, *treasury, true)},
        {"rows", rows_json(call, *treasury)}};
}

// Returns the link by which a member changes `amount` into cash, and the payments to that link.
// `isHers` is a dry run of the cash-out order: if it is false, she must get no cash for it.
Answer cash_out(const Call& call) {
    const auto amount = typed_cents(call);
    const auto treasury = amount ? named_treasury(call) : unexpected{amount.error()};
    const auto invitation = treasury ? printed_invitation(call) : unexpected{treasury.error()};
    if (!invitation) return unexpected{invitation.error()};
    const RequestReport request =
        treasury->cash_out(*amount, std::string{random_key_prefix} + call.text("key"));
    json::array payments;
    for (const JournalRow* row : treasury->books().paid_to(request.address())) {
        const ClubOrder order{.kind = ClubOrder::Kind::cash_out,
                              .members = {fixed_from_hex<MemberId>(call.text("member")).value()},
                              .sale = row->coin};
        json::object item = row_json(call, *treasury, *row);
        item["isHers"] = next_step(order, {*treasury, {}, nullptr, {}}).has_value();
        payments.push_back(std::move(item));
    }
    return json::value{
        {"link", to_text(light::link_to(request, *invitation, call.parameters().address_prefix))},
        {"payments", std::move(payments)}};
}

Answer report(const Call& call) {
    const auto opened = books_for_period(call);
    if (!opened) return unexpected{opened.error()};
    const auto& [treasury, period] = *opened;
    json::array lines;
    const auto add_line = [&](const Phrase& label, std::string_view mark,
                              const std::string& amount) {
        lines.push_back({{"label", phrase_json(label)}, {"mark", mark}, {"amount", amount}});
    };
    for (const auto& [label, mark, key, amount] : report_of(treasury.books(), period))
        if (!label.empty()) add_line(phrase(label), mark, key.empty() ? "" : cents_text(amount));
    for (const auto& [title, key, rows] : lists_of(treasury.books(), period)) {
        if (!rows.empty()) add_line(phrase(title), "", "");
        for (const auto& [row, amount] : rows) {
            add_line(phrase(row->name()), "", cents_text(amount));
            lines.back().as_object().insert(
                {{"day", statement_time(row->date(period.zone)).substr(0, 10)},
                 {"entered",
                  row->day > 0 ? statement_time(period.zone.local(row->time)).substr(0, 10) : ""},
                 {"note", treasury.text_of(*row)}});
        }
    }
    return json::value{{"zone", period.zone.name}, {"lines", std::move(lines)}};
}

Answer journal(const Call& call) {
    const auto opened = books_for_period(call);
    if (!opened) return unexpected{opened.error()};
    const auto& [treasury, period] = *opened;
    return json::value(is_true_in(call.request, "isForHledger")
                           ? journal_for_hledger(treasury, period)
                           : journal_csv(treasury, period));
}

}  // namespace bezant::web::wallet
