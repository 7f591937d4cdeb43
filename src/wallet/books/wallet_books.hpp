// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/phrase.hpp"
#include "core/base/wide.hpp"
#include "wallet/books/income_index.hpp"
#include "wallet/books/ledger_view.hpp"
#include "wallet/books/wallet_meaning.hpp"
#include "wallet/keys/coins_by_amount.hpp"

namespace bezant {

/// From so many weighed confirmations on, a wallet that is up to date relies on a block. *Weighed*
/// confirmations count a block with unusually little work as less than one (usual_work.hpp).
inline constexpr std::uint32_t safe_confirmations = 6;

/// The weighed confirmations of a signed block: more than anybody waits for.
inline constexpr std::uint32_t signed_confirmations = 1'000'000;

/// The warning to show while WalletBooks::has_cheap_confirmations is true.
inline constexpr std::string_view cheap_confirmations_warning = phrase_id(
    "the blocks of a payment to you took much less work than usual, so it is easy to take back; "
    "wait until the history counts them as six, or as many as you usually wait for");

/// The warning to show while WalletBooks::has_held_payment is true.
inline constexpr std::string_view held_payment_warning = phrase_id(
    "your payment is held, because too many free payments are made; do not pay again: it passes "
    "within a minute if the wallet has 10.00, and within ten if it has 1.00");

/// The wallet's money, by when it can be spent.
struct WalletBalance {
    Amount spendable;         ///< confirmed, mature, and not spent by a waiting payment
    Amount immature;          ///< of coinbases that are not mature yet
    Amount waiting_change;    ///< of the wallet's own waiting payments
    Amount waiting_incoming;  ///< of waiting payments that are, or depend on, other people's

    friend bool operator==(const WalletBalance&, const WalletBalance&) = default;
};

struct UnspentCoin {
    OutPoint outpoint;
    Output output;
    std::uint32_t confirmations = 0;  ///< 0: its transaction is in no block yet
    bool is_mature = true;
    bool is_reserved = false;  ///< a waiting payment spends it
    bool is_change = false;    ///< it counts as WalletBalance::waiting_change
    /// It can be spent now without relying on other people's waiting payments.
    bool is_usable = false;

    friend bool operator==(const UnspentCoin&, const UnspentCoin&) = default;
};

/// Derives the status of each payment, the coins, the balance and the history from a wallet's
/// transactions (the graph), its keys, a chain and a pool. All members only cache that result, so
/// nothing depends on the order of events. The tests have a plain version without caches
/// (tests/unit/node/wallet/naive_wallet.hpp).
///
/// *Rivals* spend the same coin or use the same order id. A payment has *failed* if its owner has
/// abandoned it, or it is *lost*: it has a confirmed rival or a failed parent. It *waits* if it is
/// neither confirmed nor failed. A *reward* is a coinbase, lost if its block leaves the chain.
///
/// Call `update` after a change and before a question.
class WalletBooks {
public:
    using Payment = const PaymentFacts*;

    /// All three must outlive the books.
    WalletBooks(const PaymentGraph& graph, const keys::Keyring& keyring, const LedgerView& ledger);

    /// Notes that the graph has new facts of this payment. O(log n) for each of its coins. `is_new`
    /// says that the graph did not have the payment before.
    void note(Payment payment, bool is_new);
    /// Drops all unconfirmed payments, which are about to leave the graph. The next `update` frees
    /// their coins.
    void forget_unconfirmed();
    /// Lets `take_changed` also return the payments that are confirmed from this height on.
    void mark_changed(Height first);
    /// Follows the chain and the keys. After a new block this also costs a pass over the
    /// unconfirmed payments. `is_behind` says that the wallet lacks blocks, or knows of later ones
    /// than the node has.
    void update(bool is_behind);
    /// Returns the payments whose state may have changed since the last call.
    [[nodiscard]] std::set<Payment> take_changed() { return std::exchange(changed_, {}); }

    // Sums. These take the same time however long the history is.

