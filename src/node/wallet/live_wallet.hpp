// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/keys/coin_choice.hpp"
#include "core/keys/unsigned_payment.hpp"
#include "core/keys/wallet_file.hpp"
#include "node/running_node.hpp"
#include "node/store/stored_ledger.hpp"
#include "node/wallet/free_coins.hpp"
#include "node/wallet/wallet_draft.hpp"

namespace bezant::node {

/// Maximum number of blocks that one call of scan() reads by default.
inline constexpr std::uint32_t scan_blocks_default = 200;

/// Maximum number of other people's waiting payments that a wallet tracks by default. Further ones
/// are seen when they are confirmed.
inline constexpr std::size_t waiting_of_others_default = 10'000;

/// Why a wallet cannot follow this node.
enum class WalletError : std::uint8_t {
    other_network,
    no_keys,      ///< the file has no key to receive with
    not_written,  ///< the store cannot be written
};
/// Returns a sentence without a full stop.
[[nodiscard]] std::string_view to_text(WalletError error);

/// Decrypts the seed of a wallet file, or says why that fails. Takes about half a second, on any
/// thread.
[[nodiscard]] Result<SecretBytes<64>> unsealed_seed(const keys::WalletFile& file,
                                                    std::string_view password);

/// A warning that the owner must get at once.
struct WalletNotice {
    enum class Kind : std::uint8_t {
        double_spend_attempted,  ///< another payment tries to spend a coin of this payment
        payment_lost,            ///< another payment spent its coins, or the coins no longer exist
    };
    Kind kind{};
    WalletPayment payment;  ///< the payment that was seen first
    /// The payment that spends the same coin, or nothing if it conflicts with an ancestor of this
    /// payment.
    std::optional<TransactionId> rival{};
};
/// Returns the warning as text. Addresses in it begin with this prefix.
[[nodiscard]] std::string to_text(const WalletNotice& notice, std::string_view address_prefix);

/// The wallet's money, by when it can be spent.
struct WalletBalance {
    Amount spendable;         ///< confirmed, mature, and not spent by a waiting payment
    Amount immature;          ///< of coinbases that are not mature yet
    Amount waiting_change;    ///< change of the wallet's own waiting payments
    Amount waiting_incoming;  ///< from other people's waiting payments

    friend bool operator==(const WalletBalance&, const WalletBalance&) = default;
};

struct UnspentCoin {
    OutPoint outpoint;
    Output output;
    keys::KeyPath path;
    std::uint32_t confirmations = 0;  ///< 0: its transaction is in no block yet
    bool is_mature = true;
    bool is_reserved = false;  ///< a waiting payment spends it
    bool is_change = false;    ///< change of the wallet's own waiting payment
    /// For a coin of a waiting payment: whether the pool accepts another payment that spends it.
    bool can_be_built_on = false;

    /// Returns whether it can be spent now without relying on other people's waiting payments.
    [[nodiscard]] bool is_usable() const {
        return is_mature && !is_reserved && (confirmations > 0 || (is_change && can_be_built_on));
    }
};

enum class PaymentStatus : std::uint8_t { confirmed, waiting, lost };

struct HistoryItem {
    WalletPayment payment;
    PaymentStatus status{};
    std::uint32_t confirmations = 0;
    std::optional<Height> height{};
    std::uint32_t position = 0;  ///< in its block
    /// For a lost payment: what spent its coins, unless a parent lost them.
    std::vector<TransactionId> rivals{};
};

/// Why the wallet may own more than its balance shows.
enum class Shortfall : std::uint8_t {
    blocks_unread,
    keys_locked,   ///< keys are missing that the wallet derives when it is unlocked
    keys_unknown,  ///< keys are missing, and the wallet has no secret to derive them
};
/// Returns a sentence that says what to do, without a full stop.
[[nodiscard]] std::string_view to_text(Shortfall shortfall);

/// An order to pay, with limits on its cost.
struct SendOrder {
    std::vector<Output> outputs;  ///< exactly one unless `meaning` is `paid`
    std::uint64_t units_per_byte = 0;
    Amount fee_max = keys::fee_max_default;
    keys::AmountMeaning meaning = keys::AmountMeaning::paid;
    /// The user's own name for this payment, which is made only once for each name. Empty if
    /// there is none.
    std::string idempotency_key{};
};

enum class SendError : std::uint8_t {
    scanning,            ///< some blocks have not been read yet, so coins may be missing
    out_of_range,        ///< as ChoiceError
    insufficient_funds,  ///< as ChoiceError
    too_many_coins,      ///< as ChoiceError
    fee_above_amount,    ///< as ChoiceError
    fee_too_high,        ///< as ChoiceError
    chain_too_long,      ///< enough money, but it depends on too many waiting payments
    no_key_for_change,
    key_of_another,  ///< the idempotency key was used for a different order
    locked,
    not_written,  ///< the store cannot be written
};
[[nodiscard]] std::string_view to_text(SendError error);

/// Why a payment cannot be given up.
enum class GiveUpError : std::uint8_t {
    unknown,      ///< the wallet has no payment with this id
    confirmed,    ///< it is confirmed
    held,         ///< it is in the node's pool
    not_written,  ///< the store cannot be written
};
[[nodiscard]] std::string_view to_text(GiveUpError error);

/// The wallet of a running node: follows the node's best chain for the keys of a wallet file, and
/// stores what it knows in the node's store, in the same writes as the blocks. See
/// docs/design/wallet-and-keys.md, "A node's wallet moves with the blocks".
///
/// It lives on the participant's thread. After a start it reads the blocks that it lacks (`scan`),
/// usually none. From then on, LedgerStorage passes it each block, and the node each waiting
/// payment (NodeListener). Its memory is proportional to the wallet's own history.
class LiveWallet final : public store::LedgerCompanion, public NodeListener {
public:
    struct Options {
        /// Blocks below this height have no payments of the wallet and are not read.
        Height birthday{};
        std::function<void(const WalletNotice&)> on_notice{};
        std::size_t waiting_of_others_max = waiting_of_others_default;
    };

