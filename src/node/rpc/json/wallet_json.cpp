// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/json/wallet_json.hpp"

#include <boost/json.hpp>

#include "core/ledger/address.hpp"
#include "node/rpc/json/ledger_json.hpp"

namespace bezant::rpc {

namespace {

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

}  // namespace

json::object payment_in_json(const PaymentFacts& facts, const WalletBooks& books,
                             const keys::Keyring& keyring, const WalletRecords& records) {
    const auto labelled = [&](const Address& address, Amount amount) {
        return json::object{
            {"address", bezant::address_of(address, books.ledger().parameters().address_prefix)},
            {"amount", in_json(amount)},
            {"label", records.label_in(facts, record_key_of(address, keyring))}};
    };
    const HistoryItem item = *books.item_of(&facts);
    const WalletPayment& payment = item.payment;
    json::object object{{"txid", shown_hash(payment.id)},
                        {"time", item.time},
                        {"category", category_name(payment.kind)},
                        {"received", in_json(payment.received)},
                        {"sent", in_json(payment.sent)}};
    if (payment.kind == PaymentKind::ours) object["fee"] = in_json(payment.fee);
    json::array others;
    const std::vector<Output>& outputs = facts.transaction.outputs;
    for (auto next = outputs.begin(); const Output& output : payment.counterparts) {
        Address address{output.owner};
        if (payment.sent > Amount{}) {
            next = std::find(next, outputs.end(), output);
            address = address_paid_by(facts.transaction,
                                      static_cast<std::size_t>(next++ - outputs.begin()));
        }
        others.emplace_back(labelled(address, output.amount));
    }
    object["counterparts"] = std::move(others);
    json::array own;
    for (std::size_t i = 0; i < facts.transaction.outputs.size(); ++i) {
        if (const auto address = books.income_at(&facts, i); address && !books.is_change(&facts, i))
            own.emplace_back(labelled(*address, facts.transaction.outputs[i].amount));
    }
    object["addresses"] = std::move(own);
    object["status"] = to_text(item.status);
    object["confirmations"] = item.confirmations;
    object["weighed_confirmations"] = item.weighed_confirmations;
    object["final"] = item.is_final;
    object["undone"] = item.is_undone;
    if (item.block) object["blockheight"] = item.block->height.value;
    object["walletconflicts"] = conflicts_of(item);
    object["comment"] = records.label({LabelKind::payment, facts.id.bytes});
    object["to"] = records.label({LabelKind::payee, facts.id.bytes});
    return object;
}

json::object request_in_json(const RequestReport& report, const light::Link& invitation,
                             const Parameters& parameters) {
    const light::Link link = light::link_to(report, invitation, parameters);
    json::array ids;
    for (const TransactionId& id : report.payments) ids.emplace_back(shown_hash(id));
    json::object object{{"address", link.address},
                        {"link", to_text(link)},
                        {"kind", to_text(link.kind)},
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

json::array payees_in_json(const WalletRecords& records, const keys::Keyring& keyring,
                           const Parameters& parameters) {
    json::array payees;
    for (const auto& [subject, label] : records.labels) {
        if (subject.first != LabelKind::address) break;
        const Address address = address_of_record({subject.second}, keyring);
        if (!label.empty() && !keyring.path_of(address.owner))
            payees.push_back({{"address", bezant::address_of(address, parameters.address_prefix)},
                              {"label", label}});
    }
    return payees;
}

json::object balances_in_json(const WalletBooks& books) {
    const WalletBalance balance = books.balance();
    Amount usable;
    for (const keys::SpentCoin& coin : books.free_change())
        if (books.is_usable(coin.coin)) add(usable, coin.output.amount);
    return {{"mine", json::object{{"trusted", in_json(balance.spendable)},
                                  {"change", in_json(balance.waiting_change)},
                                  {"untrusted_pending", in_json(balance.waiting_incoming)},
                                  {"immature", in_json(balance.immature)}}},
            {"spendable_change", in_json(usable)}};
}

json::array conflicts_of(const HistoryItem& item) {
    json::array rivals;
    for (const TransactionId& rival : item.rivals) rivals.emplace_back(shown_hash(rival));
    return rivals;
}

}  // namespace bezant::rpc
