// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <boost/json.hpp>
#include <set>

#include "node/rpc/index_lookup.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "node/rpc/json/wallet_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"
#include "wallet/books/wallet_meaning.hpp"

namespace bezant::rpc {

namespace {

Answer get_balance(const Call& call) {
    const auto wallet = wallet_to_show(call);
    if (!wallet) return unexpected{wallet.error()};
    if (auto refused = refuse_account(call)) return unexpected{*std::move(refused)};
    const WalletBooks& books = (*wallet)->books();
    return in_json(books.spendable(books.blocks_for(call.arguments.number(1))));
}

Answer get_balances(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    return message_json(balances_of((*wallet)->books(), (*wallet)->warnings()));
}

json::object coin_in_json(const Call& call, const node::NodeWallet& wallet,
                          const UnspentCoin& coin) {
    const Address address = address_of_coin(wallet, coin.outpoint);
    return {{"txid", shown_hash(coin.outpoint.transaction)},
            {"vout", coin.outpoint.index},
            {"address", shown_address(call, address)},
            {"label", label_of(wallet, address)},
            {"amount", in_json(coin.output.amount)},
            {"confirmations", coin.confirmations},
            {"spendable", coin.is_usable},
            {"safe", coin.confirmations > 0 || coin.is_change}};
}

/// Which coins listunspent lists.
struct CoinFilter {
    bool only_free = false;  ///< leaves out immature coins, and those that a payment spends
    std::uint32_t confirmations_min = 0;
    std::uint32_t confirmations_max = 0;
    std::set<Address> addresses{};  ///< empty: all
    bool include_unsafe = true;
    bool include_immature = false;  ///< in spite of `only_free`
    Amount amount_min{};
    Amount amount_max{UINT64_MAX};
    Amount sum_enough{UINT64_MAX};  ///< the list ends when its coins are worth this much
    std::size_t count_max = SIZE_MAX;

    [[nodiscard]] bool accepts(const UnspentCoin& coin, const node::NodeWallet& wallet) const {
        if (only_free && ((!coin.is_mature && !include_immature) || coin.is_reserved)) return false;
        if (coin.output.amount < amount_min || coin.output.amount > amount_max) return false;
        if (!include_unsafe && coin.confirmations == 0 && !coin.is_change) return false;
        return coin.confirmations >= confirmations_min && coin.confirmations <= confirmations_max &&
               (addresses.empty() || addresses.contains(address_of_coin(wallet, coin.outpoint)));
    }
};

/// Applies a member of `query_options`. Returns false if its name or its value is not allowed.
bool apply_query_option(CoinFilter& filter, std::string_view name, const json::value& value) {
    const auto amount = amount_from_json(value);
    if (name == "minimumAmount" && amount) {
        filter.amount_min = *amount;
    } else if (name == "maximumAmount" && amount) {
        filter.amount_max = *amount;
    } else if (name == "minimumSumAmount" && amount) {
        filter.sum_enough = *amount;
    } else if (name == "maximumCount" && has_type(value, ParameterType::number)) {
        if (value.get_int64() > 0) filter.count_max = static_cast<std::size_t>(value.get_int64());
    } else if (name == "include_immature_coinbase" && value.is_bool()) {
        filter.include_immature = value.get_bool();
    } else {
        return false;
    }
    return true;
}

Result<CoinFilter, RpcError> filter_of(const Call& call, const WalletBooks& books) {
    const Arguments& arguments = call.arguments;
    CoinFilter filter{
        .only_free = arguments.has(0),
        .confirmations_min = arguments.has(0) ? books.blocks_for(arguments.number(0)) : 0,
        .confirmations_max = arguments.number(1),
        .include_unsafe = arguments.flag(3)};
    for (const std::string& address : arguments.texts(2)) {
        const auto read = address_named(call.node, address);
        if (!read) return unexpected{read.error()};
        filter.addresses.insert(*read);
    }
    for (const auto& [name, value] : arguments.object(4)) {
        if (apply_query_option(filter, name, value)) continue;
        return fail(ErrorCode::invalid_parameter,
                    fmt::format("parameter 'query_options': '{:.80}' is unknown, or has a value of "
                                "another type; see 'bezant rpc help listunspent'",
                                std::string_view{name}));
    }
    return filter;
}

boost::asio::awaitable<Answer> list_unspent(const Call& call) {
    const auto wallet = wallet_to_show(call);
    if (!wallet) co_return unexpected{wallet.error()};
    const auto filter = filter_of(call, (*wallet)->books());
    if (!filter) co_return unexpected{filter.error()};
    const std::vector<UnspentCoin> unspent = (*wallet)->books().unspent();
    JsonList coins;
    Amount sum;
    for (const UnspentCoin& coin : unspent) {
        if (!filter->accepts(coin, **wallet)) continue;
        coins.add(coin_in_json(call, **wallet, coin), Doubles::shortest);
        add(sum, coin.output.amount);
        if (coins.size() >= filter->count_max || sum >= filter->sum_enough) break;
        if (coins.size() % items_between_yields != 0) continue;
        const bool is_open = co_await call.watch.yield();
        if (!is_open) co_return Answer{};
    }
    co_return coins.slice(0, coins.size());
}

}  // namespace

std::vector<Method> wallet_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Wallet";
    return {
        {"getbalance",
         group,
         "Returns what the wallet can spend now: coins that are confirmed, mature, and not spent "
         "by a payment in the mempool",
         {{"dummy", text, "only \"*\", as in bitcoind", "\"*\""},
          {"minconf", number,
           "lowest number of confirmations; with 0, change of own payments that are not confirmed "
           "counts, too",
           "1"},
          without_effect("include_watchonly", boolean, "false")},
         "An amount in BZT. The answer has a warning if the wallet may own more.",
         {no_wallet, no_accounts},
         "",
         get_balance},
        {"getbalances",
         group,
         "Returns the wallet's money, by when it can be spent",
         {},
         "An object: `mine`, `spendable_change` (the part of `change` that a payment can spend "
         "now) and `warnings`. `mine` has amounts in BZT: `trusted` (can be spent "
         "now, as in getbalance), `change` (of own payments that are not confirmed), "
         "`untrusted_pending` (from payments of others in the mempool, and from own ones that "
         "depend "
         "on them) and `immature` "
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
           "yet or that a payment in the mempool spends, as in bitcoind",
           "null"},
          {"maxconf", number, "highest number of confirmations", "4294967295"},
          {"addresses", texts, "addresses whose coins to list; if there is none, all", "[]"},
          {"include_unsafe", boolean,
           "whether to list coins of other people's payments that are not confirmed", "true"},
          {"query_options", object,
           "further limits, as in bitcoind: `minimumAmount`, `maximumAmount` and "
           "`minimumSumAmount` (BZT), `maximumCount`, `include_immature_coinbase`",
           "{}"}},
         "A list of objects: `txid`, `vout`, `address`, `label`, `amount` (BZT), `confirmations`, "
         "`spendable` (whether it can be spent now), `safe` (false: of a payment by others that is "
         "not confirmed).",
         {no_wallet,
          {ErrorCode::invalid_address_or_key,
           "one of `addresses` is not an address of this "
           "network"},
          {ErrorCode::invalid_parameter,
           "`query_options` has an unknown member, or a wrong value"}},
         "",
         list_unspent},
    };
}

}  // namespace bezant::rpc
