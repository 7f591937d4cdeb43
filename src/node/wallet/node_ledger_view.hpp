// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/mempool/chain_limits.hpp"
#include "node/driver/driver.hpp"
#include "wallet/books/ledger_view.hpp"
#include "wallet/books/node_policy.hpp"
#include "wallet/books/usual_work.hpp"

namespace bezant::node {

// Wallets assume these limits for a chain of unconfirmed payments.
static_assert(MempoolLimits{}.ancestors_max == pool_chain_max &&
              MempoolLimits{}.descendants_max == pool_chain_max);

/// Answers a wallet's questions from a node's mempool and its stored chain, which ends at the last
/// block whose coins are in the store. LedgerView describes each method.
class NodeLedgerView final : public LedgerView {
public:
    explicit NodeLedgerView(Driver& driver) : driver_(driver), blocks_(driver.archive().blocks()) {}

    [[nodiscard]] const Parameters& parameters() const override {
        return driver_.archive().parameters();
    }
    [[nodiscard]] BlockIndex tip() const override { return driver_.archive().stored_tip(); }
    [[nodiscard]] Height height_of(BlockIndex tip) const override { return blocks_.height_of(tip); }
    [[nodiscard]] Height fork_height(BlockIndex one, BlockIndex other) const override {
        return blocks_.height_of(blocks_.fork_point(one, other));
    }
    [[nodiscard]] bool has_block(BlockIndex tip, Height height,
                                 const BlockHash& block) const override {
        return blocks_[blocks_.ancestor(tip, height)].hash == block;
    }
    [[nodiscard]] bool has_coin(const OutPoint& coin) const override {
        return driver_.ledger().coin(coin).has_value();
    }
    [[nodiscard]] double work_of_newest(std::uint32_t blocks) const override {
        const BlockNode& last = blocks_[tip()];
        if (blocks > last.height.value) return last.work.to_double();
        const BlockIndex before = blocks_.ancestor(tip(), Height{last.height.value - blocks});
        return (last.work - blocks_[before].work).to_double();
    }
    // The usual work is a moving average of the blocks' work, so a block's value follows from its
    // parent's. The cache is filled by index, and a parent has a lower index than its children.
    [[nodiscard]] double usual_work() const override {
        while (usual_work_.size() <= tip().value) {
            const BlockNode& block =
                blocks_[BlockIndex{static_cast<std::uint32_t>(usual_work_.size())}];
            usual_work_.push_back(
                usual_work_after(usual_work_[block.parent.value],
                                 (block.work - blocks_[block.parent].work).to_double()));
        }
        return usual_work_[tip().value];
    }
    [[nodiscard]] bool holds(const TransactionId& payment) const override {
        return pool().find(payment).has_value();
    }
    [[nodiscard]] bool allows_child_of(std::span<const TransactionId> parents) const override {
        std::vector<TransactionIndex> held;
        for (const TransactionId& parent : parents) {
            const auto index = pool().find(parent);
            if (!index) return false;
            held.push_back(*index);
        }
        return is_within_chain_limits(held, pool());
    }
    [[nodiscard]] Ancestry ancestry_of(const TransactionId& payment) const override {
        Ancestry sums;
        for (const TransactionIndex ancestor : pool().ancestors(pool().find(payment).value())) {
            ++sums.payments;
            sums.bytes += pool().entry(ancestor)->bytes;
            sums.fees.value += pool().entry(ancestor)->fee.value;
        }
        return sums;
    }
    [[nodiscard]] std::vector<TransactionId> descendants_of(
        const TransactionId& payment) const override {
        std::vector<TransactionId> ids;
        for (const TransactionIndex each : pool().descendants(pool().find(payment).value()))
            ids.push_back(driver_.archive().transactions()[each].id);
        return ids;
    }
    [[nodiscard]] std::vector<keys::SpentCoin> coins_of(
        const TransactionId& payment) const override {
        std::vector<keys::SpentCoin> coins;
        for (const Output& output :
             driver_.archive().transactions()[pool().find(payment).value()].transaction.outputs)
            coins.push_back({{payment, static_cast<std::uint32_t>(coins.size())}, output});
        return coins;
    }

private:
    [[nodiscard]] const Mempool& pool() const { return driver_.participant().mempool(); }

    Driver& driver_;
    const BlockTree& blocks_;
    mutable std::vector<double> usual_work_{blocks_[genesis_index].work.to_double()};  ///< by block
};

}  // namespace bezant::node
