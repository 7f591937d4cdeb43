// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/json/wallet_json.hpp"

#include <boost/json.hpp>

#include "core/ledger/address.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "wallet/books/order_ids.hpp"

namespace bezant::rpc {

std::string_view category_name(PaymentKind kind) {
    using enum PaymentKind;
    switch (kind) {
        case others:
            return "receive";
        case coinbase:
            return "generate";
        case ours:
            return "send";
    }
    return "";
}

ListedPayment listed_payment(const PaymentFacts& facts, const WalletBooks& books,
                             const keys::Keyring& keyring, const WalletRecords& records) {
    const auto party = [&](const Address& address, Amount amount) {
        return ListedPayment::Party{
            bezant::address_of(address, books.ledger().parameters().address_prefix), amount,
            records.label_in(facts, record_key_of(address, keyring))};
    };
    ListedPayment listed{.item = books.item_of(&facts).value(),
                         .comment = records.label({LabelKind::payment, facts.id.bytes}),
                         .payee = records.label({LabelKind::payee, facts.id.bytes})};
    const WalletPayment& payment = listed.item.payment;
    const std::vector<Output>& outputs = facts.transaction.outputs;
    for (auto next = outputs.begin(); const Output& output : payment.counterparts) {
        Address address{output.owner};
        if (payment.sent > Amount{}) {
            next = std::find(next, outputs.end(), output);
            address = address_paid_by(facts.transaction,
                                      static_cast<std::size_t>(next++ - outputs.begin()));
        }
        // The rows of a register's entry only carry its bytes.
        if (is_kind(address.topic, TopicKind::entry)) {
            listed.counterparts = {
                {bezant::address_of(address.owner, books.ledger().parameters().address_prefix),
                 Amount{payment.sent.value - payment.received.value}, std::string{entry_note}}};
            break;
        }
        listed.counterparts.push_back(party(address, output.amount));
    }
    for (std::size_t i = 0; i < outputs.size(); ++i)
        if (const auto address = books.income_at(&facts, i); address && !books.is_change(&facts, i))
            listed.addresses.push_back(party(*address, outputs[i].amount));
    return listed;
}

json::object listed_in_json(const ListedPayment& listed) {
    const auto parties = [](const std::vector<ListedPayment::Party>& all) {
        json::array list;
        for (const auto& [address, amount, label] : all)
            list.push_back({{"address", address}, {"amount", in_json(amount)}, {"label", label}});
        return list;
    };
    const HistoryItem& item = listed.item;
    const WalletPayment& payment = item.payment;
    json::object object{{"txid", shown_hash(payment.id)},
                        {"time", item.time},
                        {"category", category_name(payment.kind)},
                        {"received", in_json(payment.received)},
                        {"sent", in_json(payment.sent)}};
    if (payment.kind == PaymentKind::ours) object["fee"] = in_json(payment.fee);
    object["counterparts"] = parties(listed.counterparts);
    object["addresses"] = parties(listed.addresses);
    object["status"] = to_text(item.status);
    object["confirmations"] = item.confirmations;
    object["weighed_confirmations"] = item.weighed_confirmations;
    object["final"] = item.is_final;
    object["stuck"] = item.is_stuck;
    object["undone"] = item.is_undone;
    if (item.block) object["blockheight"] = item.block->height.value;
    object["walletconflicts"] = conflicts_of(item);
    object["comment"] = listed.comment;
    object["to"] = listed.payee;
    return object;
}

json::object listed_in_json(const ListedRequest& listed) {
    const auto& [report, link] = listed;
    json::array ids;
    for (const TransactionId& id : report.payments) ids.emplace_back(shown_hash(id));
    json::object object{{"address", link.address},
                        {"link", to_text(link)},
                        {"kind", to_text(report.request.is_standing ? light::Link::Kind::standing
                                                                    : light::Link::Kind::once)},
                        {"amount", link.amount ? in_json(*link.amount) : json::value()},
                        {"note", report.note},
                        {"time", report.request.time},
                        {"state", to_text(report.state)},
                        {"received", in_json(report.received)},
                        {"waiting", in_json(report.waiting)},
                        {"txids", std::move(ids)}};
    if (!report.run.empty()) object["run"] = report.run;
    if (!report.member.empty()) object["member"] = report.member;
    return object;
}

std::map<PublicKeyHash, AddressEntry> payees_of(const WalletRecords& records,
                                                const keys::Keyring& keyring) {
    std::map<PublicKeyHash, AddressEntry> payees;
    for (const auto& [subject, label] : records.labels) {
        if (subject.first != LabelKind::address) break;
        const Address address = address_of_record({subject.second}, keyring);
        if (keyring.path_of(address.owner)) continue;
        const AddressMark mark =
            label.empty() ? records.mark_of({subject.second}) : AddressMark::none;
        if (!label.empty() || (mark != AddressMark::none && mark != AddressMark::redeems))
            payees.emplace(address.owner, AddressEntry{label, mark});
    }
    return payees;
}

json::array payees_in_json(const WalletRecords& records, const keys::Keyring& keyring,
                           const Parameters& parameters, bool with_marked) {
    json::array payees;
    for (const auto& [owner, entry] : payees_of(records, keyring)) {
        json::object payee{{"address", bezant::address_of(owner, parameters.address_prefix)},
                           {"label", entry.name}};
        if (with_marked) payee["mark"] = to_text(entry.mark);
        if (with_marked || entry.mark == AddressMark::none) payees.emplace_back(std::move(payee));
    }
    return payees;
}

ListedBalance listed_balance(const WalletBooks& books) {
    ListedBalance listed{books.balance(), {}};
    for (const keys::SpentCoin& coin : books.free_change())
        if (books.is_usable(coin.coin)) add(listed.spendable_change, coin.output.amount);
    return listed;
}

json::object listed_in_json(const ListedBalance& listed) {
    const WalletBalance& balance = listed.money;
    return {{"mine", json::object{{"trusted", in_json(balance.spendable)},
                                  {"change", in_json(balance.waiting_change)},
                                  {"untrusted_pending", in_json(balance.waiting_incoming)},
                                  {"immature", in_json(balance.immature)}}},
            {"spendable_change", in_json(listed.spendable_change)},
            {"warnings", json::array(listed.warnings.begin(), listed.warnings.end())}};
}

json::array conflicts_of(const HistoryItem& item) {
    json::array rivals;
    for (const TransactionId& rival : item.rivals) rivals.emplace_back(shown_hash(rival));
    return rivals;
}

}  // namespace bezant::rpc