    /// Opens the wallet and reads its records. The ledger must be loaded and be the one behind the
    /// archive; both must outlive the wallet.
    [[nodiscard]] static Result<std::unique_ptr<LiveWallet>, WalletError> open(
        keys::WalletFile file, store::StoredLedger& ledger, const Archive& archive,
        Options options);

    /// Starts to track the payments in this participant's pool. The participant must use the
    /// wallet's archive and outlive the wallet.
    void join(const Participant& participant);

    /// Reads at most this many of the blocks that the wallet lacks. Returns true when none are
    /// left. Call it again after keys were added, which may happen at every block while the wallet
    /// is unlocked.
    [[nodiscard]] Result<bool, StorageError> scan(std::uint32_t blocks_max = scan_blocks_default);
    /// Returns whether all blocks of the store's chain have been read.
    [[nodiscard]] bool is_complete() const;
    /// Whether a write is under way that contains steps of the chain. Until it ends, the wallet may
    /// not be changed otherwise.
    [[nodiscard]] bool is_being_written() const { return draft_.has_value(); }
    /// The height of the next block to read.
    [[nodiscard]] Height next_height() const;

    // Unlocking.

    /// Unlocks the wallet until this time, and derives missing keys. The seed comes from
    /// unsealed_seed.
    [[nodiscard]] Result<void> unlock(const SecretBytes<64>& seed, Time until);
    void lock();
    [[nodiscard]] bool is_unlocked() const { return keyring_.is_unlocked(); }
    /// When lock() must be called, or nothing while the wallet is locked.
    [[nodiscard]] std::optional<Time> locks_at() const { return locks_at_; }
    /// Returns the wallet file with all keys that were added. Write it if it differs from the one
    /// that was read.
    [[nodiscard]] keys::WalletFile file() const;

    [[nodiscard]] const keys::Keyring& keyring() const { return keyring_; }
    /// Updates how many addresses were issued, as the wallet file says.
    void note_issued(const keys::AccountKeys& keys);

    // Coins and payments. The cost is linear in the wallet's coins and waiting payments.

    [[nodiscard]] WalletBalance balance() const;
    /// Returns why the balance may be incomplete, or nothing if it is complete.
    [[nodiscard]] std::optional<Shortfall> shortfall() const;
    /// Returns all unspent coins, ordered by outpoint.
    [[nodiscard]] std::vector<UnspentCoin> unspent() const;
    /// Returns payments, newest first: waiting and lost ones, then confirmed ones.
    [[nodiscard]] std::vector<HistoryItem> history(std::size_t count, std::size_t skip = 0) const;
    /// Returns the payment with this id, or nothing if it does not concern the wallet. Linear in
    /// the wallet's history.
    [[nodiscard]] std::optional<HistoryItem> find(const TransactionId& id) const;
    /// Returns the transaction of a payment that is in no block; null if there is no such payment.
    /// Valid until the wallet changes.
    [[nodiscard]] const Transaction* unconfirmed_transaction(const TransactionId& id) const;

    // Paying. The cost does not depend on the number of coins that are not spent, unless an order
    // is refused.

