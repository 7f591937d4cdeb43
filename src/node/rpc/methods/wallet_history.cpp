// SPDX-License-Identifier: Apache-2.0
// The wallet's payments: Bezant's own list of them, and that of bitcoind.
#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstddef>

#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/json/wallet_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/wallet_entries.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"

namespace bezant::rpc {

namespace {

constexpr std::uint32_t listed_max = 10'000;

json::value noted_payment(const node::NodeWallet& wallet, const PaymentFacts& facts) {
    return message_json(listed_payment(facts, wallet.books(), wallet.keyring(), wallet.records()));
}

/// Returns the payment whose id is this argument, if it concerns the wallet.
Result<const PaymentFacts*, RpcError> payment_named(const Call& call,
                                                    const node::NodeWallet& wallet,
                                                    std::size_t argument) {
    const auto* payment =
        wallet.scanner().graph().find(call.arguments.hash<TransactionId>(argument));
    if (wallet.books().item_of(payment)) return payment;
    return fail(ErrorCode::invalid_address_or_key, "the wallet has no payment with this id");
}

/// Lists payments newest first or, in bitcoind's form, their entries newest last.
json::array page_of_history(const Call& call, const node::NodeWallet& wallet,
                            const PaymentFacts* after) {
    const Arguments& arguments = call.arguments;
    const std::size_t count = arguments.number(0);
    std::size_t skip = arguments.number(1);
    json::array list;
    const auto is_taken = [&] {
        if (skip == 0) return list.size() < count;
        --skip;
        return false;
    };
    wallet.books().visit_history(after, [&](const PaymentFacts* payment) {
        if (list.size() == count) return false;
        const std::int64_t time = wallet.books().item_of(payment)->time;
        if (time < arguments.number(5) || time > arguments.number(6)) return true;
        if (!arguments.has(2)) {
            if (is_taken()) list.emplace_back(noted_payment(wallet, *payment));
            return true;
        }
        for (json::object& entry : entries_of(call, wallet, payment, arguments.text(2)))
            if (is_taken()) list.emplace_back(std::move(entry));
        return true;
    });
    if (arguments.has(2)) std::ranges::reverse(list);
    return list;
}

Answer list_transactions(const Call& call) {
    const auto wallet = wallet_to_show(call);
    if (!wallet) return unexpected{wallet.error()};
    const std::uint32_t count = call.arguments.number(0);
    if (count > listed_max) {
        return fail(
            ErrorCode::invalid_parameter,
            fmt::format("parameter 'count': got {}, expected at most {}", count, listed_max));
    }
    if (!call.arguments.has(4)) return page_of_history(call, **wallet, nullptr);
    const auto after = payment_named(call, **wallet, 4);
    if (!after) return unexpected{after.error()};
    return page_of_history(call, **wallet, *after);
}

Answer get_transaction(const Call& call) {
    const auto wallet = wallet_to_show(call);
    if (!wallet) return unexpected{wallet.error()};
    const auto payment = payment_named(call, **wallet, 0);
    if (!payment) return unexpected{payment.error()};
    const HistoryItem item = *(*wallet)->books().item_of(*payment);
    const WalletPayment& meaning = item.payment;
    json::object object{
        {"amount",
         difference_in_json(Amount{meaning.received.value + meaning.fee.value}, meaning.sent)}};
    if (meaning.kind == PaymentKind::ours) object["fee"] = difference_in_json({}, meaning.fee);
    const json::object shared = shared_members(**wallet, item);
    object.insert(shared.begin(), shared.end());
    object["status"] = to_text(item.status);
    json::array details;
    for (json::object& entry : details_of(call, **wallet, item))
        details.emplace_back(std::move(entry));
    object["details"] = std::move(details);
    const Transaction& transaction = (*payment)->transaction;
    object["hex"] = transaction_in_hex(transaction);
    if (call.arguments.flag(2))
        object["decoded"] = transaction_in_json(transaction, call.node.archive().parameters());
    return object;
}

Answer set_comment(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    const auto payment = payment_named(call, **wallet, 0);
    if (!payment) return unexpected{payment.error()};
    return keep_label(**wallet, {LabelKind::payment, (*payment)->id.bytes}, call.arguments.text(1));
}

constexpr ErrorCase no_such_payment{ErrorCode::invalid_address_or_key,
                                    "the wallet has no payment with this id"};

constexpr std::string_view own_list =
    "A list of objects: `txid`, `time` (seconds since 1970), `category` (`receive`, `send` or "
    "`generate`), `received` (by the wallet's keys, change included) and `sent` (value of the "
    "wallet's coins that it spends), in BZT, `fee` (of own payments), `counterparts` (who is paid, "
    "or for an incoming payment who pays; at most 16) and `addresses` (those of the wallet that "
    "are paid, without change), each with `address`, `amount` and `label`, "
    "[`status`](wallet-reference.md#states-of-a-payment) (`confirmed`, `waiting`, `lost` or "
    "`abandoned`), `confirmations`, "
    "[`weighed_confirmations`](wallet-reference.md#cheap-confirmations), "
    "[`final`](wallet-reference.md#states-of-a-payment), `stuck` (it waits, and no mempool holds "
    "it), `undone` (it is stuck, and a block had it), `blockheight`, `walletconflicts` (ids of "
    "conflicting payments), `comment`, `to`. Waiting payments come first; a lost or abandoned one "
    "stands at the height at which it was first seen. If `label` is given, the list is that of "
    "bitcoind: the newest payment last, and for each an entry as in `details` of gettransaction "
    "for every output, together with its members from `txid` on.";

}  // namespace

std::vector<Method> wallet_history_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Wallet";
    return {
        {"gettransaction",
         group,
         "Returns a payment of the wallet",
         {{"txid", hash, "id of the payment"},
          without_effect("include_watchonly", boolean, "false"),
          {"verbose", boolean, "whether to add `decoded`", "false"}},
         "An object: `amount` (what the wallet gained, without the fee; below zero if it paid) and "
         "`fee` (of own payments, below zero), in BZT, `txid`, `confirmations` (-1: it is lost), "
         "`weighed_confirmations`, `final`, "
         "`time` and `timereceived` (both the time of the block or, "
         "until there is one, when the payment was first seen), `blockhash`, `blockheight`, "
         "`blockindex` and `blocktime` of a confirmed one, `trusted` of one that waits (whether "
         "it spends only confirmed coins and change of the wallet), `generated` (only if true: a "
         "coinbase), `walletconflicts`, `comment` and `to` (if it has them), `status` (as in "
         "listtransactions), `details`, `hex`, `decoded` (as in decoderawtransaction). `details` "
         "has an object for "
         "each output that the wallet pays or receives, without change: `address`, `category` "
         "(`send`, `receive`, `generate`, `immature`: a coinbase that cannot be spent yet, or "
         "`orphan`: one that is lost), "
         "`amount`, `vout`, `fee`, `label`, `abandoned`.",
         {no_wallet, no_such_payment},
         "00000000000000000000000000000000000000000000000000000000000000ff",
         get_transaction},
        {"listtransactions",
         group,
         "Lists the wallet's incoming and outgoing payments, newest first",
         {{"count", number, "maximum number of payments, up to 10000", "10"},
          {"skip", number, "number of newest payments to leave out", "0"},
          {"label", text,
           "asks for bitcoind's form of the list: \"*\" for all entries, or a label for what its "
           "addresses received",
           "null"},
          without_effect("include_watchonly", boolean, "false"),
          {"after", hash,
           "id of the last payment of the page before; unlike `skip`, new payments do not shift "
           "this",
           "null"},
          {"since", number, "earliest `time` of a payment", "0"},
          {"until", number, "latest `time` of a payment", "4294967295"}},
         own_list,
         {no_wallet, no_such_payment, {ErrorCode::invalid_parameter, "`count` is above 10000"}},
         "",
         list_transactions,
         {"label", "count", "skip", "include_watchonly"}},
        {"setcomment",
         group,
         "Keeps a note with a payment of the wallet",
         {{"txid", hash, "id of the payment"},
          {"comment", text, "the text, which replaces an earlier one"}},
         "Null.",
         {no_wallet, no_such_payment},
         "00000000000000000000000000000000000000000000000000000000000000ff rent",
         set_comment},
    };
}

}  // namespace bezant::rpc
