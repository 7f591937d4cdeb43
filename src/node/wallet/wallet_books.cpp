// SPDX-License-Identifier: Apache-2.0
// The books of what is on the chain.
#include "node/wallet/wallet_books.hpp"

#include <algorithm>

namespace bezant::node {

WalletBooks::WalletBooks(const PaymentGraph& graph, const keys::Keyring& keyring, Driver& driver)
    : graph_(graph),
      keyring_(keyring),
      driver_(driver),
      blocks_(driver.archive().blocks()),
      tip_(driver.archive().stored_tip()) {
    (void)has_keys_of_known_owners();
    start_over();
}

void WalletBooks::note(Payment payment) {
    const bool is_new = !unconfirmed_.contains(payment) && payment->sightings.empty();
    file(payment);
    if (!is_new || are_verdicts_stale_ || !judge_alone(payment)) are_verdicts_stale_ = true;
}

void WalletBooks::update(bool is_behind) {
    if (tip_ != driver_.archive().stored_tip()) move_to(driver_.archive().stored_tip());
    if (has_keys_of_known_owners()) start_over();
    const bool was_behind = std::exchange(is_behind_, is_behind);
    const bool are_revived_held =
        std::ranges::all_of(revived_, [&](Payment payment) { return is_held(payment); });
    if (are_verdicts_stale_ || was_behind != is_behind || !are_revived_held) judge_all();
}

void WalletBooks::start_over() {
    other_owners_.clear();
    history_.clear();
    places_.clear();
    received_.clear();
    for (const PaymentFacts& payment : graph_.all()) file(&payment);
    are_verdicts_stale_ = true;
}

/// Returns whether keys were added since the last call that may occur in known transactions.
bool WalletBooks::has_keys_of_known_owners() {
    bool has_one = false;
    for (std::size_t branch = 0; branch < key_counts_.size(); ++branch) {
        const std::vector<PublicKey>& all = keyring_.keys()[branch].keys;
        for (std::size_t& i = key_counts_[branch]; i < all.size(); ++i)
            has_one = has_one || other_owners_.contains(DigestHasher{}(public_key_hash(all[i])));
    }
    return has_one;
}

void WalletBooks::move_to(BlockIndex tip) {
    const Height immature_before = first_immature();
    const BlockIndex old_tip = std::exchange(tip_, tip);
    const BlockIndex fork = blocks_.fork_point(old_tip, tip);
    for (BlockIndex block : {old_tip, tip}) {
        for (; block != fork; block = blocks_[block].parent)
            for (const Payment payment : graph_.seen_in(blocks_[block].hash)) file(payment);
    }
    const Height first = std::min(immature_before, first_immature());
    const std::vector recent(rewards_.lower_bound({first, {}}), rewards_.end());
    for (const auto& [height, reward] : recent) update_coin(reward);
    are_verdicts_stale_ = true;
}

/// Brings all that depends on a payment's block up to date.
void WalletBooks::file(Payment payment) {
    changed_.insert(payment);
    if (const auto old = places_.extract(payment)) {
        history_.erase(old.mapped());
        count(payment, UINT64_MAX);
    }
    if (on_chain(payment) == nullptr) {
        unconfirmed_.insert(payment);
    } else {
        unconfirmed_.erase(payment);
        if (concerns(payment->transaction, payment->spent, keyring_)) {
            history_.emplace(places_[payment] = place_of(payment), payment);
            count(payment, 1);
        }
    }
    const auto update_if_ours = [&](const OutPoint& outpoint, const Output& output) {
        if (is_ours(output, keyring_)) return update_coin(outpoint);
        other_owners_.insert(DigestHasher{}(output.owner));
    };
    for (std::size_t i = 0; i < payment->spent.size(); ++i)
        update_if_ours(payment->transaction.inputs[i].previous, payment->spent[i]);
    for (std::uint32_t i = 0; i < payment->transaction.outputs.size(); ++i)
        update_if_ours({payment->id, i}, payment->transaction.outputs[i]);
}

/// Adds a payment's outputs to what their owners received, or subtracts them if `sign` is -1.
void WalletBooks::count(Payment payment, std::uint64_t sign) {
    for (const Output& output : payment->transaction.outputs)
        if (is_ours(output, keyring_)) received_[output.owner] += sign * output.amount.value;
}

/// Moves a coin into the sets that it belongs to now.
void WalletBooks::update_coin(const OutPoint& outpoint) {
    if (const auto old = coins_.extract(outpoint)) rewards_.erase({old.mapped().height, outpoint});
    free_.erase(outpoint);
    const Payment creator = graph_.find(outpoint.transaction);
    const Sighting* const block = creator == nullptr ? nullptr : on_chain(creator);
    if (block == nullptr || confirmed_spender(outpoint) != nullptr) return;
    const Output& output = creator->transaction.outputs.at(outpoint.index);
    if (!is_ours(output, keyring_)) return;
    const bool is_reward = creator->transaction.is_coinbase() && block->height > Height{};
    coins_.emplace(outpoint, Coin{output, block->height, is_reward});
    if (is_reward) rewards_.emplace(block->height, outpoint);
    if (!reserved_.contains(outpoint) && (!is_reward || block->height < first_immature()))
        free_.insert({outpoint, output});
}

const Sighting* WalletBooks::on_chain(Payment payment) const {
    for (const Sighting& sighting : payment->sightings) {
        if (sighting.height < next_height() &&
            blocks_[blocks_.ancestor(tip_, sighting.height)].hash == sighting.block)
            return &sighting;
    }
    return nullptr;
}

WalletBooks::Payment WalletBooks::confirmed_spender(const OutPoint& coin) const {
    for (const Payment spender : graph_.spenders(coin))
        if (on_chain(spender) != nullptr) return spender;
    return nullptr;
}

Height WalletBooks::next_height() const { return next(blocks_.height_of(tip_)); }

/// Returns the lowest height whose reward the next block cannot spend (rule immature_coinbase).
Height WalletBooks::first_immature() const {
    const std::uint32_t end = next_height().value + 1;
    return Height{end - std::min(end, driver_.archive().parameters().coinbase_maturity)};
}

}  // namespace bezant::node
