// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <vector>

#include "core/chain/fact_index.hpp"
#include "core/ledger/parameters.hpp"
#include "wallet/keys/unsigned_payment.hpp"

namespace bezant {

/// All that a wallet needs to know of the chain and the mempool. A node reads its own; a light
/// wallet knows headers, and what servers say of their mempools.
class LedgerView {
public:
    virtual ~LedgerView() = default;

    [[nodiscard]] virtual const Parameters& parameters() const = 0;
    [[nodiscard]] virtual BlockIndex tip() const = 0;

    // Each BlockIndex below is a value that `tip` has returned, now or earlier. It names a chain.
    [[nodiscard]] virtual Height height_of(BlockIndex tip) const = 0;
    /// Returns the height of the last block that two chains share.
    [[nodiscard]] virtual Height fork_height(BlockIndex one, BlockIndex other) const = 0;
    /// Returns whether a chain has this block at this height, which is not above its tip.
    [[nodiscard]] virtual bool has_block(BlockIndex tip, Height height,
                                         const BlockHash& block) const = 0;
    /// Returns whether a coin, of any owner, is unspent at the tip.
    [[nodiscard]] virtual bool has_coin(const OutPoint& coin) const = 0;

    /// Returns the work of the last `blocks` blocks of the chain, in hashes, or a lower bound of
    /// it.
    [[nodiscard]] virtual double work_of_newest(std::uint32_t blocks) const = 0;
    /// Returns the slow average of a block's work at the tip (wallet/books/usual_work.hpp).
    [[nodiscard]] virtual double usual_work() const = 0;

    /// Returns whether the mempool holds a payment.
    [[nodiscard]] virtual bool holds(const TransactionId& payment) const = 0;
    /// Returns whether the mempool holds these payments, and its limits allow a child of them all.
    [[nodiscard]] virtual bool allows_child_of(std::span<const TransactionId> parents) const = 0;

    /// The sums of a payment and its ancestors in the mempool.
    struct Ancestry {
        std::size_t payments = 0;
        std::uint64_t bytes = 0;
        Amount fees;
    };

    // For the next three functions, the mempool must hold the payment.
    [[nodiscard]] virtual Ancestry ancestry_of(const TransactionId& payment) const = 0;
    /// Returns the payment and its descendants in the mempool.
    [[nodiscard]] virtual std::vector<TransactionId> descendants_of(
        const TransactionId& payment) const = 0;
    /// Returns the coins that the payment creates: at least those of the wallet. A wallet stores
    /// only a limited number of waiting payments, so its own graph may lack this one.
    [[nodiscard]] virtual std::vector<keys::SpentCoin> coins_of(
        const TransactionId& payment) const = 0;
};

}  // namespace bezant
