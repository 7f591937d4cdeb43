// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <variant>

#include "core/mempool/refusal.hpp"
#include "node/lifetime.hpp"
#include "node/node_status.hpp"
#include "node/portioned_work.hpp"
#include "node/wallet/shared_wallet_file.hpp"
#include "node/wallet/wallet_scanner.hpp"
#include "system/file_lock.hpp"
#include "system/wall_clock.hpp"
#include "wallet/books/payment_plan.hpp"

namespace bezant::node {

/// A wallet and the path of its file.
struct WalletSource {
    std::filesystem::path path;
    keys::WalletFile file;
};

struct WalletOptions {
    /// The node's folder. The wallet's database goes there if the wallet's folder is not writable.
    std::filesystem::path spare_folder;
    WalletLimits limits{};
    std::function<Time()> clock = system::time_of_day;
    /// Returns whether the node was told to dial a peer, and so is not meant to be alone.
    std::function<bool()> expects_peers = [] { return false; };
    std::function<void(const std::string&)> warn = [](const std::string&) {};
};

/// Why a payment is not made: the wallet cannot make it, or the node's pool refuses it.
using PaymentError = std::variant<SendError, Refusal>;

/// The wallet of a running node. It reads new blocks, resubmits waiting payments to the mempool
/// ("the pool"), locks itself after a timeout, and tells the node's listeners of changes. It runs
/// on the participant's thread. It also counts its addresses and records in the node's store, to
/// notice when its file or database has been replaced by an old copy.
class NodeWallet final : private NodeListener {
public:
    /// Opens the wallet. The driver must outlive it and have started before the event loop runs.
    [[nodiscard]] static Result<std::unique_ptr<NodeWallet>> open(
        const boost::asio::any_io_executor& executor, Driver& driver, WalletSource source,
        WalletOptions options);
    ~NodeWallet() override;

    /// Follows the chain and the pool. Of many unread blocks it reads some, and leaves the rest to
    /// the background. Call it before each of the functions below, and not from a listener.
    void update();
    /// Does the periodic work that no event triggers. Call it about once a second.
    void watch();
    /// Reads the chain again, in the background.
    void rescan();

    [[nodiscard]] const WalletScanner& scanner() const { return *scanner_; }
    [[nodiscard]] const WalletBooks& books() const { return scanner_->books(); }
    [[nodiscard]] const keys::Keyring& keyring() const { return keyring_; }
    [[nodiscard]] bool has_secret() const { return file_.secret.has_value(); }

    // What the wallet knows, and advises (node_wallet_advice.cpp).

    [[nodiscard]] WalletState state() const;
    /// Says why the wallet is not up to date, and what to do.
    [[nodiscard]] std::optional<std::string> sync_warning() const;
    /// Whether the wallet knows which of its addresses were paid: it is up to date, or was earlier
    /// (with a peer, or as the only node), and the node has not fallen behind since.
    [[nodiscard]] bool knows_its_addresses() const;
    /// Whether the signers are online, but their spam limit seems to delay a payment of ours.
    [[nodiscard]] bool has_held_payment() const;
    enum class Warnings : std::uint8_t { all, own };
    /// Returns sentences that say why the balance may be wrong, and what to do. `own` leaves out
    /// those that the node's status already shows.
    [[nodiscard]] std::vector<std::string> warnings(Warnings which = Warnings::all) const;
    /// Returns the fee rate that a stuck payment would need, if a peer still demands it; else 0.
    [[nodiscard]] std::uint64_t missed_fee_rate() const;
    using Stuck = std::map<TransactionId, Obstacle>;
    /// Returns the waiting payments that are unlikely to be confirmed, each with the reason.
    [[nodiscard]] Stuck stuck() const;
    [[nodiscard]] std::optional<Obstacle> obstacle_of(const TransactionId& payment) const;
    /// Returns a warning if the store showed at the start that the database is missing or old.
    [[nodiscard]] std::optional<std::string> database_warning() const;

    /// The wallet's file as it is on the disk: its password may have been changed.
    [[nodiscard]] const keys::WalletFile& file() const { return file_; }
    [[nodiscard]] const std::filesystem::path& path() const { return path_; }
    /// Unlocks the wallet for `length` with the file's decrypted seed, and derives missing keys.
    [[nodiscard]] Result<void> unlock(const SecretBytes<64>& seed, Duration length);
    /// Tells the node's listeners that somebody tried a wrong password.
    void report_wrong_password();
    void lock();
    /// When it locks itself, or nothing while it is locked.
    [[nodiscard]] std::optional<Time> locks_at() const { return locks_at_; }

