// SPDX-License-Identifier: Apache-2.0
// The wallet's payments: Bezant's own list of them, and those of bitcoind.
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstddef>
#include <set>

#include "node/rpc/chain_lookup.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/wallet_entries.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"

namespace bezant::rpc {

namespace {

using boost::asio::awaitable;

constexpr std::uint32_t listed_max = 10'000;

std::string_view name_of(node::PaymentStatus status) {
    using enum node::PaymentStatus;
    switch (status) {
        case confirmed:
            return "confirmed";
        case waiting:
            return "waiting";
        case lost:
            return "lost";
    }
    return "";
}

std::string_view name_of(node::PaymentKind kind) {
    using enum node::PaymentKind;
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

json::object payment_in_json(const Call& call, const node::WalletPayment& payment) {
    json::object object{{"txid", shown_hash(payment.id)},
                        {"time", payment.time},
                        {"category", name_of(payment.kind)},
                        {"received", in_json(payment.received)},
                        {"sent", in_json(payment.sent)}};
    if (payment.kind == node::PaymentKind::ours) object["fee"] = in_json(payment.fee);
    json::array others;
    for (const Output& output : payment.counterparts) {
        others.emplace_back(json::object{{"address", shown_address(call, output.owner)},
                                         {"amount", in_json(output.amount)}});
    }
    object["counterparts"] = std::move(others);
    return object;
}

json::object item_in_json(const Call& call, const node::HistoryItem& item) {
    json::object object = payment_in_json(call, item.payment);
    object["status"] = name_of(item.status);
    object["confirmations"] = item.confirmations;
    if (item.height) object["blockheight"] = item.height->value;
    json::array rivals;
    for (const TransactionId& rival : item.rivals) rivals.emplace_back(shown_hash(rival));
    object["walletconflicts"] = std::move(rivals);
    return object;
}

/// Lists payments, newest first, each as one object.
json::array list_payments(const Call& call) {
    json::array list;
    const node::LiveWallet& wallet = call.node.wallet()->live();
    for (const auto& item : wallet.history(call.arguments.number(0), call.arguments.number(1)))
        list.emplace_back(item_in_json(call, item));
    return list;
}

std::vector<ListedPayment> listed_all(const Call& call, std::vector<node::HistoryItem> items) {
    std::vector<ListedPayment> payments;
    payments.reserve(items.size());
    for (node::HistoryItem& item : items) payments.push_back(listed(call, std::move(item)));
    return payments;
}

json::object joined(json::object entry, const json::object& facts) {
    for (const auto& [name, value] : facts) entry[name] = value;
    return entry;
}

/// The entries of payments, which are given newest first, with the oldest entry first. Stops when
/// there are `count`. Other work on the event loop runs between two payments, because each may have
/// to be read from the disk.
awaitable<json::array> entries_of_all(const Call& call, const std::vector<ListedPayment>& payments,
                                      std::size_t count) {
    json::array list;
    for (const ListedPayment& payment : payments) {
        if (list.size() >= count) break;
        const bool is_open = co_await call.watch.yield();
        if (!is_open) break;
        const auto transaction = transaction_of(call, payment);
        if (!transaction) continue;
        const json::object facts = facts_of(call, payment);
        auto entries = entries_of(call, payment, *transaction);
        std::ranges::reverse(entries);
        for (json::object& entry : entries) list.emplace_back(joined(std::move(entry), facts));
    }
    if (list.size() > count) list.resize(count);
    std::ranges::reverse(list);
    co_return list;
}

/// Lists payments as bitcoind does: an entry for each output, the newest one last.
awaitable<json::array> list_entries(const Call& call) {
    const std::size_t skip = call.arguments.number(1);
    const std::size_t count = call.arguments.number(0) + skip;
    // Each payment has at least one entry.
    const auto payments = listed_all(call, call.node.wallet()->live().history(count));
    json::array list = co_await entries_of_all(call, payments, count);
    list.resize(list.size() - std::min(skip, list.size()));
    co_return list;
}

awaitable<Answer> list_transactions(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) co_return unexpected{wallet.error()};
    const std::uint32_t count = call.arguments.number(0);
    if (count > listed_max) {
        co_return fail(
            ErrorCode::invalid_parameter,
            fmt::format("parameter 'count': got {}, expected at most {}", count, listed_max));
    }
    if (!call.arguments.has(2)) co_return list_payments(call);
    if (auto refused = refuse_label(call, 2)) co_return unexpected{*std::move(refused)};
    json::array list = co_await list_entries(call);
    co_return list;
}

Answer get_transaction(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    auto item = (*wallet)->live().find(call.arguments.hash<TransactionId>(0));
    if (!item)
        return fail(ErrorCode::invalid_address_or_key, "the wallet has no payment with this id");
    const ListedPayment payment = listed(call, *std::move(item));
    const auto transaction = transaction_of(call, payment);
    CHECK(transaction, "the node has all transactions of the best chain and of its wallet");
    const node::WalletPayment& meaning = payment.item.payment;
    json::object object{
        {"amount",
         difference_in_json(Amount{meaning.received.value + meaning.fee.value}, meaning.sent)}};
    if (meaning.kind == node::PaymentKind::ours)
        object["fee"] = difference_in_json({}, meaning.fee);
    object = joined(std::move(object), facts_of(call, payment));
    json::array details;
    for (json::object& entry : entries_of(call, payment, *transaction))
        details.emplace_back(std::move(entry));
    object["details"] = std::move(details);
    object["hex"] = transaction_in_hex(*transaction);
    if (call.arguments.flag(2))
        object["decoded"] = transaction_in_json(*transaction, call.node.archive().parameters());
    return object;
}

/// The ids of the transactions in the blocks from this one down to the best chain.
std::set<TransactionId> replaced_since(const Call& call, BlockIndex block) {
    std::set<TransactionId> ids;
    while (!call.node.participant().chain().is_on_best_chain(block)) {
        if (call.node.archive().has_body(block)) {
            call.node.load(block);
            for (const TransactionIndex index : call.node.archive().body(block))
                ids.insert(call.node.archive().transactions()[index].id);
        }
        block = call.node.archive().blocks()[block].parent;
    }
    return ids;
}

/// The block to name in the next call of listsinceblock, if payments count as final after so many
/// confirmations.
std::string last_block(const Call& call, std::uint32_t confirmations) {
    const LocalChain& chain = call.node.participant().chain();
    const std::uint32_t height = chain.height().value;
    const BlockIndex block =
        chain.block_at(Height{height + 1 - std::min(confirmations, height + 1)});
    return shown_hash(call.node.archive().blocks()[block].hash);
}

awaitable<Answer> list_since_block(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) co_return unexpected{wallet.error()};
    if (call.arguments.number(1) == 0)
        co_return fail(ErrorCode::invalid_parameter,
                       "parameter 'target_confirmations': got 0, expected at least 1");
    std::optional<Height> fork;
    std::set<TransactionId> replaced;
    if (call.arguments.has(0)) {
        const auto block = find_block(call.node, call.arguments.hash<BlockHash>(0));
        if (!block) co_return unexpected{block.error()};
        const BlockTree& blocks = call.node.archive().blocks();
        fork = blocks[blocks.fork_point(*block, call.node.participant().chain().tip())].height;
        if (call.arguments.flag(3)) replaced = replaced_since(call, *block);
    }
    const std::string last = last_block(call, call.arguments.number(1));
    std::vector<ListedPayment> recent;
    std::vector<ListedPayment> removed;
    for (const node::HistoryItem& item : (*wallet)->live().history(SIZE_MAX)) {
        if (!fork || !item.height || *item.height > *fork) recent.push_back(listed(call, item));
        if (replaced.contains(item.payment.id)) removed.push_back(listed(call, item));
    }
    json::array recent_entries = co_await entries_of_all(call, recent, SIZE_MAX);
    json::array removed_entries = co_await entries_of_all(call, removed, SIZE_MAX);
    co_return json::object{{"transactions", std::move(recent_entries)},
                           {"removed", std::move(removed_entries)},
                           {"lastblock", last}};
}

constexpr std::string_view own_list =
    "A list of objects: `txid`, `time` (seconds since 1970), `category` (`receive`, `send` or "
    "`generate`), `received` (by the wallet's keys, change included) and `sent` (value of the "
    "wallet's coins that it spends), in BZT, `fee` (of own payments), `counterparts` (who is "
    "paid, or for an incoming payment who pays: `address`, `amount`), `status` (`confirmed`, "
    "`waiting` for a block, or `lost`: another transaction spent its coins), `confirmations`, "
    "`blockheight`, `walletconflicts` (ids of the transactions that spent its coins). If `label` "
    "is given, the list is that of bitcoind: the newest payment last, and for each an entry as in "
    "`details` of gettransaction for every output, together with its members from `txid` on.";

}  // namespace

