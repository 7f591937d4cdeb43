// SPDX-License-Identifier: Apache-2.0
// The wallet's addresses, and what they received.
#include <fmt/format.h>

#include <boost/json.hpp>
#include <cstdint>

#include "node/rpc/index_lookup.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/wallet_entries.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"
#include "node/wallet/wallet_meaning.hpp"

namespace bezant::rpc {

namespace {

using boost::asio::awaitable;

constexpr std::string_view address_kind = "bech32m";

Answer get_new_address(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    if (call.arguments.has(1) && call.arguments.text(1) != address_kind) {
        return fail(ErrorCode::invalid_address_or_key,
                    fmt::format("parameter 'address_type': there are only addresses of the type {}",
                                address_kind));
    }
    const auto owner = (*wallet)->issue_address();
    if (!owner) return fail(ErrorCode::wallet_keypool_ran_out, owner.error().what);
    return json::value(shown_address(call, *owner));
}

Answer get_address_info(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    const auto owner = owner_named(call.node, call.arguments.text(0));
    if (!owner) return unexpected{owner.error()};
    const keys::Keyring& keyring = (*wallet)->live().keyring();
    const auto path = keyring.path_of(*owner);
    json::object object{{"address", shown_address(call, *owner)},
                        {"owner", to_hex(owner->view())},
                        {"ismine", path.has_value()},
                        {"solvable", path.has_value()},
                        {"iswatchonly", false},
                        {"isscript", false},
                        {"iswitness", false}};
    if (path) {
        object["pubkey"] = to_hex(keyring.public_key(*path).view());
        object["ischange"] = path->branch == keys::KeyBranch::change;
        object["hdkeypath"] = to_text(keyring.account(), *path);
    }
    object["labels"] = json::array{};
    return object;
}

/// The wallet's payments that count for getreceivedbyaddress.
std::vector<ListedPayment> incoming(const Call& call, std::uint32_t confirmations_min,
                                    bool include_immature) {
    const std::uint32_t maturity = call.node.archive().parameters().coinbase_maturity;
    std::vector<ListedPayment> payments;
    for (node::HistoryItem& item : call.node.wallet()->live().history(SIZE_MAX)) {
        const bool is_immature =
            item.payment.kind == node::PaymentKind::coinbase && item.confirmations < maturity;
        if (item.payment.received == Amount{} || item.status == node::PaymentStatus::lost ||
            item.confirmations < confirmations_min || (is_immature && !include_immature))
            continue;
        payments.push_back(listed(call, std::move(item)));
    }
    return payments;
}

/// Other work on the event loop runs between two payments, because each may have to be read from
/// the disk.
awaitable<Answer> get_received_by_address(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) co_return unexpected{wallet.error()};
    const auto owner = owner_named(call.node, call.arguments.text(0));
    if (!owner) co_return unexpected{owner.error()};
    if (!(*wallet)->live().keyring().path_of(*owner))
        co_return fail(ErrorCode::wallet_error, "this address does not belong to the wallet");
    Amount sum;
    const auto payments = incoming(call, call.arguments.number(1), call.arguments.flag(2));
    for (const ListedPayment& payment : payments) {
        const bool is_open = co_await call.watch.yield();
        if (!is_open) break;
        const auto transaction = transaction_of(call, payment);
        if (!transaction) continue;
        for (const Output& output : transaction->outputs)
            if (output.owner == *owner) node::add(sum, output.amount);
    }
    co_return in_json(sum);
}

constexpr ErrorCase no_address{ErrorCode::invalid_address_or_key,
                               "`address` is not an address of this network"};

}  // namespace

std::vector<Method> wallet_address_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Wallet";
    return {
        {"getaddressinfo",
         group,
         "Returns what the wallet knows of an address",
         {{"address", text, "the address"}},
         "An object: `address`, `owner` (hash of the public key), `ismine` and `solvable` (whether "
         "it belongs to the wallet), `iswatchonly`, `isscript` and `iswitness` (always false), "
         "`labels` (always empty), and for an address of the wallet `pubkey`, `ischange` (whether "
         "it is for change of own payments) and `hdkeypath` (the path of its key).",
         {no_wallet, no_address},
         "tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28",
         get_address_info},
        {"getnewaddress",
         group,
         "Returns a new address of the wallet, to receive a payment",
         {{"label", text, "ignored; bitcoind has it", "\"\""},
          {"address_type", text, "only `bech32m`", "null"}},
         "The address.",
         {no_wallet,
          {ErrorCode::wallet_keypool_ran_out,
           "too many addresses in a row were given away and not used"},
          {ErrorCode::invalid_address_or_key, "there are no addresses of this type"}},
         "",
         get_new_address},
        {"getreceivedbyaddress",
         group,
         "Returns how much an address of the wallet received in all, spent or not",
         {{"address", text, "the address"},
          {"minconf", number, "lowest number of confirmations of the payments that count", "1"},
          {"include_immature_coinbase", boolean, "whether coinbases count that cannot be spent yet",
           "false"}},
         "An amount in BZT.",
         {no_wallet,
          no_address,
          {ErrorCode::wallet_error, "the address does not belong to the wallet"}},
         "tbzt1qlmyyr3tjn5fypl76yarwu7ncc9htu0dj3k9ctnrs206fl3uk4cxst33p28",
         get_received_by_address},
    };
}

}  // namespace bezant::rpc
