// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/http/event_feed.hpp"

#include <boost/json.hpp>

#include "node/rpc/json/ledger_json.hpp"
#include "node/wallet/wallet_notice.hpp"

namespace bezant::rpc {

namespace {

json::object block_event(node::RunningNode& node, BlockIndex block) {
    const BlockNode& entry = node.archive().blocks()[block];
    return {{"hash", shown_hash(entry.hash)}, {"height", entry.height.value}};
}

std::string payment_id(node::RunningNode& node, TransactionIndex payment) {
    return shown_hash(node.archive().transactions()[payment].id);
}

json::object peer_event(const node::PeerReport& peer) {
    return {{"id", peer.id.value}, {"addr", to_text(peer.address)}, {"inbound", !peer.outbound}};
}

}  // namespace

EventFeed::EventFeed(node::RunningNode& node) : node_(&node) { node.add_listener(*this); }

EventFeed::~EventFeed() { detach(); }

void EventFeed::detach() {
    if (node_ != nullptr) node_->remove_listener(*this);
    node_ = nullptr;
}

void EventFeed::publish(std::string_view event, Time now, json::object what) {
    json::object object{
        {"event", event}, {"time", unix_seconds(now)}, {"time_us", now.microseconds}};
    for (auto& [name, value] : what) object[name] = std::move(value);
    const Text text = std::make_shared<const std::string>(json_text(object));
    std::erase_if(subscribers_, [&](Subscriber* subscriber) { return !subscriber->push(text); });
}

void EventFeed::noticed(const Notice& notice, Time now) {
    if (subscribers_.empty()) return;
    if (const auto* moved = std::get_if<TipMoved>(&notice)) {
        for (const BlockIndex block : moved->change.disconnected)
            publish("block_disconnected", now, block_event(*node_, block));
        for (const BlockIndex block : moved->change.connected)
            publish("block_connected", now, block_event(*node_, block));
    } else if (const auto* mined = std::get_if<BlockMined>(&notice)) {
        publish("block_mined", now, block_event(*node_, mined->block));
    } else if (const auto* stale = std::get_if<BlockLeftStale>(&notice)) {
        publish("block_left_stale", now, block_event(*node_, stale->block));
    } else if (const auto* refused = std::get_if<BlockRefused>(&notice)) {
        json::object what = block_event(*node_, refused->block);
        what["reason"] = to_text(refused->rejection);
        publish("block_refused", now, std::move(what));
    } else if (const auto* accepted = std::get_if<PaymentAccepted>(&notice)) {
        publish("payment_accepted", now, {{"txid", payment_id(*node_, accepted->payment)}});
    } else if (const auto* attempt = std::get_if<DoubleSpendAttempted>(&notice)) {
        publish("double_spend_attempted", now,
                {{"held", payment_id(*node_, attempt->held)},
                 {"offered", payment_id(*node_, attempt->offered)},
                 {"pays_us", attempt->pays_us}});
    }
}

void EventFeed::wallet_noticed(const node::WalletNotice& notice) {
    if (subscribers_.empty() || notice.kind != node::WalletNotice::Kind::changed) return;
    const HistoryItem& item = notice.item;
    json::object what{{"txid", shown_hash(item.payment.id)},
                      {"status", to_text(item.status)},
                      {"received", in_json(item.payment.received)},
                      {"sent", in_json(item.payment.sent)}};
    if (notice.before) what["before"] = to_text(*notice.before);
    if (item.block) {
        what["hash"] = shown_hash(item.block->block);
        what["height"] = item.block->height.value;
    }
    publish("wallet_payment", node_->now(), std::move(what));
}

void EventFeed::peer_connected(const node::PeerReport& peer) {
    if (!subscribers_.empty()) publish("peer_connected", node_->now(), peer_event(peer));
}

void EventFeed::peer_gone(const node::PeerReport& peer) {
    if (!subscribers_.empty()) publish("peer_gone", node_->now(), peer_event(peer));
}

}  // namespace bezant::rpc
