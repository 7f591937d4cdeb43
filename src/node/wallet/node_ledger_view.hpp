// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/mempool/chain_limits.hpp"
#include "node/driver/driver.hpp"
#include "node/wallet/ledger_view.hpp"

namespace bezant::node {

/// The stored chain and the mempool of a node.
class NodeLedgerView final : public LedgerView {
public:
    explicit NodeLedgerView(Driver& driver) : driver_(driver) {}

    [[nodiscard]] const BlockTree& blocks() const override { return driver_.archive().blocks(); }
    [[nodiscard]] BlockIndex tip() const override { return driver_.archive().stored_tip(); }
    [[nodiscard]] std::uint32_t coinbase_maturity() const override {
        return driver_.archive().parameters().coinbase_maturity;
    }
    [[nodiscard]] bool has_coin(const OutPoint& coin) const override {
        return driver_.ledger().coin(coin).has_value();
    }
    [[nodiscard]] bool holds(const TransactionId& payment) const override {
        return driver_.participant().mempool().find(payment).has_value();
    }
    [[nodiscard]] bool allows_child_of(const TransactionId& payment) const override {
        const Mempool& pool = driver_.participant().mempool();
        const auto held = pool.find(payment);
        return held && is_within_chain_limits(std::span{&*held, 1}, pool);
    }

private:
    Driver& driver_;
};

}  // namespace bezant::node
