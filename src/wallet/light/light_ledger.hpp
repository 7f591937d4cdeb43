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
    std::set<TransactionId> accepted;  ///< further stored payments that a server has taken
};

/// Derives a light wallet's books from its stored payments, its headers and its servers' mempools,
/// and answers the books' questions about the ledger. A payment is *held* if it is accepted as
/// pending: it is in a mempool, or in a block that does not confirm yet. That is an overdue block
/// with an eased target until a usual one follows, or any block of a chain with too little work.
///
/// An object follows one growing chain; a fork needs a new one. After `update` it equals a new one
/// that got the same arguments. An update normally visits only the payments given to `note` and the
/// unconfirmed ones. It judges these anew, so what servers said before leaves no trace.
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
    /// Whether a pending payment may spend crumbs that the wallet has not stored, because it had
    /// too many. Without their amounts the signatures cannot be checked, so the books lack the
    /// payment. Another device with the same keys may have made it.
    [[nodiscard]] bool is_unverified(const TransactionId& payment) const {
        return unverified_.contains(payment);
    }
    /// Returns the payees of all such payments.
    [[nodiscard]] const std::set<PublicKeyHash>& unverified_payees() const {
        return unverified_payees_;
    }
    /// Whether an unconfirmed payment concerns the wallet, and passes all that it can check.
    [[nodiscard]] bool may_be_valid(const Transaction& payment) const;
    /// Whether the coins of a payment, as far as they are known, show that it is not signed by
    /// their owners.
    [[nodiscard]] bool is_forged(const Transaction& payment) const;

    [[nodiscard]] const Parameters& parameters() const override { return stored_.parameters; }
    // There is one chain, so its height names a tip.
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
    /// A payment of a mempool, or of a block that does not confirm yet. A long one may lack parts.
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
    /// Returns these payments and their ancestors, as far as they are held.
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
