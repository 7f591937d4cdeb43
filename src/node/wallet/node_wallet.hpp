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
#include "node/portioned_work.hpp"
#include "node/wallet/live_wallet.hpp"
#include "node/wallet/payment_plan.hpp"
#include "node/wallet/shared_wallet_file.hpp"
#include "system/entropy.hpp"
#include "system/file_lock.hpp"
#include "system/wall_clock.hpp"

namespace bezant::node {

/// A wallet and the path of its file.
struct WalletSource {
    std::filesystem::path path;
    keys::WalletFile file;
};

struct WalletOptions {
    /// Where the database is if the wallet's folder cannot be written.
    std::filesystem::path spare_folder;
    WalletLimits limits{};
    std::uint64_t seed = system::fresh_number();  ///< for the choice of coins
    std::function<Time()> clock = system::time_of_day;
};

/// Why a payment is not made: the wallet cannot make it, or the node's pool refuses it.
using PaymentError = std::variant<SendError, Refusal>;

/// Why the wallet may own more than its balance shows.
enum class Shortfall : std::uint8_t {
    blocks_missing,  ///< the node, or the wallet, knows of blocks that the node lacks
    blocks_unread,
    keys_locked,   ///< keys are missing that the wallet derives when it is unlocked
    keys_unknown,  ///< keys are missing, and the wallet has no secret to derive them
    payment_expired,
};
/// Returns a sentence that says what to do, without a full stop.
[[nodiscard]] std::string_view to_text(Shortfall shortfall);

/// The wallet of a running node, with all that it needs to work by itself: it reads new blocks,
/// submits waiting payments again, locks itself in time, and updates its file. It tells the node's
/// listeners of changes. It lives on the participant's thread.
class NodeWallet final : private NodeListener {
public:
    /// Opens the wallet. The driver must outlive it and have started before the event loop runs.
    [[nodiscard]] static Result<std::unique_ptr<NodeWallet>> open(
        const boost::asio::any_io_executor& executor, Driver& driver, WalletSource source,
        WalletOptions options);
    ~NodeWallet() override;

    /// Brings the wallet up to date, but reads only a portion of the blocks that it lacks. Call it
    /// before each of the functions below, and not from a listener.
    void update();

    [[nodiscard]] const LiveWallet& live() const { return *live_; }
    [[nodiscard]] const WalletBooks& books() const { return live_->books(); }
    [[nodiscard]] const keys::Keyring& keyring() const { return keyring_; }
    [[nodiscard]] bool has_secret() const { return file_.secret.has_value(); }
    [[nodiscard]] std::vector<Shortfall> shortfalls() const;
    /// Returns a warning if the store showed at the start that the database is missing or old.
    [[nodiscard]] std::optional<std::string> database_warning() const;

    /// The wallet's file as it is on the disk: its password may have been changed.
    [[nodiscard]] const keys::WalletFile& file() const { return file_; }
    /// Unlocks the wallet for this time, and derives missing keys. The seed comes from
    /// unsealed_seed.
    [[nodiscard]] Result<void> unlock(const SecretBytes<64>& seed, Duration length);
    /// Tells the node's listeners.
    void report_wrong_password();
    void lock();
    /// When it locks itself, or nothing while it is locked.
    [[nodiscard]] std::optional<Time> locks_at() const { return locks_at_; }

    /// Returns a new address that is given to one payer only. When this succeeds, the wallet's
    /// file, its database and the store record it. The wallet must have read all blocks.
    [[nodiscard]] Result<PublicKeyHash> issue_address();
    /// Returns a label; an empty one if there is none.
    [[nodiscard]] std::string label(const LabelSubject& subject) const;
    void set_label(const LabelSubject& subject, std::string text);

    // Paying (node_wallet_paying.cpp). When a payment is made, it is in the database and in the
    // node's pool, and the wallet submits it again for `pool_time_max`. After an error it was not
    // sent, and never will be.

    using Paid = Result<Receipt, PaymentError>;
    /// Makes a payment, unless one was made for the order's idempotency key and not given up.
    [[nodiscard]] Paid pay(const SendOrder& order);
    /// Makes the payment of PaymentPlanner::bump.
    [[nodiscard]] Paid bump(const TransactionId& payment, const FeeOrder& fee);
    /// Makes the payment of PaymentPlanner::merge.
    [[nodiscard]] Paid merge(Amount amount_max, const FeeOrder& fee);
    /// Returns the coins that `pay` or `prepare` would choose next for this order, if nothing
    /// changes before.
    [[nodiscard]] PaymentPlanner::Plan quote(const SendOrder& order);
    [[nodiscard]] Amount payable(const SendOrder& order) { return planner().payable(order); }
    /// Makes a payment for another machine to sign. Its coins are not reserved.
    [[nodiscard]] Result<keys::UnsignedPayment, SendError> prepare(const SendOrder& order);
    /// Gives up a payment that is neither confirmed nor in the pool, and all that depend on it, and
    /// frees their coins. It may still be confirmed if other nodes have it.
    [[nodiscard]] Result<void> give_up(const TransactionId& payment);

private:
    NodeWallet(const boost::asio::any_io_executor& executor, Driver& driver, WalletSource source,
               WalletOptions options, system::FileLock use);
    [[nodiscard]] Result<void> open_database();
    [[nodiscard]] std::filesystem::path find_database() const;

    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const PeerReport&) override {}
    void peer_gone(const PeerReport&) override {}

    [[nodiscard]] bool follow();
    void tend_pool();
    [[nodiscard]] std::optional<Refusal> submit(Transaction payment,
                                                const std::function<void()>& before = {});
    void share_keys();
    void read_file();
    void update_store();
    [[nodiscard]] std::uint32_t issued_in_store();
    [[nodiscard]] std::uint64_t text_count() const;
    void tell(const WalletNotice& notice);

    [[nodiscard]] PaymentPlanner planner() { return {live_->books(), driver_}; }
    [[nodiscard]] Result<keys::UnsignedPayment, SendError> draw_up(keys::CoinChoice choice,
                                                                   const SendOrder& order);
    [[nodiscard]] Paid carry_out(PaymentPlanner::Plan plan, const SendOrder& order);
    [[nodiscard]] Hash256 invoice_key(const SendOrder& order) const;
    [[nodiscard]] Result<std::optional<Receipt>, SendError> made_before(
        const SendOrder& order) const;

    Driver& driver_;
    WalletOptions options_;
    system::FileLock use_;  ///< no other node can use the wallet
    std::filesystem::path path_;
    keys::WalletFile file_;   ///< as it was last read
    FileStamp file_stamp_{};  ///< from before that
    keys::Keyring keyring_;
    PublicKeyHash id_;  ///< the owner of the first address
    std::filesystem::path database_path_;
    std::optional<WalletDatabase> database_;
    std::optional<LiveWallet> live_;
    bool is_database_old_ = false;
    std::set<WalletBooks::Payment> expired_;  ///< of which the owner was told
    bool has_tip_moved_ = true;               ///< since the pool was last tended
    std::vector<std::size_t>
        shared_counts_;  ///< of keys and used keys, when the file last got them
    std::optional<Time> locks_at_;
    Random random_;
    std::uint64_t next_choice_;  ///< seed for the choice of coins of the next payment
    PortionedWork following_;
    boost::asio::steady_timer locking_;
    Lifetime lifetime_;
};

}  // namespace bezant::node
