// SPDX-License-Identifier: Apache-2.0
#include <boost/json.hpp>
#include <set>

#include "node/rpc/index_lookup.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"
#include "node/wallet/wallet_meaning.hpp"

namespace bezant::rpc {

namespace {

/// Whether the coin can be spent and has so many confirmations. With none, change of own payments
/// counts, too, as in bitcoind.
bool is_in_balance(const node::UnspentCoin& coin, std::uint32_t confirmations_min) {
    if (!coin.is_mature || coin.is_reserved) return false;
    if (coin.confirmations == 0) return confirmations_min == 0 && coin.is_change;
    return coin.confirmations >= confirmations_min;
}

Answer get_balance(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    if (auto refused = refuse_label(call, 0)) return unexpected{*std::move(refused)};
    Amount sum;
    for (const node::UnspentCoin& coin : (*wallet)->live().unspent())
        if (is_in_balance(coin, call.arguments.number(1))) node::add(sum, coin.output.amount);
    return in_json(sum);
}

Answer get_balances(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    const node::WalletBalance balance = (*wallet)->live().balance();
    return json::object{
        {"mine", json::object{{"trusted", in_json(balance.spendable)},
                              {"change", in_json(balance.waiting_change)},
                              {"untrusted_pending", in_json(balance.waiting_incoming)},
                              {"immature", in_json(balance.immature)}}},
        {"warnings", warnings_of((*wallet)->live())}};
}

json::object coin_in_json(const Call& call, const node::UnspentCoin& coin) {
    return {{"txid", shown_hash(coin.outpoint.transaction)},
            {"vout", coin.outpoint.index},
            {"address", shown_address(call, coin.output.owner)},
            {"amount", in_json(coin.output.amount)},
            {"confirmations", coin.confirmations},
            {"spendable", coin.is_usable()},
            {"safe", coin.confirmations > 0 || coin.is_change}};
}

/// Which coins listunspent lists.
struct CoinFilter {
    bool only_free = false;  ///< leaves out immature coins, and those that a payment spends
    std::uint32_t confirmations_min = 0;
    std::uint32_t confirmations_max = 0;
    std::set<PublicKeyHash> owners{};  ///< empty: all
    bool include_unsafe = true;

    [[nodiscard]] bool accepts(const node::UnspentCoin& coin) const {
        if (only_free && (!coin.is_mature || coin.is_reserved)) return false;
        if (!include_unsafe && coin.confirmations == 0 && !coin.is_change) return false;
        return coin.confirmations >= confirmations_min && coin.confirmations <= confirmations_max &&
               (owners.empty() || owners.contains(coin.output.owner));
    }
};

Result<CoinFilter, RpcError> filter_of(const Call& call) {
    const Arguments& arguments = call.arguments;
    CoinFilter filter{.only_free = arguments.has(0),
                      .confirmations_min = arguments.has(0) ? arguments.number(0) : 0,
                      .confirmations_max = arguments.number(1),
                      .include_unsafe = arguments.flag(3)};
    for (const std::string& address : arguments.texts(2)) {
        const auto owner = owner_named(call.node, address);
        if (!owner) return unexpected{owner.error()};
        filter.owners.insert(*owner);
    }
    return filter;
}

Answer list_unspent(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    const auto filter = filter_of(call);
    if (!filter) return unexpected{filter.error()};
    json::array coins;
    for (const node::UnspentCoin& coin : (*wallet)->live().unspent())
        if (filter->accepts(coin)) coins.emplace_back(coin_in_json(call, coin));
    return coins;
}

}  // namespace

std::vector<Method> wallet_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Wallet";
    return {
        {"getbalance",
         group,
         "Returns what the wallet can spend now: coins that are confirmed, mature, and not spent "
         "by a payment in the pool",
         {{"dummy", text, "only \"*\", as in bitcoind", "\"*\""},
          {"minconf", number,
           "lowest number of confirmations; with 0, change of own payments that are not confirmed "
           "counts, too",
           "1"},
          {"include_watchonly", boolean, "ignored; bitcoind has it", "false"}},
         "An amount in BZT. The `warnings` of getbalances say whether the wallet may own more.",
         {no_wallet, no_labels},
         "",
         get_balance},
        {"getbalances",
         group,
         "Returns the wallet's money, by when it can be spent",
         {},
         "An object: `mine` and `warnings`. `mine` has amounts in BZT: `trusted` (can be spent "
         "now, as in getbalance), `change` (of own payments that are not confirmed), "
         "`untrusted_pending` (from payments of others that are not confirmed) and `immature` "
         "(from coinbases). `warnings` are sentences that say why the wallet may own more, and "
         "what to do; the list is empty if this is all.",
         {no_wallet},
         "",
         get_balances},
        {"listunspent",
         group,
         "Lists the unspent coins of the wallet",
         {{"minconf", number,
           "lowest number of confirmations; if it is given, coins are left out that are not mature "
           "yet or that a payment in the pool spends, as in bitcoind",
           "null"},
          {"maxconf", number, "highest number of confirmations", "4294967295"},
          {"addresses", texts, "addresses whose coins to list; if there is none, all", "[]"},
          {"include_unsafe", boolean,
           "whether to list coins of other people's payments that are not confirmed", "true"}},
         "A list of objects: `txid`, `vout`, `address`, `amount` (BZT), `confirmations`, "
         "`spendable` (whether it can be spent now), `safe` (false: of a payment by others that is "
         "not confirmed).",
         {no_wallet,
          {ErrorCode::invalid_address_or_key,
           "one of `addresses` is not an address of this "
           "network"}},
         "",
         list_unspent},
    };
}

}  // namespace bezant::rpc
