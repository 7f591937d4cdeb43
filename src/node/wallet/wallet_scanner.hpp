// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "node/wallet/node_ledger_view.hpp"
#include "node/wallet/wallet_database.hpp"
#include "node/wallet/wallet_notice.hpp"
#include "wallet/books/user_wallet.hpp"
#include "wallet/books/wallet_state.hpp"

namespace bezant::node {

/// Limits on what a wallet reads and keeps.
struct WalletLimits {
    /// One call of `update` reads at most so many blocks, and stops after so many transactions.
    std::size_t portion_blocks = 200;
    std::size_t portion_transactions = 20'000;
    /// Beyond so many bytes of waiting payments, those of other people are seen only when they are
    /// confirmed.
    std::size_t waiting_bytes = 10'000'000;
};

/// Finds a wallet's transactions in the node's stored chain and mempool ("the pool"), and keeps
/// their PaymentFacts in the wallet's database. It calls `on_notice` when a payment's status or
/// block differs from what it reported last. It lives on the participant's thread, and ends the
/// program if the disk refuses a write. Reporting and writing are in wallet_scanner_output.cpp.
class WalletScanner {
public:
    using OnNotice = std::function<void(const WalletNotice&)>;

    /// `content` is that of the database. All references must outlive the wallet.
    WalletScanner(WalletContent content, WalletDatabase& database, keys::Keyring& keyring,
                  Driver& driver, const WalletLimits& limits, OnNotice on_notice);

    /// Handles the participant's report of an event, such as a new tip or a double spend. Returns
    /// true if the pool has accepted a payment that the wallet keeps.
    bool noticed(const Notice& notice, Time now);
    /// Reads a portion of the blocks that the wallet lacks, and stores what it has learned.
    void read_blocks(Time now);
    /// Calls `read_blocks`, updates the books, and reports changes if the wallet is up to date.
    void update(Time now);

    /// Starts again at the genesis block, and forgets that it has seen a chain with more work.
    void rescan();

    /// Compares the wallet with the node's stored chain only: `scanning` while blocks are unread,
    /// and `unsure` if the wallet once read a chain with more work.
    [[nodiscard]] WalletState state() const;
    /// Once all blocks are read, an audit compares the wallet's coins with the ledger's. If they
    /// differ, the scanner reads the chain again (`mending`), and a second comparison gives
    /// `mended` or `failed`.
    enum class Audit : std::uint8_t { due, passed, mending, mended, failed };
    [[nodiscard]] Audit audit() const { return audit_; }
    /// The height of the last block that was read.
    [[nodiscard]] Height scanned_height() const;

    [[nodiscard]] const WalletContent& content() const { return content_; }
    [[nodiscard]] const PaymentGraph& graph() const { return content_.graph; }
    [[nodiscard]] const WalletBooks& books() const { return books_; }
    [[nodiscard]] WalletBooks& books() { return books_; }

    /// Applies these changes, and stores the keyring's keys. They are on the disk when this
    /// succeeds. While another program has locked the database, nothing is added.
    [[nodiscard]] Result<void> add(const ChangeSet& changes);
    /// Adds facts that are stored with the next write.
    void learn(PaymentFacts facts);

    /// Returns the waiting payments that the pool should have, parents first. It also resets the
    /// bytes counted against WalletLimits::waiting_bytes to the size of these payments.
    [[nodiscard]] std::vector<WalletBooks::Payment> offered(Time now);

private:
    void step_back(BlockIndex block, Time now);
    std::size_t step_forward(Height height, Time now);
    [[nodiscard]] bool must_read_again() const;
    void note_watched_keys();
    void take_confirmed(const Transaction& transaction, std::vector<Output> spent,
                        const Sighting& sighting, Time now);
    bool take_waiting(TransactionIndex payment, Time now, bool is_submitted = false);
    [[nodiscard]] PaymentFacts facts_in_archive(TransactionIndex payment, Time now) const;
    [[nodiscard]] bool is_known_or_rival(const Transaction& transaction) const;
    void take(PaymentFacts facts, Time now, bool is_submitted = false);
    void report_double_spend(const DoubleSpendAttempted& attempt);
    [[nodiscard]] std::optional<Reported> last_report(const PaymentFacts* payment);
    void report_changes();
    void compare_with_ledger();
    void save();
    void write(const ChangeSet* changes);

    WalletContent content_;
    WalletDatabase& database_;
    keys::Keyring& keyring_;
    Driver& driver_;
    WalletLimits limits_;
    OnNotice on_notice_;
    NodeLedgerView ledger_;
    WalletBooks books_;
    Audit audit_ = Audit::due;
    std::size_t waiting_bytes_ = 0;
    std::map<WalletBooks::Payment, Reported> reported_;  ///< a cache for unconfirmed payments

    // What the database lacks.
    std::set<WalletBooks::Payment> unsaved_;
    std::map<TransactionId, Reported> unsaved_reports_;
    WalletProgress saved_progress_;
};

}  // namespace bezant::node