    [[nodiscard]] WalletBalance balance() const;
    /// Returns the value of the free, mature coins with at least so many confirmations. With 0,
    /// waiting change counts, too.
    [[nodiscard]] Amount spendable(std::uint32_t confirmations) const;
    /// Returns all that an address received in payments with at least so many confirmations.
    [[nodiscard]] Amount received_by(const Address& address, std::uint32_t confirmations,
                                     bool with_immature) const;

    // The state of one payment.

    [[nodiscard]] PaymentStatus status_of(Payment payment) const;
    /// Returns the state of a payment, or nothing if it is null or does not concern the wallet.
    [[nodiscard]] std::optional<HistoryItem> item_of(Payment payment) const;
    /// Returns the block of a payment on the chain, or null.
    [[nodiscard]] const Sighting* on_chain(Payment payment) const;
    /// Returns whether the outputs of a payment count as money: it is confirmed, or in the pool, or
    /// it spends the wallet's coins and waits without a rival.
    [[nodiscard]] bool counts(Payment payment) const;
    /// Returns whether a payment waits, counts, and depends on no waiting payment of others.
    [[nodiscard]] bool is_trusted(Payment payment) const {
        return is_waiting(payment) && counts(payment) && verdict_of(payment)->is_trusted;
    }
    /// Returns whether an output is change: the payment spends the wallet's coins, and the output
    /// pays a key for change or, on a network with a currency, an own key with no topic or id.
    [[nodiscard]] bool is_change(Payment payment, std::size_t output) const;
    /// Returns the wallet's address that an output pays, if that counts as its income. The change
    /// of a network with a currency does not, because it goes to an address that others pay, too.
    [[nodiscard]] std::optional<Address> income_at(Payment payment, std::size_t output) const;

    // Coins.

    /// Returns all unspent coins, ordered by outpoint.
    [[nodiscard]] std::vector<UnspentCoin> unspent() const;
    /// Visits the confirmed, unspent coins, in no order.
    void each_coin(const std::function<void(const OutPoint&)>& visit) const;
    /// The confirmed, mature coins that no waiting payment spends. A caller that adds coins in
    /// order to choose among them must remove them again.
    [[nodiscard]] keys::CoinsByAmount& free_coins() { return free_; }
    /// The coins of the wallet's own waiting payments that no waiting payment spends.
    [[nodiscard]] const keys::CoinsByAmount& free_change() const { return change_; }
    /// Returns whether a coin, of any owner, is unspent on the chain, or of a waiting payment.
    [[nodiscard]] bool exists(const OutPoint& coin) const {
        return is_waiting(graph_.find(coin.transaction)) || ledger_.has_coin(coin);
    }
    /// Returns whether a new payment of the wallet can spend a coin.
    [[nodiscard]] bool is_usable(const OutPoint& coin) const {
        return free_.contains(coin) ||
               (change_.contains(coin) && ledger_.allows_child_of({&coin.transaction, 1}));
    }
    /// Returns whether a waiting payment spends this coin of the wallet.
    [[nodiscard]] bool is_reserved(const OutPoint& coin) const { return reserved_.contains(coin); }
    /// Returns the payment on the chain that spends a coin or an order id's pseudo-coin; or null.
    [[nodiscard]] Payment confirmed_spender(const OutPoint& coin) const;
    /// Returns a coin's amount times the age of its block; 0 if it is not confirmed.
    [[nodiscard]] Wide worth_at(const OutPoint& coin, Time now) const;

    // Finding and listing payments.

