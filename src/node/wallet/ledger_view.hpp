// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/chain/block_tree.hpp"
#include "core/ledger/transaction.hpp"

namespace bezant::node {

/// All that a wallet's books need to know of the chain and the mempool.
class LedgerView {
public:
    virtual ~LedgerView() = default;

    [[nodiscard]] virtual const BlockTree& blocks() const = 0;
    [[nodiscard]] virtual BlockIndex tip() const = 0;
    [[nodiscard]] virtual std::uint32_t coinbase_maturity() const = 0;
    /// Returns whether a coin, of any owner, is unspent at the tip.
    [[nodiscard]] virtual bool has_coin(const OutPoint& coin) const = 0;
    /// Returns whether the mempool holds a payment.
    [[nodiscard]] virtual bool holds(const TransactionId& payment) const = 0;
    /// Returns whether the mempool holds a payment, and its limits allow a child of it.
    [[nodiscard]] virtual bool allows_child_of(const TransactionId& payment) const = 0;
};

}  // namespace bezant::node
