// SPDX-License-Identifier: Apache-2.0
// PaymentTrimmer keeps strangers from bloating a light wallet's file. It reduces their large
// payments to excerpts, and ignores most crumbs after the first `crumbs_max`. The constructor trims
// the stored payments, and `trim` each new one. Both call `cut`, which decides output by output.
#include "wallet/light/excerpt.hpp"

#include <algorithm>

#include "wallet/books/wallet_meaning.hpp"

namespace bezant::light {

namespace {

/// Makes a payment an excerpt: only its first input and the outputs with these indexes stay.
void reduce_to(PaymentFacts& payment, std::vector<std::uint32_t> indexes) {
    std::vector<Output> outputs;
    outputs.reserve(indexes.size());
    for (const std::uint32_t index : indexes) outputs.push_back(payment.transaction.outputs[index]);
    payment.transaction.outputs = std::move(outputs);
    payment.transaction.inputs = std::vector{payment.transaction.inputs.front()};
    if (!payment.spent.empty()) payment.spent = std::vector{payment.spent.front()};
    payment.output_indexes = std::move(indexes);
}

}  // namespace

PaymentTrimmer::PaymentTrimmer(StoredState& stored, const keys::Keyring& keyring)
    : stored_(stored), keyring_(keyring) {
    trim_stored();
    if (!has_trimmed_stored_) return;
    stored_.recent.reset();
    // The keyring may be older than the stored state, so outputs to keys that it lacks may have
    // been cut. Servers must be asked for those keys again.
    for (KnownServer& server : stored_.servers) {
        for (std::size_t i = 0; i < server.keys.size(); ++i)
            server.keys.at(i) = static_cast<std::uint32_t>(
                std::min<std::size_t>(server.keys.at(i), keyring_.keys().at(i).keys.size()));
    }
}

// Counts the stored crumbs, and cuts the confirmed payments, which a node or an older release may
// have stored whole. Unconfirmed payments stay whole, so that they can be submitted again.
void PaymentTrimmer::trim_stored() {
    // If the wallet already ignores crumbs, the limit was applied to the stored ones before.
    const bool keeps_all_crumbs = stored_.ignores_crumbs;
    const auto is_on_chain = [&](const Sighting& seen) {
        return stored_.chain.has({seen.height, seen.block});
    };
    const auto is_own_crumb = [&](const Output& output) {
        return keys::is_crumb(output.amount) && is_ours(output, keyring_);
    };
    std::vector<PaymentFacts*> to_cut;
    for (auto& [id, payment] : stored_.payments) {
        const bool is_harmless = std::ranges::none_of(payment.transaction.outputs, is_own_crumb) &&
                                 encoded_size(payment.transaction) <= whole_bytes_max;
        if (is_harmless || is_exempt(payment)) continue;
        const bool may_cut =
            !payment.is_excerpt() && std::ranges::any_of(payment.sightings, is_on_chain);
        if (may_cut) to_cut.push_back(&payment);
        if (may_cut && !keeps_all_crumbs) continue;  // `cut` will count its crumbs
        for (const Output& output : payment.transaction.outputs) {
            if (!is_own_crumb(output)) continue;
            ++crumbs_;
            ++crumbs_by_owner_[output.owner];
        }
    }
    // Cut the oldest first, so that the same crumbs stay as in a scan of the chain.
    std::ranges::stable_sort(to_cut, {}, &PaymentFacts::seen_height);
    for (PaymentFacts* payment : to_cut) {
        const bool stays = cut(*payment, keeps_all_crumbs);
        if (!stays || payment->is_excerpt()) has_trimmed_stored_ = true;
        if (stays) continue;
        const TransactionId id = payment->id;
        for (KnownServer& server : stored_.servers) server.told.erase(id);
        stored_.payments.erase(id);
    }
}

std::optional<PaymentFacts> PaymentTrimmer::trim(PaymentFacts whole) {
    const auto known = stored_.payments.find(whole.id);
    const bool is_stored_whole = known != stored_.payments.end() && !known->second.is_excerpt();
    if (is_stored_whole || is_exempt(whole) || cut(whole, false)) return whole;
    return std::nullopt;
}

/// Reduces a whole payment to an excerpt if it has an ignored crumb, or is too large for the money
/// that it brings. Returns false if it brings only ignored crumbs, and so must not be stored.
bool PaymentTrimmer::cut(PaymentFacts& payment, bool keeps_all_crumbs) {
    const auto known = stored_.payments.find(payment.id);
    const bool has_excerpt = known != stored_.payments.end() && known->second.is_excerpt();
    std::vector<std::uint32_t> kept;
    Amount received;
    bool has_ignored_crumb = false;
    for (std::uint32_t i = 0; i < payment.transaction.outputs.size(); ++i) {
        const auto& [amount, owner] = payment.transaction.outputs[i];
        // A reference (a topic or order id) stays if the output before it stays.
        if (is_reference(payment.transaction, i)) {
            if (!kept.empty() && kept.back() + 1 == i) kept.push_back(i);
            continue;
        }
        // An output of the stored excerpt stays, even if the keyring now lacks its key.
        const bool was_kept = has_excerpt && known->second.output(i) != nullptr;
        if (!was_kept && !keyring_.path_of(owner)) continue;
        if (was_kept || keeps_all_crumbs || !keys::is_crumb(amount) ||
            admits({payment.id, i}, owner)) {
            kept.push_back(i);
            add(received, amount);
        } else {
            has_ignored_crumb = true;
        }
    }
    if (kept.empty()) return !has_ignored_crumb;
    const std::uint64_t bytes_max =
        std::max<std::uint64_t>(whole_bytes_max, received.value / units_per_kept_byte);
    if (has_ignored_crumb || encoded_size(payment.transaction) > bytes_max)
        reduce_to(payment, std::move(kept));
    return true;
}

/// Counts a crumb, and returns whether to keep it. Beyond `crumbs_max`, a crumb stays only if it is
/// among the first few of its address (a request must see those), or the wallet has spent it.
bool PaymentTrimmer::admits(const OutPoint& coin, const PublicKeyHash& owner) {
    if (++crumbs_ > crumbs_max) stored_.ignores_crumbs = true;
    if (++crumbs_by_owner_[owner] <= crumbs_of_address_min || !stored_.ignores_crumbs) return true;
    if (!spent_) {
        spent_.emplace();
        for (const auto& [id, payment] : stored_.payments) {
            if (!concerns({}, payment.spent, keyring_)) continue;
            for (const Input& input : payment.transaction.inputs) spent_->insert(input.previous);
        }
    }
    return spent_->contains(coin);
}

// A payment always stays whole if it spends the wallet's coins, is a coinbase with one output, or
// is the genesis transaction (the coinbase of height 0).
bool PaymentTrimmer::is_exempt(const PaymentFacts& payment) const {
    return concerns({}, payment.spent, keyring_) || is_plain_reward(payment.transaction) ||
           (payment.transaction.is_coinbase() && payment.transaction.lock_height == Height{0});
}

}  // namespace bezant::light