    /// Returns a new address that is given to one payer only. When this succeeds, the wallet's
    /// file, its database and the store record it. The wallet must lack no block that it knows of.
    /// On a network with a currency it is the first key with a random topic, which needs no record.
    [[nodiscard]] Result<Address> issue_address(
        UserWallet::AddressUse use = UserWallet::AddressUse::any);
    [[nodiscard]] Result<RequestReport> request(RequestTerms terms);
    [[nodiscard]] Result<void> withdraw(const Address& request);
    [[nodiscard]] const WalletRecords& records() const { return scanner_->content().records; }
    [[nodiscard]] std::string label(const LabelSubject& subject) const {
        return records().label(subject);
    }
    /// Returns the first address of the wallet that has this label.
    [[nodiscard]] std::optional<Address> address_with(std::string_view label) const;
    [[nodiscard]] Result<void> set_label(const LabelSubject& subject, std::string text);
    /// Stores an address-book entry: a name, or an AddressMark such as "a member's former address".
    [[nodiscard]] Result<void> set_entry(const PublicKeyHash& key, const AddressEntry& entry);

    // Paying (node_wallet_paying.cpp). When a payment is made, it is in the database and in the
    // pool, and the wallet resubmits it for two weeks (`pool_time_max`). After an error it was not
    // sent, and never will be.

    using Paid = Result<Receipt, PaymentError>;
    /// Returns the UserWallet that makes the decisions. The functions below store and send them.
    [[nodiscard]] UserWallet decider();
    [[nodiscard]] Paid pay(const SendOrder& order) { return carry_out(decider().pay(order)); }
    /// Speeds up a waiting payment by a child that pays the fee for both (CPFP).
    [[nodiscard]] Paid bump(const TransactionId& payment, const FeeOrder& fee);
    /// Consolidates coins of at most `amount_max` into one.
    [[nodiscard]] Paid merge(Amount amount_max, const FeeOrder& fee);
    [[nodiscard]] Result<keys::UnsignedPayment, SendError> prepare(const SendOrder& order);
    [[nodiscard]] Result<void> abandon(const TransactionId& payment);

private:
    NodeWallet(const boost::asio::any_io_executor& executor, Driver& driver, WalletSource source,
               WalletOptions options, system::FileLock use);
    [[nodiscard]] Result<void> open_database();

    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const PeerReport&) override {}
    void peer_gone(const PeerReport&) override {}

    [[nodiscard]] bool follow();  ///< does one step of background work; true if none is left
    void tend_pool();             ///< resubmits waiting payments, and notes the stuck ones
    [[nodiscard]] NodeStatus node_status() const;
    [[nodiscard]] bool has_own_sync_warning() const;
    [[nodiscard]] std::optional<Obstacle> refusal_by_peers(const PaymentFacts& payment,
                                                           bool by_all = false) const;
    [[nodiscard]] std::optional<Obstacle> obstacle_of_offered(const PaymentFacts& payment) const;
    [[nodiscard]] bool has_missed_blocks(const PaymentFacts& payment) const;
    [[nodiscard]] bool is_reasonable(std::uint64_t fee_rate) const;
    void note_stuck(const PaymentFacts& payment, const Obstacle& obstacle, const Stuck& before);
    [[nodiscard]] std::optional<std::string> audit_warning() const;
    [[nodiscard]] Result<void, PaymentError> submit(Transaction payment,
                                                    const ChangeSet* changes = nullptr);
    void share_keys();  ///< writes new keys, and which are used, to the wallet's file
    void read_file();
    void update_store();
    [[nodiscard]] std::uint32_t issued_in_store();
    [[nodiscard]] std::uint64_t text_count() const;  ///< the number of records
    void tell(const WalletNotice& notice);

    [[nodiscard]] Paid carry_out(const UserWallet::Payment& decided);
    [[nodiscard]] Result<std::vector<PaymentFacts>> merge_other_stores();

    Driver& driver_;
    WalletOptions options_;
    system::FileLock use_;  ///< keeps other nodes from using the wallet
    std::filesystem::path path_;
    keys::WalletFile file_;           ///< as it was last read
    system::FileStamp file_stamp_{};  ///< taken just before that read
    keys::Keyring keyring_;
    PublicKeyHash id_;  ///< the first key's hash, which names the wallet in the store
    std::filesystem::path database_path_;
    std::optional<WalletDatabase> database_;
    std::optional<WalletScanner> scanner_;
    bool is_database_old_ = false;
    bool was_up_to_date_ = false;        ///< see knows_its_addresses
    WalletScanner::Audit told_audit_{};  ///< the last reported check of coins against the ledger
    bool has_told_of_lock_ = false;      ///< it has warned that the database is locked
    bool has_new_changes_ = false;       ///< since the last call of `watch`
    bool is_pool_due_ = true;            ///< `tend_pool` must run
    Stuck stuck_;
    // The state and the peers' minimum fees at the last `tend_pool`. A change makes it due again.
    WalletState tended_state_{};
    std::vector<Amount> tended_floors_;
    /// Each branch's numbers of keys and of used keys, when `share_keys` last updated the file.
    std::vector<std::size_t> shared_counts_;
    std::optional<Time> locks_at_;
    PortionedWork following_;  ///< calls `follow` until it is done
    boost::asio::steady_timer locking_;
    Lifetime lifetime_;
};

}  // namespace bezant::node
