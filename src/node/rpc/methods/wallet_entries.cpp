// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/methods/wallet_entries.hpp"

#include <algorithm>
#include <boost/json.hpp>

#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/json/wallet_json.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"

namespace bezant::rpc {

namespace {

std::string_view category_of_income(const Call& call, const HistoryItem& item) {
    if (item.payment.kind != PaymentKind::coinbase) return "receive";
    if (item.status == PaymentStatus::lost) return "orphan";
    return is_immature(call, item) ? "immature" : "generate";
}

}  // namespace

bool is_immature(const Call& call, const HistoryItem& item) {
    const bool is_allocation = item.block && item.block->height == Height{};
    return item.payment.kind == PaymentKind::coinbase && !is_allocation &&
           item.confirmations < call.node.archive().parameters().coinbase_maturity;
}

json::object shared_members(const node::NodeWallet& wallet, const HistoryItem& item) {
    json::object object{
        {"txid", shown_hash(item.payment.id)},
        {"confirmations", item.is_impossible ? -1 : std::int64_t{item.confirmations}},
        {"weighed_confirmations", item.weighed_confirmations},
        {"final", item.is_final},
        {"time", item.time},
        {"timereceived", item.time},
        {"bip125-replaceable", "no"}};
    if (item.block) {
        object["blockhash"] = shown_hash(item.block->block);
        object["blockheight"] = item.block->height.value;
        object["blockindex"] = item.block->position;
        object["blocktime"] = item.block->time;
    }
    if (item.status == PaymentStatus::waiting)
        object["trusted"] =
            wallet.books().is_trusted(wallet.scanner().graph().find(item.payment.id));
    if (item.payment.kind == PaymentKind::coinbase) object["generated"] = true;
    object["walletconflicts"] = message_json(item.rivals);
    for (const auto& [name, kind] :
         {std::pair{"comment", LabelKind::payment}, {"to", LabelKind::payee}})
        if (const std::string label = wallet.label({kind, item.payment.id.bytes}); !label.empty())
            object[name] = label;
    return object;
}

std::vector<json::object> details_of(const Call& call, const node::NodeWallet& wallet,
                                     const HistoryItem& item) {
    const PaymentFacts* const payment = wallet.scanner().graph().find(item.payment.id);
    const std::vector<Output>& outputs = payment->transaction.outputs;
    const bool is_paying = item.payment.sent > Amount{};
    std::vector<json::object> sent;
    std::vector<json::object> received;
    for (std::size_t i = 0; i < outputs.size(); ++i) {
        const Output& output = outputs[i];
        const auto path = wallet.keyring().path_of(output.owner);
        if (is_reference(payment->transaction, i) ||
            (is_paying ? wallet.books().is_change(payment, i) : !path))
            continue;
        const Address address = address_paid_by(payment->transaction, i);
        const json::object entry{{"address", shown_address(call, address)},
                                 {"vout", i},
                                 {"label", label_of(wallet, address)},
                                 {"abandoned", item.status == PaymentStatus::abandoned}};
        if (is_paying) {
            json::object& added = sent.emplace_back(entry);
            added["category"] = "send";
            added["amount"] = difference_in_json({}, output.amount);
            if (item.payment.kind == PaymentKind::ours)
                added["fee"] = difference_in_json({}, item.payment.fee);
        }
        if (path) {
            json::object& added = received.emplace_back(entry);
            added["category"] = category_of_income(call, item);
            added["amount"] = in_json(output.amount);
        }
    }
    // All of a merge is change, but its fee must be in the books.
    if (sent.empty() && item.payment.kind == PaymentKind::ours) {
        sent.push_back({{"address", shown_address(call, {outputs.front().owner})},
                        {"vout", 0},
                        {"label", ""},
                        {"abandoned", item.status == PaymentStatus::abandoned},
                        {"category", "send"},
                        {"amount", in_json(Amount{})},
                        {"fee", difference_in_json({}, item.payment.fee)}});
    }
    std::ranges::move(received, std::back_inserter(sent));
    return sent;
}

std::vector<json::object> entries_of(const Call& call, const node::NodeWallet& wallet,
                                     const PaymentFacts* payment, std::string_view label) {
    const HistoryItem item = *wallet.books().item_of(payment);
    std::vector<json::object> entries = details_of(call, wallet, item);
    if (!label.empty() && label != "*") {
        std::erase_if(entries, [&](const json::object& entry) {
            return entry.at("label").get_string() != label ||
                   entry.at("category").get_string() == "send";
        });
    }
    const json::object shared = shared_members(wallet, item);
    for (json::object& entry : entries) entry.insert(shared.begin(), shared.end());
    std::ranges::reverse(entries);
    return entries;
}

}  // namespace bezant::rpc
