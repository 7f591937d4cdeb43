// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>

#include "node/rpc/method.hpp"
#include "node/wallet/node_wallet.hpp"

namespace bezant::rpc {

/// The node's wallet; an error if it has none.
[[nodiscard]] Result<node::NodeWallet*, RpcError> wallet_of(const Call& call);

/// The same for a method that shows money. The call gets a warning if there may be more.
[[nodiscard]] Result<node::NodeWallet*, RpcError> wallet_to_show(const Call& call);

/// The same for a method that acts. Waits while the wallet scans, while a node dials in its first
/// five seconds, and for at most 30 s while the node downloads blocks. After an error the node must
/// not be used.
[[nodiscard]] boost::asio::awaitable<Result<node::NodeWallet*, RpcError>> awaited_wallet(
    const Call& call);
/// The refusal of a wallet that is not up to date.
[[nodiscard]] RpcError not_up_to_date(const node::NodeWallet& wallet);
/// Names a risk in the call's warning, unless the wallet is up to date.
void warn_unless_synced(const Call& call, const node::NodeWallet& wallet, std::string_view risk);
/// Stores a label, and answers with null.
[[nodiscard]] Answer keep_label(node::NodeWallet& wallet, const LabelSubject& subject,
                                std::string text);

/// The text of an address on the node's network.
[[nodiscard]] std::string shown_address(const Call& call, const Address& address);

[[nodiscard]] LabelSubject subject_of(const node::NodeWallet& wallet, const Address& address);

/// The address that a coin of the wallet was paid to.
[[nodiscard]] Address address_of_coin(const node::NodeWallet& wallet, const OutPoint& coin);

/// The label of an address; empty if it has none.
[[nodiscard]] std::string label_of(const node::NodeWallet& wallet, const Address& address);

/// bitcoind's wallets had accounts, and two methods still have a first argument for one. Returns
/// the refusal of all but "*" and "".
[[nodiscard]] std::optional<RpcError> refuse_account(const Call& call);
/// The error of `refuse_account`, for documentation.
inline constexpr ErrorCase no_accounts{ErrorCode::invalid_parameter,
                                       "`dummy` is other than \"*\" and \"\""};

/// The error of `wallet_of`, for documentation.
inline constexpr ErrorCase no_wallet{ErrorCode::wallet_not_found, "the node has no wallet"};

inline constexpr Parameter weighs_confirmations{
    "weighed", ParameterType::boolean,
    "whether the confirmations that this call asks for are [weighed by "
    "work](wallet-reference.md#cheap-confirmations)",
    "false"};

/// Returns the confirmations that a call asks for, by the positions of its number and of `weighed`.
[[nodiscard]] std::uint32_t wanted_confirmations(const Call& call, const node::NodeWallet& wallet,
                                                 std::size_t number, std::size_t weighed);

/// A method that lists the whole wallet lets the node work after so many items. Others decide how
/// long such a list is, and the same thread signs blocks.
inline constexpr std::size_t items_between_yields = 256;

}  // namespace bezant::rpc