    /// Visits the payments after `after`, or all if that is null, until `visit` returns false.
    /// Waiting ones come first, then the others from new to old. A lost or abandoned payment stands
    /// at the height at which it was first seen.
    void visit_history(Payment after, const std::function<bool(Payment)>& visit) const;
    /// Returns all payments of `visit_history`, oldest first.
    [[nodiscard]] std::vector<Payment> history() const;
    /// Sorts payments as `visit_history` does.
    void sort_newest_first(std::vector<Payment>& payments) const;
    /// Returns the payments that are news to a caller who knows the chain up to the height `known`,
    /// newest first: those confirmed above it, and the unconfirmed ones that were not lost by then.
    /// A lost reward above the present tip is included only up to the height `known + ahead`.
    [[nodiscard]] std::vector<Payment> since(Height known, std::uint32_t ahead = 1) const;
    /// Returns the waiting payments that concern the wallet, oldest first.
    [[nodiscard]] std::vector<Payment> waiting() const;
    /// Returns the lost and the abandoned payments that spend the wallet's coins, oldest first.
    [[nodiscard]] std::vector<Payment> failed() const;
    /// Returns the abandoned payments that wait again, because a mempool holds them.
    [[nodiscard]] const std::vector<Payment>& revived() const { return revived_; }
    /// Returns these payments, which wait, and their waiting ancestors, each after its parents.
    [[nodiscard]] std::vector<Payment> with_ancestors(std::vector<Payment> payments) const;
    /// Returns the confirmed payments to an address, in the order of the chain. The result is valid
    /// until the books change. Only the first call reads the history.
    [[nodiscard]] std::span<const Income> incomes_of(const Address& address) const;
    /// Returns the payment of the wallet's first key that uses this order id and has not failed;
    /// or null. Of rivals, a confirmed one comes first, and then one in a mempool.
    [[nodiscard]] Payment payment_with(const OrderId& id) const;
    /// Returns all payments that spend a coin of the wallet, whatever their status, in no order.
    /// Nobody else can add to them.
    [[nodiscard]] const std::set<Payment>& own_payments() const { return own_payments_; }
    /// Returns the own payments that may fund vouchers, judging by their topic or amounts.
    [[nodiscard]] const std::set<Payment>& voucher_payments() const { return voucher_payments_; }
    /// Returns the own payments that may be entries of a club's register.
    [[nodiscard]] const std::set<Payment>& entry_payments() const { return entry_payments_; }

    // Confirmations.

    [[nodiscard]] Height next_height() const { return next_height_; }
    [[nodiscard]] bool are_blocks_final() const { return ledger_.parameters().is_signed(); }
    /// Converts plain confirmations into weighed ones.
    [[nodiscard]] std::uint32_t weighed(std::uint32_t confirmations) const;
    /// The inverse of `weighed`. If the chain is too short, it returns more than any payment has.
    [[nodiscard]] std::uint32_t confirmations_to_weigh(std::uint32_t weight) const;
    /// Returns how many blocks count as so many confirmations. One signed block is always enough.
    [[nodiscard]] std::uint32_t blocks_for(std::uint32_t confirmations) const {
        return are_blocks_final() ? std::min(confirmations, 1U) : confirmations;
    }

    // The wallet as a whole.

    /// Returns whether a payment of others has fewer weighed confirmations than plain ones, and
    /// fewer than `safe_confirmations`.
    [[nodiscard]] bool has_cheap_confirmations() const;
    /// Returns whether signers seem to hold a payment of the wallet back during a flood of free
    /// payments: a mempool has had it for a while, and its coins are too small or young to pass
    /// (core/rules/flood_price.hpp).
    [[nodiscard]] bool has_held_payment(Time now) const;
    /// Returns one past the last paid key of a branch that a wallet restored from the seed phrase
    /// would find. A keyring's count may be higher: it stays when a block leaves the chain.
    [[nodiscard]] std::uint32_t restorable_keys(keys::KeyBranch branch) const;
    [[nodiscard]] const PaymentGraph& graph() const { return graph_; }
    [[nodiscard]] const LedgerView& ledger() const { return ledger_; }

private:
    /// A payment's place in the history: height, position, time, id. Later ones compare greater.
    using Place = std::tuple<Height, std::uint32_t, Time, TransactionId>;

    /// The state of a payment that is not on the chain.
    struct Verdict {
        PaymentStatus status = PaymentStatus::waiting;
        std::vector<TransactionId> rivals{};
        std::optional<Height> lost_at{};  ///< of the first rival on the chain, or of a stale reward
        bool is_impossible = false;
        bool is_contested = false;  ///< it or an ancestor has a waiting rival
        bool is_trusted = true;     ///< it and its waiting ancestors spend our coins only
    };

