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

std::optional<RpcError> refuse_label(const Call& call, std::size_t argument) {
    if (!call.arguments.has(argument)) return std::nullopt;
    const std::string label = call.arguments.text(argument);
    if (label.empty() || label == "*") return std::nullopt;
    return RpcError{ErrorCode::invalid_parameter,
                    "this wallet has no labels or accounts: write \"*\" for all payments"};
}

json::array warnings_of(const node::LiveWallet& wallet) {
    json::array warnings;
    if (const auto shortfall = wallet.shortfall()) warnings.emplace_back(to_text(*shortfall));
    return warnings;
}

}  // namespace bezant::rpc
