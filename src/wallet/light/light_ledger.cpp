// SPDX-License-Identifier: Apache-2.0
// Feeds a light wallet's books, and stands in for the chain and the mempool that a node would have.
// Confirmed payments stay in `graph_`. Each `update` removes all others, and adds them again from
// the stored payments and the servers' reports. An unconfirmed payment is *held* if a server's
// mempool has it, or a block above `height_`; `held_` is thus the wallet's model of a mempool.
#include "wallet/light/light_ledger.hpp"

#include <algorithm>
#include <tuple>

#include "core/rules/transaction_format.hpp"
#include "wallet/books/node_policy.hpp"

namespace bezant::light {

void LightLedger::update(const MempoolReports& reports, bool is_behind, Time now) {
    const HeaderChain& chain = stored_.chain;
    // Cheap blocks confirm nothing: neither a chain with too little work, nor the newest blocks
    // if their late times have eased their target (those above `firm_height`).
    height_ = chain.tip().work < stored_.least_work ? Height{0} : chain.firm_height();
    remove_unconfirmed();
    const std::size_t first_new = confirmed_count_;
    std::vector<Pending> pending = add_stored(reports.accepted, now);
    for (const Transaction* payment : reports.waiting)
        pending.push_back({transaction_id(*payment), payment});
    add_pending(std::move(pending), now);
    if (books_) {
        for (std::size_t at = first_new; at < graph_.all().size(); ++at)
            books_->note(&graph_.all()[at], true);
    } else {
        books_.emplace(graph_, keyring_, *this);
    }
    books_->update(is_behind || height_ < chain.tip().height());
    std::ignore = books_->take_changed();
}

/// Leaves only confirmed payments in the graph. It starts from an empty graph in the first update,
/// and in the rare case that a confirmed payment has changed.
void LightLedger::remove_unconfirmed() {
    held_.clear();
    unverified_payees_.clear();
    unverified_.clear();
    if (books_) books_->forget_unconfirmed();
    graph_.truncate(confirmed_count_);
    const auto id_of = [](const PaymentFacts* each) -> const TransactionId& { return each->id; };
    const auto is_known = [&](const TransactionId& id) { return graph_.find(id) != nullptr; };
    // `note` appends new and changed payments to `unconfirmed_`, perhaps twice. If the graph still
    // has one of them, a confirmed payment has changed.
    const bool can_keep_graph = books_ && std::ranges::none_of(unconfirmed_, is_known, id_of);
    if (can_keep_graph) {
        std::ranges::sort(unconfirmed_, {}, id_of);
        unconfirmed_.erase(std::ranges::unique(unconfirmed_).begin(), unconfirmed_.end());
        return;
    }
    books_.reset();
    graph_ = {};
    confirmed_count_ = 0;
    unconfirmed_.clear();
    for (const auto& [id, payment] : stored_.payments) unconfirmed_.push_back(&payment);
}

/// Adds the stored payments that the graph lacks, confirmed ones first. Returns those that count as
/// pending: those of blocks that do not confirm yet, in order, and then the `accepted` ones.
std::vector<LightLedger::Pending> LightLedger::add_stored(const std::set<TransactionId>& accepted,
                                                          Time now) {
    std::vector<std::pair<TransactionId, Sighting>> sightings;
    const auto add = [&](PaymentFacts payment) {
        // A payment whose block has left the chain must not expire: nobody knows when that was.
        if (!payment.sightings.empty()) payment.offered_at = std::max(now, payment.offered_at);
        for (const Sighting& seen : payment.sightings) sightings.emplace_back(payment.id, seen);
        payment.sightings.clear();
        graph_.add(std::move(payment));
    };
    std::erase_if(unconfirmed_, [&](const PaymentFacts* payment) {
        if (!is_confirmed(*payment)) return false;
        add(*payment);
        return true;
    });
    confirmed_count_ = graph_.all().size();
    std::multimap<Place, Pending> in_order;
    for (const PaymentFacts* payment : unconfirmed_) {
        // A cheap or stale block may be a liar's, so its payments are checked like a mempool's.
        // A spent amount of 0 means unknown. A payment with known amounts needs no check, because
        // it was signed here or checked by a node.
        const bool needs_check = !payment->sightings.empty() &&
                                 !payment->transaction.is_coinbase() &&
                                 payment->spent.front().amount == Amount{};
        if (!needs_check || may_be_valid(payment->transaction)) add(*payment);
        const Pending pending{payment->id, &payment->transaction};
        for (const Sighting& seen : payment->sightings)
            if (stored_.chain.has({seen.height, seen.block}))
                in_order.emplace(Place{seen.height, seen.position}, pending);
        // The greatest height sorts a payment that a server has accepted after those in blocks.
        if (accepted.contains(payment->id)) in_order.emplace(Place{Height{UINT32_MAX}, 0}, pending);
    }
    CHECK(graph_.add(sightings), "each sighting is of a payment");
    std::vector<Pending> all;
    for (const auto& [place, pending] : in_order) all.push_back(pending);
    return all;
}

// Holds each pending payment that passes `fits_held` and `may_be_valid`. A server may list a child
// before its parent, so this repeats, at most once for each generation that a mempool allows.
void LightLedger::add_pending(std::vector<Pending> pending, Time now) {
    const auto try_to_hold = [&](const Pending& each) {
        const PaymentFacts* const known = graph_.find(each.id);
        if (holds(each.id) || (known != nullptr && is_confirmed(*known))) return true;
        if (!fits_held(*each.transaction)) return false;
        if (known == nullptr) {
            if (!may_be_valid(*each.transaction)) return false;
            graph_.add(facts_of(*each.transaction, {}, next(height_), now));
        }
        held_.insert(each.id);
        return true;
    };
    for (std::size_t pass = 0; pass < pool_chain_max; ++pass)
        if (std::erase_if(pending, try_to_hold) == 0) break;
    // A wallet that is flooded with crumbs stops storing them, and cannot verify a payment that
    // spends one. Another device may have made it, so the wallet does not pay its payees meanwhile.
    const auto may_be_crumb = [&](const Input& input) {
        return stored_.ignores_crumbs && is_own(input) && output_of(input.previous) == nullptr;
    };
    for (const auto& [id, payment] : pending) {
        if (std::ranges::none_of(payment->inputs, may_be_crumb) || !fits_held(*payment)) continue;
        unverified_.insert(id);
        for (const Output& output : payment->outputs) unverified_payees_.insert(output.owner);
    }
}

bool LightLedger::is_own(const Input& input) const {
    return keyring_.path_of(public_key_hash(input.public_key)).has_value();
}

// Whether a payment can be held: its known parents are held or confirmed, and no rival is. The
// mempools of two servers may have rivals, of each other or of a confirmed payment.
bool LightLedger::fits_held(const Transaction& payment) const {
    const auto is_held_or_confirmed = [&](const PaymentFacts* each) {
        return holds(each->id) || is_confirmed(*each);
    };
    // A *claim* is a coin that the payment spends, or an order id that it uses up.
    return std::ranges::all_of(claims_of(payment), [&](const OutPoint& claim) {
        const PaymentFacts* parent = graph_.find(claim.transaction);
        return (parent == nullptr || is_held_or_confirmed(parent)) &&
               std::ranges::none_of(graph_.spenders(claim), is_held_or_confirmed);
    });
}

// Nothing proves that a stranger's payment is valid. But no server may reserve the wallet's coins,
// or make up change, by a payment that the wallet's keys have not signed.
bool LightLedger::may_be_valid(const Transaction& payment) const {
    if (!check_payment_format(payment, parameters(), maximum_supply(parameters()))) return false;
    const auto is_ours = [&](const Input& input) { return is_own(input); };
    const auto is_known = [&](const Input& input) { return output_of(input.previous) != nullptr; };
    const bool can_be_judged = std::ranges::any_of(payment.inputs, is_ours)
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
    return creator == nullptr ? nullptr : creator->output(coin.index);
}

bool LightLedger::is_confirmed(const PaymentFacts& payment) const {
    return std::ranges::any_of(payment.sightings, [&](const Sighting& seen) {
        return seen.height <= height_ && stored_.chain.has({seen.height, seen.block});
    });
}

// Whether a coin is unspent on the chain. The wallet knows that of its own stored coins. It assumes
// it of another coin while a held payment spends it, or if it may be an ignored crumb (see below).
bool LightLedger::has_coin(const OutPoint& coin) const {
    const auto spenders = graph_.spenders(coin);
    if (std::ranges::any_of(spenders,
                            [&](const PaymentFacts* each) { return is_confirmed(*each); }))
        return false;
    const Output* const output = output_of(coin);
    const PaymentFacts* const creator = graph_.find(coin.transaction);
    if (output != nullptr && is_ours(*output, keyring_))
        return creator != nullptr && is_confirmed(*creator);
    // The coin may be a crumb that the wallet has ignored. If it counted as spent, the wallet could
    // repeat a failed payment without a conflicting input, and both could be confirmed.
    const bool may_be_crumb = output == nullptr && stored_.ignores_crumbs &&
                              (creator == nullptr || is_confirmed(*creator));
    return std::ranges::any_of(spenders, [&](const PaymentFacts* each) {
        return holds(each->id) || (may_be_crumb && concerns({}, each->spent, keyring_));
    });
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
            for (const PaymentFacts* child : graph_.spenders(parent.coin_at(i)))
                if (holds(child->id) && std::ranges::count(found, child->id) == 0)
                    found.push_back(child->id);
        }
    }
    return found;
}

std::vector<keys::SpentCoin> LightLedger::coins_of(const TransactionId& payment) const {
    const PaymentFacts& facts = *graph_.find(payment);
    std::vector<keys::SpentCoin> coins;
    for (const Output& output : facts.transaction.outputs)
        coins.push_back({facts.coin_at(coins.size()), output});
    return coins;
}

}  // namespace bezant::light