    // The chain (wallet_books.cpp).
    void start_over();
    void move_to(BlockIndex tip);
    void file(Payment payment);
    void count(Payment payment, bool is_confirmed);
    void note_owners(Payment payment);
    void index_incomes(Payment payment, const Sighting& block) const;
    void update_coin(const OutPoint& outpoint);
    [[nodiscard]] bool enter_coin(const OutPoint& coin, const Output& output,
                                  const Sighting& block);
    [[nodiscard]] bool is_mature(const Sighting& block) const;
    [[nodiscard]] bool is_in_history(const PaymentGraph::Position& seen) const;
    [[nodiscard]] bool has_keys_of_known_owners();
    [[nodiscard]] Height first_immature() const;

    // Payments that are not on the chain (wallet_books_unconfirmed.cpp).
    void judge_all();
    [[nodiscard]] bool judge_alone(Payment payment);
    [[nodiscard]] Verdict judge(Payment payment) const;
    void note_missing_coin(Verdict& verdict, const OutPoint& coin) const;
    void apply_verdict(Payment payment);
    void reserve_coins(Payment payment);
    [[nodiscard]] const Verdict* verdict_of(Payment payment) const;
    [[nodiscard]] bool is_waiting(Payment payment) const;
    [[nodiscard]] bool is_held(Payment payment) const;
    [[nodiscard]] std::vector<Payment> parents_first(
        std::vector<Payment> payments, const std::function<bool(Payment)>& is_included) const;

    // Questions (wallet_books_view.cpp).
    [[nodiscard]] Place place_of(Payment payment) const;
    [[nodiscard]] std::map<Place, Payment> unconfirmed_history() const;
    [[nodiscard]] std::vector<UnspentCoin> waiting_coins() const;
    void visit_recent(std::uint32_t confirmations,
                      const std::function<void(Payment, std::size_t output)>& visit) const;

    const PaymentGraph& graph_;
    const keys::Keyring& keyring_;
    const LedgerView& ledger_;
    BlockIndex tip_;
    Height next_height_;
    bool is_behind_ = true;
    std::set<Payment> changed_;

    std::array<std::size_t, keys::key_branches.size()> key_counts_{};
    // Short hashes of the foreign owners in payments that a block has had, and in the other
    // payments. If a newly derived key matches one, the books start over.
    std::set<std::size_t> other_owners_;
    std::set<std::size_t> other_pending_owners_;
    std::map<PublicKeyHash, Wide> received_;  ///< in confirmed payments, by Address::key
    /// The first call of `incomes_of` builds it, so a miner with many rewards need not pay for it.
    mutable std::optional<IncomeIndex> incomes_;
    std::set<Payment> own_payments_;
    std::set<Payment> voucher_payments_;
    std::set<Payment> entry_payments_;
    std::set<std::pair<keys::KeyBranch, std::uint32_t>> paid_keys_;  ///< with confirmed income
    /// Lower bounds of `restorable_keys`, from which its search goes on.
    mutable std::array<std::uint32_t, keys::key_branches.size()> restorable_{};
    // Each coin that is unspent on the chain is in one of these.
    std::map<OutPoint, Output> immature_;
    std::map<OutPoint, Output> mature_and_reserved_;
    keys::CoinsByAmount free_;

    /// A lost reward changes only if its block returns. So it moves here from `unconfirmed_`, and
    /// is not judged again after each block.
    std::map<Payment, Verdict> lost_rewards_;
    std::set<Payment> unconfirmed_;
    bool are_verdicts_stale_ = true;
    std::map<Payment, Verdict> verdicts_;
    std::vector<Payment> failed_;
    std::vector<Payment> revived_;
    std::set<OutPoint> reserved_;  ///< spent by waiting payments
    keys::CoinsByAmount change_;
};

}  // namespace bezant
