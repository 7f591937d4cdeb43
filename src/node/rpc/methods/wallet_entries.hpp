// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "node/rpc/method.hpp"
#include "node/wallet/node_wallet.hpp"

namespace bezant::rpc {

// The wallet's payments as bitcoind's wallet shows them: an entry for each output that pays
// somebody. The members have bitcoind's names. Each payment must concern the wallet.

/// Whether a payment is a reward that the next block cannot spend.
[[nodiscard]] bool is_immature(const Call& call, const HistoryItem& item);

/// Members that all entries of a payment share: `txid`, `confirmations`, the block, times, labels.
[[nodiscard]] json::object shared_members(const node::NodeWallet& wallet, const HistoryItem& item);

/// The entries of a payment, each with `address`, `category`, `amount` and `vout`: one for each
/// output that the wallet pays to others, and one for each that it receives, without change.
[[nodiscard]] std::vector<json::object> details_of(const Call& call, const node::NodeWallet& wallet,
                                                   const HistoryItem& item);

/// Those entries with the shared members, the last one first. With a label other than "" and "*",
/// only the entries of addresses that have it and receive.
[[nodiscard]] std::vector<json::object> entries_of(const Call& call, const node::NodeWallet& wallet,
                                                   const PaymentFacts* payment,
                                                   std::string_view label);

}  // namespace bezant::rpc