std::vector<Method> wallet_history_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Wallet";
    return {
        {"gettransaction",
         group,
         "Returns a payment of the wallet",
         {{"txid", hash, "id of the payment"},
          {"include_watchonly", boolean, "ignored; bitcoind has it", "false"},
          {"verbose", boolean, "whether to add `decoded`", "false"}},
         "An object: `amount` (what the wallet gained, without the fee; below zero if it paid) and "
         "`fee` (of own payments, below zero), in BZT, `txid`, `confirmations` (-1: another "
         "transaction spent its coins), `time` and `timereceived` (both the time of the block or, "
         "until there is one, when the payment was first seen), `blockhash`, `blockheight`, "
         "`blockindex` and `blocktime` of a confirmed one, `trusted` of one that waits (whether "
         "the wallet made it), `generated` (only if true: a coinbase), `walletconflicts`, "
         "`details`, `hex`, `decoded` (as in decoderawtransaction). `details` has an object for "
         "each output that the wallet pays or receives, without change: `address`, `category` "
         "(`send`, `receive`, `generate`, or `immature`: a coinbase that cannot be spent yet), "
         "`amount`, `vout`, `fee`.",
         {no_wallet, {ErrorCode::invalid_address_or_key, "the wallet has no payment with this id"}},
         "00000000000000000000000000000000000000000000000000000000000000ff",
         get_transaction},
        {"listsinceblock",
         group,
         "Lists the wallet's payments that were confirmed after a block, and all that are not "
         "confirmed",
         {{"blockhash", hash, "hash of the block; without it, all payments are listed", "null"},
          {"target_confirmations", number,
           "from how many confirmations on a payment is final for the caller", "1"},
          {"include_watchonly", boolean, "ignored; bitcoind has it", "false"},
          {"include_removed", boolean, "whether to fill `removed`", "true"}},
         "An object: `transactions` and `removed`, lists as listtransactions returns them with "
         "`label`, and `lastblock` (the hash to give in the next call, so that no payment is "
         "missed that is not final yet). `removed` has the payments, except coinbases, of blocks "
         "that left the best chain, if `blockhash` is one of these.",
         {no_wallet,
          {ErrorCode::invalid_address_or_key, "the node knows no block with this hash"},
          {ErrorCode::invalid_parameter, "`target_confirmations` is 0"}},
         "",
         list_since_block},
        {"listtransactions",
         group,
         "Lists the wallet's incoming and outgoing payments, newest first",
         {{"count", number, "maximum number of payments, up to 10000", "10"},
          {"skip", number, "number of newest payments to leave out", "0"},
          {"label", text, "only \"*\": asks for bitcoind's form of the list", "null"},
          {"include_watchonly", boolean, "ignored; bitcoind has it", "false"}},
         own_list,
         {no_wallet, no_labels, {ErrorCode::invalid_parameter, "`count` is above 10000"}},
         "",
         list_transactions,
         {"label", "count", "skip", "include_watchonly"}},
    };
}

}  // namespace bezant::rpc
