// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <boost/json.hpp>

#include "node/rpc/json/wallet_json.hpp"
#include "node/rpc/methods/groups.hpp"
#include "node/rpc/methods/payment_order.hpp"
#include "node/rpc/methods/wallet_lookup.hpp"

namespace bezant::rpc {

namespace {

/// bitcoind's MAX_SLEEP_TIME of walletpassphrase.
constexpr std::uint32_t unlocked_seconds_max = 100'000'000;

boost::asio::awaitable<Answer> rescan_blockchain(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) co_return unexpected{wallet.error()};
    (*wallet)->rescan();
    while (call.node.wallet()->state() == WalletState::scanning) {
        const bool is_open = co_await call.watch.yield();
        if (!is_open) co_return json::value(nullptr);
    }
    for (const std::string& warning : (*wallet)->warnings()) call.afterwards.warn(warning);
    co_return json::object{{"start_height", 0},
                           {"stop_height", (*wallet)->scanner().scanned_height().value}};
}

Answer get_wallet_info(const Call& call) {
    const auto found = wallet_of(call);
    if (!found) return unexpected{found.error()};
    node::NodeWallet& wallet = **found;
    const SignedChain* const chain = call.node.participant().signed_chain();
    const UserWallet decider = wallet.decider();
    const auto with_database = [&](std::vector<std::string> warnings) {
        if (const auto warning = wallet.database_warning()) warnings.push_back(*warning);
        return warnings;
    };
    WalletInfo info{.keypoolsize = wallet.keyring().key_count(),
                    .gap_limit = wallet.keyring().gap_limit(),
                    .private_keys_enabled = wallet.has_secret(),
                    .scanned_height = wallet.scanner().scanned_height().value,
                    .scanning = wallet.state() == WalletState::scanning,
                    .state = std::string{to_text(wallet.state())},
                    .warnings = with_database(wallet.warnings()),
                    .own_warnings = with_database(wallet.warnings(node::NodeWallet::Warnings::own)),
                    .time = unix_seconds(decider.now()),
                    .requests_left = decider.requests_left(),
                    .undone_blocks = chain != nullptr && chain->epochs().is_forced_from({}),
                    .unlocked_until = unix_seconds(wallet.locks_at().value_or(Time{}))};
    for (const auto& [id, obstacle] : wallet.stuck()) {
        info.stuck.push_back(
            {id, std::string{to_text(obstacle.kind)}, obstacle.fee_rate, advice_on(id, obstacle)});
    }
    if (const auto& currency = decider.currency()) {
        info.title = currency->title;
        info.unit = currency->unit;
        info.lasting_address = shown_address(call, decider.address_for({}));
        std::error_code ignored;
        info.file = std::filesystem::absolute(wallet.path(), ignored).string();
    }
    return message_json(info);
}

boost::asio::awaitable<Answer> wallet_passphrase(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) co_return unexpected{wallet.error()};
    const std::uint32_t length = call.arguments.number(1);
    if (length == 0 || length > unlocked_seconds_max) {
        co_return fail(ErrorCode::invalid_parameter,
                       fmt::format("parameter 'timeout': got {}, expected 1 to {} seconds", length,
                                   unlocked_seconds_max));
    }
    const keys::WalletFile file = (*wallet)->file();
    const std::string password = call.arguments.text(0);
    const auto seed =
        co_await call.watch.run_in_background([&] { return node::unsealed_seed(file, password); });
    if (!seed) co_return json::value(nullptr);
    if (!*seed) co_return refuse_password(**wallet, seed->error());
    const auto unlocked = (*wallet)->unlock(**seed, seconds(length));
    if (!unlocked) co_return fail(ErrorCode::wallet_passphrase_incorrect, unlocked.error().what);
    co_return json::value(nullptr);
}

Answer wallet_lock(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return unexpected{wallet.error()};
    (*wallet)->lock();
    return json::value(nullptr);
}

}  // namespace

std::vector<Method> wallet_secret_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Wallet";
    return {
        {"getwalletinfo",
         group,
         "Returns the state of the wallet",
         {},
         "An object: `keypoolsize` (number of keys that the wallet watches), `gap_limit`, "
         "`private_keys_enabled` (false: a watch-only wallet, which has no secrets), "
         "`scanned_height` (height of the last block that was scanned), `scanning` (whether there "
         "are blocks left to scan), [`state`](wallet-reference.md#is-it-up-to-date), `stuck` (the "
         "payments "
         "to give up, each with `txid`, `reason`: `expired`, `fee_too_low`, `dust` or "
         "`missing_coin`, the "
         "`fee_rate` that peers demand or 0, and `advice`), `warnings` (as in getbalances, and "
         "whether the database was "
         "missing or old at the start), `own_warnings` (those that do not repeat the node's "
         "`advice`), `time` (of its clock, in seconds since 1970), "
         "`requests_left` (that the gap limit allows), `undone_blocks` (whether its chain has a "
         "forced handover), `unlocked_until` (seconds "
         "since 1970; 0: locked). On a [network with a unit](node-reference.md#a-clubs-own-money) "
         "it also has `title`, `unit`, `lasting_address`, and the path of its `file`.",
         {no_wallet},
         "",
         get_wallet_info},
        {"rescanblockchain",
         group,
         "Rescans the whole chain for the wallet's payments, and compares its coins with the "
         "ledger's. Calls that pay or hand out an address wait meanwhile",
         {},
         "An object: `start_height` and `stop_height` of the blocks that were read.",
         {no_wallet},
         "",
         rescan_blockchain},
        {"walletlock",
         group,
         "Locks the wallet: wipes its secret from memory",
         {},
         "Null.",
         {no_wallet},
         "",
         wallet_lock},
        {"walletpassphrase",
         group,
         "Unlocks the wallet for some time, so that it can pay",
         {{"passphrase", secret, "the wallet's password"},
          {"timeout", number, "time in seconds, from 1 to 100000000"}},
         "Null.",
         {no_wallet,
          {ErrorCode::wallet_passphrase_incorrect, "the password is wrong"},
          {ErrorCode::invalid_parameter, "`timeout` is not from 1 to 100000000"}},
         "secret 60",
         wallet_passphrase},
    };
}

}  // namespace bezant::rpc
