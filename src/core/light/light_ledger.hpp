// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <set>
#include <span>

#include "core/books/wallet_books.hpp"
#include "core/light/stored_state.hpp"

namespace bezant::light {

/// The books of a light wallet at one moment, and the ledger as it knows it. A change makes a new
/// one, in time O(n log n) for n payments; a person's history is short enough for that.
class LightLedger final : public LedgerView {
public:
    /// `waiting` is what servers say of their mempools, and `accepted` are further payments that
    /// one of them has taken. `is_behind` is as for WalletBooks::update. The first two arguments
    /// must stay unchanged for the life of the object, except for keys that are handed out.
    LightLedger(const StoredState& stored, const keys::Keyring& keyring,
                std::span<const Transaction* const> waiting,
                const std::set<TransactionId>& accepted, bool is_behind, Time now);
    LightLedger(const LightLedger&) = delete;
    LightLedger& operator=(const LightLedger&) = delete;
    ~LightLedger() override = default;

    [[nodiscard]] WalletBooks& books() { return *books_; }
    /// Whether an unconfirmed payment concerns the wallet, and passes all that it can check.
    [[nodiscard]] bool may_be_valid(const Transaction& payment) const;
    /// Whether the coins of a payment, as far as they are known, show that it is not signed by
    /// their owners.
    [[nodiscard]] bool is_forged(const Transaction& payment) const;

    [[nodiscard]] const Parameters& parameters() const override { return stored_.parameters; }
    [[nodiscard]] BlockIndex tip() const override { return genesis_index; }
    [[nodiscard]] Height height_of(BlockIndex /*tip*/) const override { return height_; }
    [[nodiscard]] Height fork_height(BlockIndex /*one*/, BlockIndex /*other*/) const override {
        return height_;
    }
    [[nodiscard]] bool has_block(BlockIndex /*tip*/, Height height,
                                 const BlockHash& block) const override {
        return stored_.chain.has({height, block});
    }
    [[nodiscard]] bool has_coin(const OutPoint& coin) const override;
    [[nodiscard]] double work_of_newest(std::uint32_t blocks) const override {
        return stored_.chain.work_from(Height{next(height_).value - blocks});
    }
    [[nodiscard]] double usual_work() const override { return stored_.chain.usual_work(); }
    [[nodiscard]] bool holds(const TransactionId& payment) const override {
        return held_.contains(payment);
    }
    [[nodiscard]] bool allows_child_of(std::span<const TransactionId> parents) const override;
    [[nodiscard]] Ancestry ancestry_of(const TransactionId& payment) const override;
    [[nodiscard]] std::vector<TransactionId> descendants_of(
        const TransactionId& payment) const override;
    [[nodiscard]] std::span<const Output> outputs_of(const TransactionId& payment) const override {
        return graph_.find(payment)->transaction.outputs;
    }

private:
    void add_waiting(std::vector<const Transaction*> waiting, Time now);
    [[nodiscard]] bool fits_held(const Transaction& payment) const;
    [[nodiscard]] const Output* output_of(const OutPoint& coin) const;
    [[nodiscard]] bool is_confirmed(const PaymentFacts& payment) const;
    /// Returns these payments and their ancestors, as far as they are held.
    [[nodiscard]] std::set<const PaymentFacts*> held_ancestors(
        std::vector<TransactionId> payments) const;

    const StoredState& stored_;
    const keys::Keyring& keyring_;
    Height height_;  ///< of the last block that confirms payments
    PaymentGraph graph_;
    std::set<TransactionId> held_;
    std::optional<WalletBooks> books_;
};

}  // namespace bezant::light
