// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/methods/wallet_lookup.hpp"

#include <fmt/format.h>
#include <chrono>
#include "core/ledger/address.hpp"

namespace bezant::rpc {

Result<node::NodeWallet*, RpcError> wallet_of(const Call& call) {
    node::NodeWallet* const wallet = call.node.wallet();
    if (wallet != nullptr) return wallet;
    return fail(ErrorCode::wallet_not_found,
                "this node has no wallet: start it with --wallet FILE");
}

std::string shown_address(const Call& call, const Address& address) {
    return bezant::address_of(address, call.node.archive().parameters().address_prefix);
}

Result<node::NodeWallet*, RpcError> wallet_to_show(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return wallet;
    for (const std::string& warning : (*wallet)->warnings()) call.afterwards.warn(warning);
    return wallet;
}

boost::asio::awaitable<Result<node::NodeWallet*, RpcError>> awaited_wallet(const Call& call) {
    using enum WalletState;
    constexpr std::chrono::seconds patience{30};
    const auto end = std::chrono::steady_clock::now() + patience;
    for (bool is_open = true; is_open;) {
        const auto wallet = wallet_of(call);
        const Participant& participant = call.node.participant();
        const Duration age = call.node.now() - call.node.about().started_at;
        const SignedChain* const signing = participant.signed_chain();
        const auto start = signing != nullptr ? signing->recovery().start() : StartWait::over;
        const bool expects_peer =
            (start == StartWait::awaits_peer && signing->voter().signs_alone()) ||
            (call.node.role() != node::NodeRole::only_node && !participant.has_peers() &&
             !call.node.dialled().empty());
        const bool is_starting =
            start == StartWait::listens || (expects_peer && age >= Duration{} && age < seconds(5));
        if (!wallet || ((*wallet)->state() <= unsure && !is_starting)) co_return wallet;
        // A signed chain has stopped, which only people can end.
        if ((*wallet)->state() == catching_up && !participant.lacks_blocks() && !is_starting)
            co_return wallet;
        if (participant.lacks_blocks() &&
            (!participant.has_peers() || std::chrono::steady_clock::now() >= end))
            co_return wallet;
        if ((*wallet)->state() == scanning) {
            is_open = co_await call.watch.yield();
        } else {
            is_open = co_await call.watch.wait_for_tip(milliseconds(50));
        }
    }
    co_return fail(ErrorCode::wallet_error, "the node is stopping");
}

RpcError not_up_to_date(const node::NodeWallet& wallet) {
    return {ErrorCode::wallet_error,
            wallet.sync_warning().value_or("the wallet was not up to date") + "; call again later"};
}

void warn_unless_synced(const Call& call, const node::NodeWallet& wallet, std::string_view risk) {
    if (const auto doubt = wallet.sync_warning())
        call.afterwards.warn(fmt::format("{}, because {}", risk, *doubt));
}

Answer keep_label(node::NodeWallet& wallet, const LabelSubject& subject, std::string text) {
    const auto kept = wallet.set_label(subject, std::move(text));
    if (kept) return json::value(nullptr);
    return fail(ErrorCode::wallet_error, to_text(kept.error()));
}

LabelSubject subject_of(const node::NodeWallet& wallet, const Address& address) {
    return {LabelKind::address, record_key_of(address, wallet.keyring()).bytes};
}

Address address_of_coin(const node::NodeWallet& wallet, const OutPoint& coin) {
    return address_paid_by(wallet.scanner().graph().find(coin.transaction)->transaction,
                           coin.index);
}

std::string label_of(const node::NodeWallet& wallet, const Address& address) {
    return wallet.label(subject_of(wallet, address));
}

std::optional<RpcError> refuse_account(const Call& call) {
    const std::string account = call.arguments.text(0);
    if (account.empty() || account == "*") return std::nullopt;
    return RpcError{ErrorCode::invalid_parameter,
                    "parameter 'dummy': this wallet has no accounts; write \"*\""};
}

std::uint32_t wanted_confirmations(const Call& call, const node::NodeWallet& wallet,
                                   std::size_t number, std::size_t weighed) {
    const std::uint32_t count = wallet.books().blocks_for(call.arguments.number(number));
    return call.arguments.flag(weighed) ? wallet.books().confirmations_to_weigh(count) : count;
}

}  // namespace bezant::rpc
