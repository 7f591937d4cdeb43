// SPDX-License-Identifier: Apache-2.0
#include "core/light/light_ledger.hpp"

#include <algorithm>

#include "core/books/node_policy.hpp"
#include "core/rules/transaction_format.hpp"

namespace bezant::light {

LightLedger::LightLedger(const StoredState& stored, const keys::Keyring& keyring,
                         std::span<const Transaction* const> waiting,
                         const std::set<TransactionId>& accepted, bool is_behind, Time now)
    : stored_(stored),
      keyring_(keyring),
      height_(stored.chain.tip().work < stored.least_work ? Height{0}
                                                          : stored.chain.firm_height()) {
    std::vector<std::pair<TransactionId, Sighting>> sightings;
    std::map<Place, const Transaction*> in_blocks;
    std::vector<const Transaction*> taken;
    for (const auto& [id, kept] : stored.payments) {
        PaymentFacts payment = kept;
        // A cheap or stale block may be a liar's, so its payments are checked like a mempool's.
        if (!payment.sightings.empty() && !is_confirmed(payment) &&
            !payment.transaction.is_coinbase() && !may_be_valid(payment.transaction))
            continue;
        // It is not known since when a payment is undone, so it does not expire.
        if (!payment.sightings.empty()) payment.offered_at = std::max(now, payment.offered_at);
        for (const Sighting& seen : std::exchange(payment.sightings, {})) {
            sightings.emplace_back(id, seen);
            // A block that does not count yet is as good as a mempool.
            if (seen.height > height_ && stored.chain.has({seen.height, seen.block}))
                in_blocks[{seen.height, seen.position}] = &kept.transaction;
        }
        if (accepted.contains(id)) taken.push_back(&kept.transaction);
        graph_.add(std::move(payment));
    }
    CHECK(graph_.add(sightings), "each sighting is of a payment");
    std::vector<const Transaction*> all;
    for (const auto& [place, payment] : in_blocks) all.push_back(payment);
    all.insert(all.end(), taken.begin(), taken.end());
    all.insert(all.end(), waiting.begin(), waiting.end());
    add_waiting(std::move(all), now);
    std::erase_if(held_, [&](const TransactionId& id) { return is_confirmed(*graph_.find(id)); });
    books_.emplace(graph_, keyring, *this);
    books_->update(is_behind || height_ < stored.chain.tip().height());
}

// A server may list a child before its parent.
void LightLedger::add_waiting(std::vector<const Transaction*> waiting, Time now) {
    const auto add = [&](const Transaction* payment) {
        const TransactionId id = transaction_id(*payment);
        if (holds(id)) return true;
        if (!fits_held(*payment)) return false;
        if (graph_.find(id) == nullptr) {
            if (!may_be_valid(*payment)) return false;
            graph_.add(facts_of(*payment, {}, next(height_), now));
        }
        held_.insert(id);
        return true;
    };
    for (std::size_t pass = 0; pass < pool_chain_max && std::erase_if(waiting, add) > 0; ++pass) {
    }
}

// The mempools of two servers may have rivals, of each other or of a confirmed payment.
bool LightLedger::fits_held(const Transaction& payment) const {
    return std::ranges::all_of(payment.inputs, [&](const Input& input) {
        const PaymentFacts* parent = graph_.find(input.previous.transaction);
        return (parent == nullptr || holds(parent->id) || is_confirmed(*parent)) &&
               std::ranges::none_of(graph_.spenders(input.previous), [&](const PaymentFacts* each) {
                   return holds(each->id) || is_confirmed(*each);
               });
    });
}

// Nothing proves that a stranger's payment is valid. But no server may reserve the wallet's coins,
// or make up change, by a payment that the wallet's keys have not signed.
bool LightLedger::may_be_valid(const Transaction& payment) const {
    if (!check_payment_format(payment, parameters(), maximum_supply(parameters()))) return false;
    const auto is_own = [&](const Input& input) {
        return keyring_.path_of(public_key_hash(input.public_key)).has_value();
    };
    const auto is_known = [&](const Input& input) { return output_of(input.previous) != nullptr; };
    const bool can_be_judged = std::ranges::any_of(payment.inputs, is_own)
                                   ? std::ranges::all_of(payment.inputs, is_known)
                                   : concerns(payment, {}, keyring_);
    return can_be_judged && !is_forged(payment);
}

// A signature covers the amounts of all coins, so it can be checked only if all are known.
bool LightLedger::is_forged(const Transaction& payment) const {
    std::vector<Output> spent;
    for (const Input& input : payment.inputs) {
        const Output* coin = output_of(input.previous);
        if (coin != nullptr && coin->owner != public_key_hash(input.public_key)) return true;
        if (coin != nullptr) spent.push_back(*coin);
    }
    if (spent.size() < payment.inputs.size() || !concerns({}, spent, keyring_)) return false;
    const Hash256 message = signature_message(payment, spent, parameters().genesis_hash);
    return !std::ranges::all_of(payment.inputs, [&](const Input& input) {
        return verify(input.public_key, message.view(), input.signature);
    });
}

const Output* LightLedger::output_of(const OutPoint& coin) const {
    const auto kept = stored_.payments.find(coin.transaction);
    const PaymentFacts* creator =
        kept == stored_.payments.end() ? graph_.find(coin.transaction) : &kept->second;
    if (creator == nullptr || coin.index >= creator->transaction.outputs.size()) return nullptr;
    return &creator->transaction.outputs[coin.index];
}

bool LightLedger::is_confirmed(const PaymentFacts& payment) const {
    return std::ranges::any_of(payment.sightings, [&](const Sighting& seen) {
        return seen.height <= height_ && stored_.chain.has({seen.height, seen.block});
    });
}

// Of a stranger's coin the wallet knows only that it exists while a mempool holds its spender.
bool LightLedger::has_coin(const OutPoint& coin) const {
    const auto spenders = graph_.spenders(coin);
    if (std::ranges::any_of(spenders,
                            [&](const PaymentFacts* each) { return is_confirmed(*each); }))
        return false;
    const Output* output = output_of(coin);
    if (output != nullptr && is_ours(*output, keyring_)) {
        const PaymentFacts* creator = graph_.find(coin.transaction);
        return creator != nullptr && is_confirmed(*creator);
    }
    return std::ranges::any_of(spenders, [&](const PaymentFacts* each) { return holds(each->id); });
}

std::set<const PaymentFacts*> LightLedger::held_ancestors(
    std::vector<TransactionId> payments) const {
    std::set<const PaymentFacts*> found;
    while (!payments.empty()) {
        const TransactionId id = payments.back();
        payments.pop_back();
        if (!holds(id) || !found.insert(graph_.find(id)).second) continue;
        for (const Input& input : graph_.find(id)->transaction.inputs)
            payments.push_back(input.previous.transaction);
    }
    return found;
}

bool LightLedger::allows_child_of(std::span<const TransactionId> parents) const {
    if (!std::ranges::all_of(parents, [&](const TransactionId& id) { return holds(id); }))
        return false;
    const auto ancestors = held_ancestors({parents.begin(), parents.end()});
    return ancestors.size() < pool_chain_max &&
           std::ranges::all_of(
               ancestors,
               [&](const PaymentFacts* each) {
                   return descendants_of(each->id).size() < pool_chain_max;
               });
}

// The fee of a stranger's payment is unknown, and counts as none.
LedgerView::Ancestry LightLedger::ancestry_of(const TransactionId& payment) const {
    Ancestry sums;
    for (const PaymentFacts* ancestor : held_ancestors({payment})) {
        ++sums.payments;
        sums.bytes += encoded_size(ancestor->transaction);
        add(sums.fees, meaning_of(*ancestor, graph_, keyring_).fee);
    }
    return sums;
}

std::vector<TransactionId> LightLedger::descendants_of(const TransactionId& payment) const {
    std::vector<TransactionId> found{payment};
    for (std::size_t at = 0; at < found.size(); ++at) {
        const PaymentFacts& parent = *graph_.find(found[at]);
        for (std::uint32_t i = 0; i < parent.transaction.outputs.size(); ++i) {
            for (const PaymentFacts* child : graph_.spenders({parent.id, i}))
                if (holds(child->id) && std::ranges::count(found, child->id) == 0)
                    found.push_back(child->id);
        }
    }
    return found;
}

}  // namespace bezant::light