    /// Chooses the coins for a payment: confirmed ones or, if they are not enough, also change of
    /// the wallet's own waiting payments, as far as the pool allows chains of payments. With the
    /// same state of `random`, `prepare` and `pay` choose the same coins.
    [[nodiscard]] Result<keys::CoinChoice, SendError> choose(const SendOrder& order,
                                                             Random& random);
    /// Returns the most that one payment can pay now under this order's conditions, whatever its
    /// amount.
    [[nodiscard]] Amount payable(const SendOrder& order);
    /// Makes a payment without signatures, with change to a new key. Its coins are not reserved;
    /// that happens when the node accepts the payment, or when `pay` makes one.
    [[nodiscard]] Result<keys::UnsignedPayment, SendError> prepare(const SendOrder& order,
                                                                   Random& random);
    /// Makes and signs a payment and stores it. Submit it to the node (PaymentSubmitted), also
    /// after every start, until it is confirmed or given up.
    [[nodiscard]] Result<Transaction, SendError> pay(const SendOrder& order, Random& random,
                                                     Time now);
    /// Returns the payment that was already made for this order's idempotency key, unless it was
    /// given up.
    [[nodiscard]] Result<std::optional<Receipt>, SendError> made_before(
        const SendOrder& order) const;
    /// Returns the receipt of a payment that `pay` made for this order.
    [[nodiscard]] Receipt receipt_of(const SendOrder& order, const Transaction& payment) const;
    /// Returns the wallet's own waiting payments that the pool does not have, parents first.
    [[nodiscard]] std::vector<Transaction> to_submit() const;
    /// Forgets a payment that is not in the pool, and all that depend on it, and frees their coins.
    /// It may still be confirmed if other nodes have it.
    [[nodiscard]] Result<void, GiveUpError> give_up(const TransactionId& payment);

    // store::LedgerCompanion
    void disconnect(const store::ChainStep& step, store::Database::Batch& batch) override;
    void connect(const store::ChainStep& step, store::Database::Batch& batch) override;
    void on_written(bool written) override;

    // NodeListener
    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const PeerReport&) override {}
    void peer_gone(const PeerReport&) override {}

private:
    LiveWallet(keys::WalletFile file, store::StoredLedger& ledger, const Archive& archive,
               Options options);

    // Following the chain (live_wallet.cpp, live_wallet_scan.cpp).
    void read_books();
    void merge_key_counts();
    [[nodiscard]] bool must_start_over() const;
    [[nodiscard]] Result<void, StorageError> start_over();
    [[nodiscard]] BlockHash start_tip() const;
    [[nodiscard]] bool has_unwatched_keys() const;
    void update_watched_keys(const std::vector<PublicKeyHash>& used);
    void apply(WalletDraft&& draft);
    void note_missing_coins();
    void read_block(WalletDraft& draft, Height height, store::Database::Batch& batch) const;
    [[nodiscard]] Result<void, StorageError> write_position();

    // Waiting payments (live_wallet_pending.cpp).
    [[nodiscard]] bool is_held(const PendingPayment& pending) const;
    [[nodiscard]] bool can_be_built_on(const PendingPayment& pending) const;
    [[nodiscard]] std::map<TransactionId, const PendingPayment*> waiting() const;
    void watch(TransactionIndex payment, Time now);
    [[nodiscard]] std::optional<Output> output_of(const OutPoint& outpoint) const;
    void reevaluate_pending();
    [[nodiscard]] bool has_room_for_others();
    void forget_evicted(const std::set<TransactionId>& leaving);
    void tip_moved(const TipMoved& moved, Time now);
    void record_losses(const PoolChange& change);
    [[nodiscard]] std::optional<WalletPayment> known_meaning(TransactionIndex payment) const;
    void report_double_spend(const DoubleSpendAttempted& attempt);
    void report_lost(const std::set<TransactionId>& before);
    void write_losses();

    [[nodiscard]] std::vector<HistoryItem> unconfirmed() const;
    [[nodiscard]] HistoryItem confirmed(const LedgerLocation& location,
                                        const WalletPayment& payment) const;

    // Choice of coins (live_wallet_choice.cpp).
    [[nodiscard]] keys::ChoiceOrder choice_order(const SendOrder& order, Amount amount) const;
    [[nodiscard]] Result<keys::CoinChoice, SendError> choose_with_change(
        const keys::ChoiceOrder& order, SendError without, Random& random);

    // Paying (live_wallet_paying.cpp).
    [[nodiscard]] Result<Output, SendError> change_output(Amount amount);
    /// Stores a payment. Returns false, and changes nothing, if it cannot be written.
    bool keep(const SendOrder& order, const Transaction& payment, const std::vector<Output>& spent,
              Time now);
    bool write_pending(const PendingPayment& pending);
    [[nodiscard]] bool has_payment(const TransactionId& payment) const;

    keys::WalletFile file_;
    keys::Keyring keyring_;
    store::StoredLedger& ledger_;
    const Archive& archive_;
    Options options_;
    WalletId id_;
    WalletBooks books_;
    FreeCoins free_;
    std::optional<WalletDraft> draft_;
    bool starts_over_ = false;
    std::optional<Time> locks_at_;
    const Participant* participant_ = nullptr;
    /// Payments that the pool has dropped since the last write, and what spent their coins.
    std::map<TransactionId, TransactionId> losses_;
};

}  // namespace bezant::node
