// SPDX-License-Identifier: Apache-2.0
// The part of WalletBooks that follows the chain: confirmed payments, their coins and their sums.
// `start_over` builds these caches from all payments, and `file` updates them for one payment.
// wallet_books_unconfirmed.cpp caches the status (verdict) of the unconfirmed payments.
// Each unspent coin is free, immature, or reserved by a waiting payment that spends it.
#include "wallet/books/wallet_books.hpp"

#include <algorithm>
#include "core/base/prefetch.hpp"
#include "wallet/books/order_ids.hpp"
#include "wallet/books/vouchers/voucher.hpp"

namespace bezant {

namespace {

/// A spendable coin, with a short sort key that approximates the order of CoinsByAmount: the
/// largest amount first, and then by transaction id.
struct FreeCoin {
    std::uint64_t inverted_amount = 0;
    std::uint32_t id_prefix = 0;
    std::uint32_t output = 0;  ///< its index in the creator's outputs
    const PaymentFacts* creator = nullptr;
};

std::uint32_t prefix_of(const TransactionId& id) {
    std::uint32_t prefix = 0;
    for (const Byte byte : id.view().first(sizeof prefix)) prefix = prefix << 8U | byte;
    return prefix;
}

/// Inserts the coins in sorted order, and prefetches their transactions. That saves a fifth of the
/// start-up time of a node with 200,000 coins.
void insert_all(std::vector<FreeCoin>& found, keys::CoinsByAmount& coins) {
    constexpr std::size_t ahead = 8;
    std::ranges::sort(found, {}, [](const FreeCoin& coin) {
        return std::pair{coin.inverted_amount, coin.id_prefix};
    });
    coins.reserve(found.size());
    for (std::size_t i = 0; i < found.size(); ++i) {
        if (i + 2 * ahead < found.size()) {
            prefetch(found[i + 2 * ahead].creator, sizeof(TransactionId) + sizeof(Transaction));
            prefetch(found[i + ahead].creator->transaction.outputs.data(), sizeof(Output));
        }
        const FreeCoin& coin = found[i];
        coins.insert(
            {coin.creator->coin_at(coin.output), coin.creator->transaction.outputs[coin.output]});
    }
}

}  // namespace

WalletBooks::WalletBooks(const PaymentGraph& graph, const keys::Keyring& keyring,
                         const LedgerView& ledger)
    : graph_(graph),
      keyring_(keyring),
      ledger_(ledger),
      tip_(ledger.tip()),
      next_height_(next(ledger.height_of(tip_))) {
    (void)has_keys_of_known_owners();  // only to set key_counts_
    start_over();
}

void WalletBooks::note(Payment payment, bool is_new) {
    // Even a confirmed new payment starts as unconfirmed, so that `file` adds it to the sums.
    if (is_new) unconfirmed_.insert(payment);
    file(payment);
    // A new unconfirmed payment may get its verdict alone. Otherwise `update` recomputes them all.
    const bool may_judge_alone = is_new && payment->sightings.empty() && !are_verdicts_stale_;
    if (!may_judge_alone || !judge_alone(payment)) are_verdicts_stale_ = true;
}

void WalletBooks::forget_unconfirmed() {
    for (const auto& [reward, verdict] : std::exchange(lost_rewards_, {}))
        unconfirmed_.insert(reward);
    for (const Payment payment : std::exchange(unconfirmed_, {})) {
        changed_.erase(payment);
        own_payments_.erase(payment);
        voucher_payments_.erase(payment);
        entry_payments_.erase(payment);
    }
    other_pending_owners_.clear();
    verdicts_.clear();
    revived_.clear();
    are_verdicts_stale_ = true;
}

void WalletBooks::mark_changed(Height first) {
    for (const auto& seen : graph_.seen(first, next_height())) changed_.insert(seen.payment);
}

void WalletBooks::update(bool is_behind) {
    if (tip_ != ledger_.tip()) move_to(ledger_.tip());
    if (has_keys_of_known_owners()) {
        start_over();
        mark_changed({});
    }
    const bool was_behind = std::exchange(is_behind_, is_behind);
    // An abandoned payment counts as waiting (is revived) only while a mempool holds it.
    const bool are_revived_in_mempool =
        std::ranges::all_of(revived_, [&](Payment payment) { return is_held(payment); });
    if (are_verdicts_stale_ || was_behind != is_behind || !are_revived_in_mempool) judge_all();
}

/// Reads the whole graph again. The sets of coins are not cleared: keys are only added, so each
/// coin stays the wallet's.
void WalletBooks::start_over() {
    other_owners_.clear();
    other_pending_owners_.clear();
    received_.clear();
    incomes_.reset();
    lost_rewards_.clear();
    std::vector<FreeCoin> found;
    found.reserve(graph_.all().size());
    for (const PaymentFacts& payment : graph_.all()) {
        note_owners(&payment);
        if (payment.sightings.empty()) unconfirmed_.insert(&payment);
    }
    for (const auto& [height, position, payment] : graph_.seen({}, Height{UINT32_MAX})) {
        const Sighting* const block = on_chain(payment);
        if (block == nullptr) unconfirmed_.insert(payment);
        // The loop visits stale sightings, too. Count a payment only at its place on the chain.
        if (block == nullptr || block->height != height || block->position != position) continue;
        count(payment, true);
        const std::vector<Output>& outputs = payment->transaction.outputs;
        for (std::uint32_t i = 0; i < outputs.size(); ++i)
            if (enter_coin(payment->coin_at(i), outputs[i], *block))
                found.push_back({~outputs[i].amount.value, prefix_of(payment->id), i, payment});
    }
    insert_all(found, free_);
    are_verdicts_stale_ = true;
}

/// Returns whether a key that was added since the last call may occur in a known transaction. If
/// so, the books have counted its coins as other people's, and must be rebuilt.
bool WalletBooks::has_keys_of_known_owners() {
    bool has_match = false;
    for (std::size_t branch = 0; branch < key_counts_.size(); ++branch) {
        const std::vector<PublicKey>& all = keyring_.keys()[branch].keys;
        const std::size_t first = std::exchange(key_counts_[branch], all.size());
        if (other_owners_.empty() && other_pending_owners_.empty()) continue;
        for (std::size_t i = first; i < all.size() && !has_match; ++i) {
            const std::size_t owner = DigestHasher{}(public_key_hash(all[i]));
            has_match = other_owners_.contains(owner) || other_pending_owners_.contains(owner);
        }
    }
    return has_match;
}

/// Follows the chain to a new tip. It updates the payments above the fork, and the coinbases
/// (position 0) whose maturity has changed.
void WalletBooks::move_to(BlockIndex tip) {
    const Height immature_before = first_immature();
    const Height end_before = next_height();
    const Height fork = ledger_.fork_height(std::exchange(tip_, tip), tip);
    next_height_ = next(ledger_.height_of(tip));
    for (const auto& seen : graph_.seen(next(fork), std::max(end_before, next_height())))
        file(seen.payment);
    const Height immature = first_immature();
    for (const auto& seen :
         graph_.seen(std::min(immature_before, immature), std::max(immature_before, immature)))
        if (seen.position == 0) file(seen.payment);
    are_verdicts_stale_ = true;
}

/// Updates the sums and coins of a payment that is new, or may have entered or left the chain.
void WalletBooks::file(Payment payment) {
    changed_.insert(payment);
    // The books have counted a payment as confirmed if neither of these two containers has it.
    const bool was_confirmed = unconfirmed_.erase(payment) + lost_rewards_.erase(payment) == 0;
    const Sighting* const block = on_chain(payment);
    const bool is_confirmed = block != nullptr;
    if (!is_confirmed) unconfirmed_.insert(payment);
    note_owners(payment);
    if (is_confirmed != was_confirmed) count(payment, is_confirmed);
    if (incomes_ && was_confirmed) incomes_->remove(*payment);
    if (incomes_ && is_confirmed) index_incomes(payment, *block);
    for (std::size_t i = 0; i < payment->spent.size(); ++i)
        if (spends_ours(payment->spent[i], keyring_))
            update_coin(payment->transaction.inputs[i].previous);
    for (std::uint32_t i = 0; i < payment->transaction.outputs.size(); ++i)
        if (is_ours(payment->transaction.outputs[i], keyring_)) update_coin(payment->coin_at(i));
}

/// Remembers the other people's owners in a payment, for `has_keys_of_known_owners`. Also indexes
/// the wallet's own payments, and among them those that may fund vouchers or be register entries.
void WalletBooks::note_owners(Payment payment) {
    for (const auto* outputs : {&payment->spent, &payment->transaction.outputs}) {
        for (const Output& output : *outputs) {
            if (keyring_.path_of(output.owner)) continue;
            const std::size_t owner = DigestHasher{}(output.owner);
            if (payment->sightings.empty()) {
                other_pending_owners_.insert(owner);
            } else {
                other_pending_owners_.erase(owner);
                other_owners_.insert(owner);
            }
        }
    }
    const bool spends_own_coins = concerns({}, payment->spent, keyring_);
    if (!spends_own_coins) return;
    own_payments_.insert(payment);
    const Transaction& own = payment->transaction;
    if (own.outputs.empty()) return;
    const PaymentTopic topic = address_paid_by(own, 0).topic;
    // A network without a currency has no topics, so there a fixed amount marks a voucher.
    const bool has_voucher_amount =
        std::ranges::count(own.outputs, voucher_salt_amount, &Output::amount) > 0;
    if (has_voucher_amount || is_kind(topic, TopicKind::voucher)) voucher_payments_.insert(payment);
    if (is_kind(topic, TopicKind::entry)) entry_payments_.insert(payment);
}

bool WalletBooks::is_change(Payment payment, std::size_t output) const {
    const Transaction& transaction = payment->transaction;
    const Output& paid = transaction.outputs[output];
    if (!is_ours(paid, keyring_) || !own_payments_.contains(payment)) return false;
    // With a currency, an order id follows each payee's output, so one without an id is change.
    return ledger_.parameters().currency
               ? ids_after(transaction, output).empty()
               : keyring_.path_of(paid.owner)->branch == keys::KeyBranch::change;
}

std::optional<Address> WalletBooks::income_at(Payment payment, std::size_t output) const {
    if (!is_ours(payment->transaction.outputs[output], keyring_) ||
        (ledger_.parameters().currency && is_change(payment, output)))
        return std::nullopt;
    return address_paid_by(payment->transaction, output);
}

void WalletBooks::index_incomes(Payment payment, const Sighting& block) const {
    for (std::size_t i = 0; i < payment->transaction.outputs.size(); ++i)
        if (const auto address = income_at(payment, i))
            incomes_->add(*payment, block, *address, payment->transaction.outputs[i].amount);
}

/// Adds a confirmed payment's outputs to what their addresses received, or subtracts those of one
/// that has left the chain. It also tracks which keys are paid, for `restorable_keys`.
void WalletBooks::count(Payment payment, bool is_confirmed) {
    for (std::size_t i = 0; i < payment->transaction.outputs.size(); ++i) {
        const auto address = income_at(payment, i);
        if (!address) continue;
        const Wide amount = payment->transaction.outputs[i].amount.value;
        const Wide sum = received_[address->key()] += is_confirmed ? amount : -amount;
        if (address->has_topic()) continue;
        const auto path = keyring_.path_of(address->owner);
        if (sum > 0) {
            paid_keys_.insert({path->branch, path->index});
        } else {
            paid_keys_.erase({path->branch, path->index});
            restorable_ = {};
        }
    }
}

// Walks the paid keys as a restored wallet would, until a gap reaches the limit. It resumes at the
// last result, which `restorable_` caches.
std::uint32_t WalletBooks::restorable_keys(keys::KeyBranch branch) const {
    std::uint32_t& end = restorable_.at(std::to_underlying(branch));
    for (auto paid = paid_keys_.lower_bound({branch, end});
         paid != paid_keys_.end() && *paid < std::pair{branch, end + keyring_.gap_limit(branch)};
         ++paid)
        end = paid->second + 1;
    return end;
}

/// Moves a coin into the set that it belongs to now.
void WalletBooks::update_coin(const OutPoint& outpoint) {
    immature_.erase(outpoint);
    mature_and_reserved_.erase(outpoint);
    free_.erase(outpoint);
    const Payment creator = graph_.find(outpoint.transaction);
    const Sighting* const block = creator == nullptr ? nullptr : on_chain(creator);
    const Output* const output = block == nullptr ? nullptr : creator->output(outpoint.index);
    if (output != nullptr && enter_coin(outpoint, *output, *block))
        free_.insert({outpoint, *output});
}

/// Takes an output of a payment in this block. If it is an immature or reserved coin of the wallet,
/// adds it to that set. Returns true if it is a free coin, which the caller must add to `free_`.
bool WalletBooks::enter_coin(const OutPoint& coin, const Output& output, const Sighting& block) {
    if (!is_ours(output, keyring_) || confirmed_spender(coin) != nullptr) return false;
    if (is_mature(block) && !reserved_.contains(coin)) return true;
    (is_mature(block) ? mature_and_reserved_ : immature_).emplace(coin, output);
    return false;
}

/// Only a coinbase (position 0) must mature, and that of the genesis block need not.
bool WalletBooks::is_mature(const Sighting& block) const {
    return block.position != 0 || block.height == Height{} || block.height < first_immature();
}

/// Returns whether a payment concerns the wallet, and has this position on the chain.
bool WalletBooks::is_in_history(const PaymentGraph::Position& seen) const {
    const Sighting* const block = on_chain(seen.payment);
    return block != nullptr && block->height == seen.height && block->position == seen.position &&
           concerns(seen.payment->transaction, seen.payment->spent, keyring_);
}

const Sighting* WalletBooks::on_chain(Payment payment) const {
    for (const Sighting& sighting : payment->sightings) {
        if (sighting.height < next_height() &&
            ledger_.has_block(tip_, sighting.height, sighting.block))
            return &sighting;
    }
    return nullptr;
}

WalletBooks::Payment WalletBooks::confirmed_spender(const OutPoint& coin) const {
    for (const Payment spender : graph_.spenders(coin))
        if (on_chain(spender) != nullptr) return spender;
    return nullptr;
}

/// Returns the lowest height whose reward the next block cannot spend (rule immature_coinbase).
Height WalletBooks::first_immature() const {
    const std::uint32_t end = next_height().value + 1;
    return Height{end - std::min(end, ledger_.parameters().coinbase_maturity)};
}

}  // namespace bezant
