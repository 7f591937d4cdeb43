// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <vector>

#include "node/rpc/method.hpp"
#include "node/wallet/live_wallet.hpp"

namespace bezant::rpc {

// The wallet's payments as bitcoind's wallet shows them: an entry for each output that pays
// somebody. The members have bitcoind's names.

/// A payment of the wallet, and where its transaction is found.
struct ListedPayment {
    node::HistoryItem item;
    std::optional<BlockIndex> block{};         ///< the block that contains it
    std::optional<Transaction> transaction{};  ///< set if no block contains it
};

/// Adds to a payment where its transaction is found. The result is valid even after the wallet has
/// changed.
[[nodiscard]] ListedPayment listed(const Call& call, node::HistoryItem item);

/// The transaction. It is read from the disk if it is not in memory. Nothing if its block left the
/// best chain meanwhile and is forgotten.
[[nodiscard]] std::optional<Transaction> transaction_of(const Call& call,
                                                        const ListedPayment& payment);

/// Members that all entries of a payment share: `txid`, `confirmations`, the block, times.
[[nodiscard]] json::object facts_of(const Call& call, const ListedPayment& payment);

/// The entries of a payment, each with `address`, `category`, `amount` and `vout`: one for each
/// output that the wallet pays to others, and one for each that it receives, without change.
[[nodiscard]] std::vector<json::object> entries_of(const Call& call, const ListedPayment& payment,
                                                   const Transaction& transaction);

}  // namespace bezant::rpc
