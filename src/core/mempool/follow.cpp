// SPDX-License-Identifier: Apache-2.0
#include <ranges>

#include <algorithm>
#include "core/mempool/mempool.hpp"

namespace bezant {

namespace {

/// The payments of these blocks in order, without coinbases.
template <class Blocks>
std::vector<TransactionIndex> payments_of(const Archive& archive, Blocks&& blocks) {
    std::vector<TransactionIndex> payments;
    for (const BlockIndex block : blocks) {
        const auto body = archive.body(block).subspan(1);
        payments.insert(payments.end(), body.begin(), body.end());
    }
    return payments;
}

std::vector<CoinIndex> coins_created_by(const Archive& archive,
                                        const std::vector<BlockIndex>& blocks) {
    std::vector<CoinIndex> coins;
    for (const BlockIndex block : blocks) {
        for (const TransactionIndex transaction : archive.body(block)) {
            const auto& creates = archive.transactions()[transaction].creates;
            coins.insert(coins.end(), creates.begin(), creates.end());
        }
    }
    return coins;
}

/// Finds the confirmed payment that spent a coin of a dropped one. For a descendant of a dropped
/// payment, this is the one that won over its ancestor.
class Winners {
public:
    Winners(const Archive& archive, const std::vector<TransactionIndex>& confirmed)
        : transactions_(archive.transactions()) {
        for (const TransactionIndex payment : confirmed) {
            for (const CoinIndex coin : transactions_[payment].spends) spenders_[coin] = payment;
        }
    }

    /// Ancestors must be asked about before their descendants.
    std::optional<TransactionIndex> winner_over(TransactionIndex dropped) {
        const TransactionFact& fact = transactions_[dropped];
        for (const CoinIndex spent : fact.spends) {
            const auto spender = spenders_.find(spent);
            if (spender == spenders_.end()) continue;
            const TransactionIndex winner = spender->second;
            for (const CoinIndex coin : fact.creates) spenders_.emplace(coin, winner);
            return winner;
        }
        return std::nullopt;
    }

private:
    const TransactionTable& transactions_;
    boost::unordered_flat_map<CoinIndex, TransactionIndex, IndexHasher> spenders_;
};

}  // namespace

PoolChange Mempool::follow(const TipChange& tip) {
    PoolChange change;
    if (tip.disconnected.empty()) {
        confirm_all(payments_of(archive_, tip.connected), change);
    } else {
        rebuild(tip, change);
    }
    if (!orphans_.empty()) {
        change.adopted = adopt_orphans(coins_created_by(archive_, tip.connected), tip.to,
                                       change.refused_orphans);
    }
    reset_floor_if_roomy();
    return change;
}

void Mempool::confirm_all(const std::vector<TransactionIndex>& payments, PoolChange& change) {
    constexpr std::size_t ahead = 8;
    change.confirmed.reserve(std::min(payments.size(), graph_.size()));
    for (std::size_t i = 0; i < payments.size(); ++i) {
        if (i + ahead < payments.size()) graph_.prefetch_entry(payments[i + ahead]);
        confirm(payments[i], change);
    }
}

void Mempool::confirm(TransactionIndex payment, PoolChange& change) {
    const TransactionFact& fact = archive_.transactions()[payment];
    if (!orphans_.empty()) orphans_.remove(payment);
    if (contains(payment)) {  // then no other payment of the pool spends its coins
        graph_.remove(payment, fact);
        change.confirmed.push_back(payment);
        return;
    }
    while (const auto repeated = holder_of_an_id(fact)) {
        for (const TransactionIndex gone : graph_.descendants(repeated->held))
            change.dropped.push_back({gone, std::nullopt});
        remove_with_descendants(repeated->held);
    }
    for (const CoinIndex coin : fact.spends) {
        const auto held = spender(coin);
        if (!held) continue;
        const TransactionFact& rival = archive_.transactions()[*held];
        if (rival.id == fact.id) {  // a copy with other signatures
            graph_.remove(*held, rival);
            change.confirmed.push_back(*held);
            continue;
        }
        for (const TransactionIndex gone : graph_.descendants(*held)) {
            change.dropped.push_back({gone, payment});
        }
        remove_with_descendants(*held);
    }
}

// After blocks are disconnected, any payment of the pool may depend on coins that no longer exist.
// So all are checked again in order: first those of the disconnected blocks, on which others may
// depend, then those of the pool.
void Mempool::rebuild(const TipChange& tip, PoolChange& change) {
    const std::vector<TransactionIndex> held = graph_.in_order();
    graph_.clear();
    Winners winners{archive_, payments_of(archive_, tip.connected)};
    const auto readmit = [&](TransactionIndex payment, std::vector<TransactionIndex>* kept,
                             std::vector<TransactionIndex>* confirmed) {
        const auto fee = admit(payment, tip.to, Origin::returned);
        if (fee) {
            if (kept != nullptr) kept->push_back(payment);
        } else if (std::holds_alternative<AlreadyConfirmed>(fee.error())) {
            if (confirmed != nullptr) confirmed->push_back(payment);
        } else {
            orphans_.remove(payment);
            const auto* const invalid = std::get_if<Invalid>(&fee.error());
            const bool is_repeat =
                invalid != nullptr && invalid->rejection.reason == Reason::id_already_used;
            change.dropped.push_back(
                {payment, is_repeat ? std::nullopt : winners.winner_over(payment)});
        }
    };
    for (const auto payment : payments_of(archive_, std::views::reverse(tip.disconnected))) {
        readmit(payment, &change.returned, nullptr);
    }
    for (const auto payment : held) readmit(payment, nullptr, &change.confirmed);
}

}  // namespace bezant
