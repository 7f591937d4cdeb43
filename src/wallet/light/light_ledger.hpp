// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <set>
#include <span>

#include "wallet/books/wallet_books.hpp"
#include "wallet/light/stored_state.hpp"

namespace bezant::light {

/// What servers say of their mempools.
struct MempoolReports {
    std::vector<const Transaction*> waiting;
    std::set<TransactionId> accepted;  ///< stored payments that a server accepted on submission
};

/// A light wallet's substitute for a node's chain and mempool. It answers the queries of its
/// WalletBooks from the stored payments, the headers and the servers' mempool reports.
///
/// `holds` is true for a pending payment: one in a server's mempool, or in a block that a lying
/// server could have mined cheaply. That applies to all blocks while the chain has less work than
/// `StoredState::least_work`. Under the difficulty rule `realtime`, a block with a late timestamp
/// needs less work, so it confirms only once a normal block follows (`HeaderChain::firm_height`).
///
/// The chain may only grow; after a reorganisation, make a new object. Updates are incremental, but
/// give the same result as a new object, so the servers' earlier reports leave no trace.
class LightLedger final : public LedgerView {
public:
    /// Both arguments must outlive it, and no stored payment may be erased. Call `update` first.
    LightLedger(const StoredState& stored, const keys::Keyring& keyring)
        : stored_(stored), keyring_(keyring) {}
    LightLedger(const LightLedger&) = delete;
    LightLedger& operator=(const LightLedger&) = delete;
    ~LightLedger() override = default;

    /// Notes that an element of StoredState::payments is new, or has changed.
    void note(const PaymentFacts& stored) { unconfirmed_.push_back(&stored); }
    /// Follows the stored chain, the keys and the noted payments. It invalidates pointers to
    /// payments. `is_behind` says that the wallet has not scanned all blocks.
    void update(const MempoolReports& reports, bool is_behind, Time now);

    [[nodiscard]] WalletBooks& books() { return *books_; }
    /// Whether a pending payment is left out of the books because its signatures cannot be checked.
    /// That needs the amounts of all inputs, and a wallet that is flooded with crumbs stops storing
    /// them. The payment may still be real, made by another device with the same keys.
    [[nodiscard]] bool is_unverified(const TransactionId& payment) const {
        return unverified_.contains(payment);
    }
    /// Returns the payees of all such payments.
    [[nodiscard]] const std::set<PublicKeyHash>& unverified_payees() const {
        return unverified_payees_;
    }
    /// Whether an unconfirmed payment concerns the wallet, and passes the checks that SPV allows.
    [[nodiscard]] bool may_be_valid(const Transaction& payment) const;
    /// Whether the known inputs prove that a payment has a wrong key or signature.
    [[nodiscard]] bool is_forged(const Transaction& payment) const;

    [[nodiscard]] const Parameters& parameters() const override { return stored_.parameters; }
    // There are no forks here, so a BlockIndex is simply a height.
    [[nodiscard]] BlockIndex tip() const override { return BlockIndex{height_.value}; }
    [[nodiscard]] Height height_of(BlockIndex tip) const override { return Height{tip.value}; }
    [[nodiscard]] Height fork_height(BlockIndex one, BlockIndex other) const override {
        return height_of(std::min(one, other));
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
    [[nodiscard]] std::vector<keys::SpentCoin> coins_of(
        const TransactionId& payment) const override;

private:
    /// A pending payment. Its transaction may be an excerpt, so the id is kept beside it.
    struct Pending {
        TransactionId id;
        const Transaction* transaction = nullptr;
    };

    void remove_unconfirmed();
    [[nodiscard]] std::vector<Pending> add_stored(const std::set<TransactionId>& accepted,
                                                  Time now);
    void add_pending(std::vector<Pending> pending, Time now);
    [[nodiscard]] bool is_own(const Input& input) const;
    [[nodiscard]] bool fits_held(const Transaction& payment) const;
    [[nodiscard]] const Output* output_of(const OutPoint& coin) const;
    [[nodiscard]] bool is_confirmed(const PaymentFacts& payment) const;
    /// Returns the pending ones among these payments and their ancestors.
    [[nodiscard]] std::set<const PaymentFacts*> held_ancestors(
        std::vector<TransactionId> payments) const;

    const StoredState& stored_;
    const keys::Keyring& keyring_;
    Height height_;  ///< of the last block that confirms payments
    /// The first `confirmed_count_` payments are confirmed, and stay. An update replaces the rest.
    PaymentGraph graph_;
    std::size_t confirmed_count_ = 0;
    std::vector<const PaymentFacts*> unconfirmed_;  ///< stored payments to judge in the next update
    std::set<TransactionId> held_;
    std::set<TransactionId> unverified_;
    std::set<PublicKeyHash> unverified_payees_;
    std::optional<WalletBooks> books_;
};

}  // namespace bezant::light
