// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <set>
#include <utility>
#include <vector>

#include "node/store/ledger_companion.hpp"
#include "node/wallet/wallet_meaning.hpp"

namespace bezant::node {

/// The changes that a batch of blocks makes to a wallet's books. They are written with the batch,
/// block by block, and applied to the books in memory only after the batch is on the disk. A block
/// brings the coins that it spends, so only waiting payments are read from the books.
class WalletDraft {
public:
    /// The books and the keyring must outlive the draft and not change.
    WalletDraft(const WalletBooks& books, const keys::Keyring& keyring, const WalletId& wallet);

    /// Adds a block. Does nothing if it does not follow the last block that was read: the wallet is
    /// behind and will read it later.
    void connect(const store::ChainStep& step, store::Database::Batch& batch);
    /// Removes the last block. Does nothing if it was never read.
    void disconnect(const store::ChainStep& step, store::Database::Batch& batch);

    /// Adds a rival to a payment for another reason than a block.
    void add_rival(const TransactionId& payment, const TransactionId& rival,
                   store::Database::Batch& batch);

    /// Applies the changes to the books, after the batch was written.
    void apply_to(WalletBooks& books) &&;
    /// Returns the confirmed coins that were created or spent.
    [[nodiscard]] std::vector<OutPoint> changed_coins() const;
    /// The wallet's keys that received coins.
    [[nodiscard]] const std::vector<PublicKeyHash>& used() const { return used_; }

private:
    class BlockReader;
    template <class Key, class Value>
    using Changes = std::vector<std::pair<Key, std::optional<Value>>>;

    void create(const Transaction& transaction, const TransactionId& id, Height height);
    void confirm(BlockReader& block, std::uint32_t position);
    void undo(BlockReader& block, std::uint32_t position);
    void note_rivals(BlockReader& block);
    void note_undone_block(BlockReader& block);
    void set_rival(PendingPayment& pending, const TransactionId& rival, bool stands);
    void note_used(const PublicKeyHash& owner);
    void write(store::Database::Batch& batch, std::size_t coins_before, std::size_t history_before);
    void write_pending(store::Database::Batch& batch);

    const keys::Keyring& keyring_;
    WalletId wallet_;
    WalletPosition position_;
    Changes<OutPoint, Coin> coins_;
    Changes<LedgerLocation, WalletPayment> history_;
    PendingPayments pending_;
    std::set<TransactionId> changed_;  ///< pending payments that are not written yet
    std::set<TransactionId> stored_;   ///< pending payments that are in the store
    std::vector<PublicKeyHash> used_;
};

/// Returns the payments that are kept in the store: the wallet's own, and lost ones. Others come
/// back from the network if they are still valid.
[[nodiscard]] std::set<TransactionId> kept_among(const PendingPayments& pending);

}  // namespace bezant::node
