// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/methods/wallet_entries.hpp"

#include <algorithm>
#include <boost/json.hpp>

#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"

namespace bezant::rpc {

namespace {

using node::PaymentKind;
using node::PaymentStatus;

/// As bitcoind does, a payment that cannot be confirmed has confirmations below zero.
std::int64_t signed_confirmations(const node::HistoryItem& item) {
    return item.status == PaymentStatus::lost ? -1 : std::int64_t{item.confirmations};
}

void add_block(json::object& object, const Call& call, const ListedPayment& payment) {
    const BlockNode& block = call.node.archive().blocks()[*payment.block];
    object["blockhash"] = shown_hash(block.hash);
    object["blockheight"] = block.height.value;
    object["blockindex"] = payment.item.position;
    object["blocktime"] = block.header.time;
}

std::string_view category_of_income(const Call& call, const node::HistoryItem& item) {
    if (item.payment.kind != PaymentKind::coinbase) return "receive";
    if (item.status == PaymentStatus::lost) return "orphan";
    // Mature in the next block, by the rule immature_coinbase.
    const bool is_mature = item.confirmations >= call.node.archive().parameters().coinbase_maturity;
    return is_mature ? "generate" : "immature";
}

}  // namespace

ListedPayment listed(const Call& call, node::HistoryItem item) {
    ListedPayment payment{.item = std::move(item)};
    if (payment.item.height) {
        payment.block = call.node.participant().chain().block_at(*payment.item.height);
        return payment;
    }
    const Transaction* const transaction =
        call.node.wallet()->live().unconfirmed_transaction(payment.item.payment.id);
    if (transaction != nullptr) payment.transaction = *transaction;
    return payment;
}

std::optional<Transaction> transaction_of(const Call& call, const ListedPayment& payment) {
    if (!payment.block) return payment.transaction;
    if (!call.node.archive().has_body(*payment.block)) return std::nullopt;
    call.node.load(*payment.block);
    const Archive& archive = call.node.archive();
    const auto body = archive.body(*payment.block);
    return archive.transactions()[body[payment.item.position]].transaction;
}

json::object facts_of(const Call& call, const ListedPayment& payment) {
    const node::HistoryItem& item = payment.item;
    json::object object{{"txid", shown_hash(item.payment.id)},
                        {"confirmations", signed_confirmations(item)},
                        {"time", item.payment.time},
                        {"timereceived", item.payment.time},
                        {"bip125-replaceable", "no"}};
    if (payment.block) add_block(object, call, payment);
    if (item.status == PaymentStatus::waiting)
        object["trusted"] = item.payment.kind == PaymentKind::ours;
    if (item.payment.kind == PaymentKind::coinbase) object["generated"] = true;
    json::array rivals;
    for (const TransactionId& rival : item.rivals) rivals.emplace_back(shown_hash(rival));
    object["walletconflicts"] = std::move(rivals);
    return object;
}

std::vector<json::object> entries_of(const Call& call, const ListedPayment& payment,
                                     const Transaction& transaction) {
    const node::WalletPayment& meaning = payment.item.payment;
    const keys::Keyring& keyring = call.node.wallet()->live().keyring();
    const bool is_paying = meaning.sent > Amount{};
    std::vector<json::object> sent;
    std::vector<json::object> received;
    for (std::size_t i = 0; i < transaction.outputs.size(); ++i) {
        const Output& output = transaction.outputs[i];
        const auto path = keyring.path_of(output.owner);
        if (is_paying && path && path->branch == keys::KeyBranch::change) continue;
        const json::object entry{{"address", shown_address(call, output.owner)}, {"vout", i}};
        if (is_paying) {
            json::object& added = sent.emplace_back(entry);
            added["category"] = "send";
            added["amount"] = difference_in_json({}, output.amount);
            if (meaning.kind == PaymentKind::ours)
                added["fee"] = difference_in_json({}, meaning.fee);
            added["abandoned"] = false;  // the wallet forgets abandoned payments
        }
        if (path) {
            json::object& added = received.emplace_back(entry);
            added["category"] = category_of_income(call, payment.item);
            added["amount"] = in_json(output.amount);
            added["label"] = "";
        }
    }
    std::ranges::move(received, std::back_inserter(sent));
    return sent;
}

}  // namespace bezant::rpc
