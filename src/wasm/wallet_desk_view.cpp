// SPDX-License-Identifier: Apache-2.0
// What the treasurer's desk shows: `Desk`, `CashOut` and `Report` of
// page/src/wallet/desk/protocol.ts.
#include <algorithm>
#include <ranges>

#include "club/club_report.hpp"
#include "wasm/wallet.hpp"
#include "web/api/failure_json.hpp"
#include "web/api/json_members.hpp"

namespace bezant::web::wallet {

namespace {

std::string id_text(const KnownMember* member) {
    return member != nullptr && member->id ? to_hex(member->id->view()) : "";
}

Address address_in(const Call& call, const std::string& text) {
    return address_on(call.parameters(), text).value_or(Address{});
}

json::array members_json(const Call& call, const Treasury& treasury) {
    auto accounts = treasury.accounts();
    json::array all;
    for (const KnownMember& member : treasury.members().all()) {
        if (!member.id) continue;
        Amount owes;
        json::array debts;
        for (const auto& [request, amount] : accounts[&member].debts) {
            add(owes, amount);
            debts.push_back({{"run", request.run}, {"amount", to_text(amount)}});
        }
        Amount stranded;
        for (const PublicKeyHash& owner : treasury.book().members.at(*member.id).addresses)
            if (owner != member.address) add(stranded, treasury.books().balance_of(owner));
        all.push_back({{"id", id_text(&member)},
                       {"name", member.shown()},
                       {"address", member.address ? call.text_of({*member.address}) : ""},
                       {"isConfirmed", member.is_confirmed},
                       {"hasLeft", member.has_left},
                       {"balance", to_text(treasury.books().balance_of(
                                       member.address.value_or(PublicKeyHash{})))},
                       {"stranded", text_unless_zero(stranded)},
                       {"owes", text_unless_zero(owes)},
                       {"credit", text_unless_zero(accounts[&member].credit)},
                       {"debts", std::move(debts)}});
    }
    return all;
}

/// Returns the runs of dues, newest first.
json::array runs_json(const Treasury& treasury) {
    struct Run {
        std::string name;
        Amount amount;
        std::size_t charged = 0;
        std::size_t unpaid = 0;
    };
    std::vector<Run> runs;
    std::map<std::string, std::size_t> places;
    for (const RequestReport& each : treasury.requests()) {
        if (each.state == RequestState::withdrawn) continue;
        const auto [place, is_new] = places.emplace(run_spelling(each.run), runs.size());
        if (is_new) runs.push_back({each.run, each.request.amount});
        ++runs[place->second].charged;
    }
    for (const auto& [member, account] : treasury.accounts())
        for (const MemberAccount::Debt& debt : account.debts)
            ++runs.at(places.at(run_spelling(debt.request.run))).unpaid;
    json::array all;
    for (const Run& run : runs) {
        all.push_back({{"name", run.name},
                       {"amount", to_text(run.amount)},
                       {"charged", run.charged},
                       {"unpaid", run.unpaid}});
    }
    return all;
}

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

/// Says who has a wallet: a member, the club itself, or nobody whom the register knows.
json::object party_json(const Treasury& treasury, const PublicKeyHash& owner) {
    const KnownMember* const member = treasury.members().at(owner);
    std::string_view party = member != nullptr ? "member" : "unknown";
    if (member != nullptr && member->address != owner) party = "oldCard";
    if (treasury.book().is_bar(owner)) party = "bar";
    if (treasury.book().is_office(owner)) party = "treasurer";
    return {{"party", party}, {"member", id_text(member)}};
}

std::string_view purpose_of(const StatementRow& row, const PaymentTopic& topic,
                            const Register& book) {
    if (is_kind(topic, TopicKind::refund)) return "refund";
    if (row.is_outgoing && is_top_up(row.ids.front())) return "topUp";
    if (row.is_outgoing) return is_kind(topic, TopicKind::voucher) ? "voucher" : "expense";
    if (book.charges.contains(topic)) return "dues";
    return is_kind(topic, TopicKind::cash_out) ? "cashOut" : "income";
}

/// Returns the newest confirmed payments of all treasurers, or only those with one member.
json::array payments_json(const Call& call, const Treasury& treasury) {
    const auto count = number_in(call.request, "entries").value_or(0);
    std::map<TransactionId, const ChainPayment*> confirmed;
    for (const ChainPayment& each : call.club->chain().payments) confirmed[each.id] = &each;
    WalletStatement history = treasury.with_history(call.statement());
    std::erase_if(history, [&](const StatementRow& row) {
        return row.ids.empty() || !confirmed.contains(row.payment);
    });
    std::ranges::stable_sort(
        history, {}, [&](const StatementRow& row) { return confirmed[row.payment]->place(); });
    std::set<OrderId> refunded;
    for (const StatementRow& row : history)
        if (row.is_outgoing) refunded.insert(row.ids.front());
    json::array all;
    for (const StatementRow& row : std::views::reverse(history)) {
        if (all.size() == count) break;
        const Address paid = address_in(call, row.address);
        const PublicKeyHash other = row.is_outgoing ? paid.owner : confirmed[row.payment]->payer;
        json::object item = party_json(treasury, other);
        if (other == treasury.book().board ||
            (!call.text("member").empty() && item["member"].as_string() != call.text("member")))
            continue;
        const auto back = refund_of(other, {paid.topic, row.ids.front()},
                                    [](const OrderId&) { return std::nullopt; });
        const auto charge = treasury.book().charges.find(paid.topic);
        item.insert({{"id", to_hex_reversed(row.payment.view())},
                     {"output", row.output.value_or(0)},
                     {"time", confirmed[row.payment]->time},
                     {"purpose", purpose_of(row, paid.topic, treasury.book())},
                     {"note", charge != treasury.book().charges.end() ? charge->second.run
                              : row.is_outgoing && !paid.has_topic()  ? row.note
                                                                      : ""},
                     {"amount", to_text(row.amount)},
                     {"isOutgoing", row.is_outgoing},
                     {"canRefund", !row.is_outgoing && back && !refunded.contains(back->id) &&
                                       item["party"] != "treasurer"}});
        all.push_back(std::move(item));
    }
    return all;
}

std::string_view role_of(const Treasury& treasury) {
    if (treasury.is_treasurer()) return treasury.may_enter() ? "treasurer" : "unregistered";
    if (treasury.has_handed_over()) return "former";
    return treasury.book().is_free(treasury.books().club.own) ? "successor" : "unfit";
}

}  // namespace

Answer desk_view(const Call& call) {
    const auto treasury = named_treasury(call);
    auto signs = treasury ? signs_json(call, treasury->book()) : unexpected{treasury.error()};
    if (!signs) return unexpected{signs.error()};
    const Register& book = treasury->book();
    const ClubReport report = ClubReport::of(treasury->books(), {});
    json::value bar;
    if (!book.bars.empty()) {
        bar = {{"name", book.bars.back().name},
               {"address", call.text_of({book.bars.back().owner})},
               {"balance", to_text(treasury->books().balance_of(book.bars.back().owner))}};
    }
    return json::value{
        {"role", role_of(*treasury)},
        {"code", successor_code(seed_of(call).value(), treasury->books().club)},
        {"owed", cents_text(report.owed)},
        {"cashBox", cents_text(report.cash_box)},
        {"formerHave", text_unless_zero(amount_of(report[Heading::former_treasurers]))},
        {"members", members_json(call, *treasury)},
        {"runs", runs_json(*treasury)},
        {"bar", std::move(bar)},
        {"signs", *std::move(signs)},
        {"payments", payments_json(call, *treasury)}};
}

Answer cash_out(const Call& call) {
    const auto amount = typed_cents(call);
    const auto treasury = amount ? named_treasury(call) : unexpected{amount.error()};
    const auto invitation = treasury ? printed_invitation(call) : unexpected{treasury.error()};
    if (!invitation) return unexpected{invitation.error()};
    const RequestReport request =
        treasury->cash_out(*amount, std::string{random_key_prefix} + call.text("key"));
    json::array payments;
    for (const ChainPayment& each : call.club->chain().payments) {
        const Transaction& payment = each.transaction;
        for (std::size_t i = 0; i < payment.outputs.size(); ++i) {
            if (is_reference(payment, i) || address_paid_by(payment, i) != request.address())
                continue;
            json::object item = party_json(*treasury, each.payer);
            item.insert({{"id", to_hex_reversed(each.id.view())},
                         {"output", i},
                         {"time", each.time},
                         {"amount", to_text(payment.outputs[i].amount)}});
            payments.push_back(std::move(item));
        }
    }
    return json::value{
        {"link", to_text(light::link_to(request, *invitation, call.parameters().address_prefix))},
        {"payments", std::move(payments)}};
}

Answer report(const Call& call) {
    const auto treasury = named_treasury(call);
    if (!treasury) return unexpected{treasury.error()};
    if (treasury->books().has_gap)
        return unexpected{input_error(phrase("the server has left payments of the club out"),
                                      phrase("try again; if this stays, use another server"))};
    const auto time = [&](std::string_view name, std::uint32_t usual) {
        return static_cast<std::uint32_t>(
            number_in(call.request, name, UINT32_MAX).value_or(usual));
    };
    const Period period{time("since", 0), time("until", UINT32_MAX)};
    json::array lines;
    for (const auto& [label, mark, key, amount] :
         lines_of(ClubReport::of(treasury->books(), period))) {
        lines.push_back({{"label", phrase_json(phrase(label))},
                         {"mark", mark},
                         {"key", key},
                         {"amount", cents_text(amount)}});
    }
    const RegisterKeys keys =
        RegisterKeys::of(seed_of(call).value(), treasury->books().club, treasury->book());
    json::array cash;
    for (const auto& [record, noted] : other_cash_in(treasury->book(), period))
        cash.push_back({{"time", noted},
                        {"amount", cents_text(cents_of(record))},
                        {"note", keys.open(record.id, record.sealed_note).value_or("")}});
    return json::value{{"lines", std::move(lines)}, {"cash", std::move(cash)}};
}

}  // namespace bezant::web::wallet
