// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/methods/wallet_lookup.hpp"

#include "core/ledger/address.hpp"

namespace bezant::rpc {

Result<node::NodeWallet*, RpcError> wallet_of(const Call& call) {
    node::NodeWallet* const wallet = call.node.wallet();
    if (wallet != nullptr) return wallet;
    return fail(ErrorCode::wallet_not_found,
                "this node has no wallet: start it with --wallet FILE");
}

std::string shown_address(const Call& call, const PublicKeyHash& owner) {
    return bezant::address_of(owner, call.node.archive().parameters().address_prefix);
}

Result<node::NodeWallet*, RpcError> wallet_to_show(const Call& call) {
    const auto wallet = wallet_of(call);
    if (!wallet) return wallet;
    for (const node::Shortfall shortfall : (*wallet)->shortfalls())
        call.afterwards.warn(to_text(shortfall));
    return wallet;
}

std::string label_of(const node::NodeWallet& wallet, const PublicKeyHash& owner) {
    return wallet.label({node::LabelKind::address, owner.bytes});
}

std::optional<RpcError> refuse_account(const Call& call) {
    const std::string account = call.arguments.text(0);
    if (account.empty() || account == "*") return std::nullopt;
    return RpcError{ErrorCode::invalid_parameter,
                    "parameter 'dummy': this wallet has no accounts; write \"*\""};
}

json::array warnings_of(const node::NodeWallet& wallet) {
    json::array warnings;
    for (const node::Shortfall shortfall : wallet.shortfalls())
        warnings.emplace_back(to_text(shortfall));
    return warnings;
}

}  // namespace bezant::rpc
