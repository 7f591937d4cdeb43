// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "core/mempool/chain_limits.hpp"
#include "core/mempool/mempool.hpp"
#include "core/mempool/pool_view.hpp"

namespace bezant {

namespace {

constexpr std::uint64_t bytes_per_kilobyte = 1'000;

/// The fee for a payment of this size, rounded up; at most what 64 bits can hold. Whole units per
/// byte are multiplied apart from the rest, so that a product overflows only if the result does.
Amount required_fee(std::uint32_t bytes, Amount fee_per_kilobyte) {
    if (fee_per_kilobyte == Amount{}) return {};
    const std::uint64_t kilobytes = fee_per_kilobyte.value / bytes_per_kilobyte;
    const std::uint64_t rest = fee_per_kilobyte.value % bytes_per_kilobyte;
    const std::uint64_t of_rest = (rest * bytes + bytes_per_kilobyte - 1) / bytes_per_kilobyte;
    if (kilobytes > (UINT64_MAX - of_rest) / std::max(bytes, 1U)) return Amount{UINT64_MAX};
    return Amount{kilobytes * bytes + of_rest};
}

}  // namespace

Result<Admission, Refusal> Mempool::add(TransactionIndex payment, BlockIndex tip) {
    const auto fee = admit(payment, tip, Origin::offered);
    if (!fee) return unexpected(fee.error());
    Admission admission{*fee, {}, {}};
    if (!orphans_.empty()) {
        const CoinList& created = archive_.transactions()[payment].creates;
        admission.adopted_orphans =
            adopt_orphans({created.begin(), created.end()}, tip, admission.refused_orphans);
    }
    admission.evicted = evict();
    if (admission.evicted.empty()) return admission;
    if (!contains(payment)) return unexpected(PoolFull{std::move(admission.evicted)});
    std::erase_if(admission.adopted_orphans, [&](auto orphan) { return !contains(orphan); });
    return admission;
}

Result<Amount, Refusal> Mempool::admit(TransactionIndex payment, BlockIndex tip, Origin origin) {
    const TransactionFact& fact = archive_.transactions()[payment];
    if (is_plainly_acceptable(payment, fact, tip)) {
        graph_.insert_unrelated(payment, fact, *fact.fee);
        if (!orphans_.empty()) orphans_.remove(payment);
        return *fact.fee;
    }
    auto fee = check(payment, tip, origin);
    if (fee) {
        graph_.insert(payment, fact, *fee);
        if (!orphans_.empty()) orphans_.remove(payment);
    } else if (const auto* missing = std::get_if<MissingParents>(&fee.error())) {
        orphans_.add(payment, fact.bytes, missing->coins);
    }
    return fee;
}

/// Whether the fact alone shows that the payment is accepted, and that it has no parent in the
/// pool. This reads no coin. In a simulation it is the usual case, because another participant has
/// checked the payment on the same tip.
inline bool Mempool::is_plainly_acceptable(TransactionIndex payment, const TransactionFact& fact,
                                           BlockIndex tip) const {
    return fact.confirmable_on == tip && fact.fee && graph_.surely_has_no_rival(fact) &&
           !contains(payment) && limits_.ancestors_max > 0 && !fee_refusal(fact, *fact.fee);
}

// Conflicts are looked for only after the payment was found valid. Otherwise a forged payment could
// make an honest payer look like a double spender.
Result<Amount, Refusal> Mempool::check(TransactionIndex payment, BlockIndex tip,
                                       Origin origin) const {
    const TransactionFact& fact = archive_.transactions()[payment];
    if (contains(payment)) return unexpected(AlreadyHeld{});
    auto fee = fee_if_valid(payment, tip);
    if (!fee) return fee;
    if (auto conflict = conflict_of(payment, fact)) return unexpected(*std::move(conflict));
    if (origin == Origin::offered) {
        if (auto violation = fee_refusal(fact, *fee)) return unexpected(*std::move(violation));
        if (chain_too_long(fact)) return unexpected(TooLongChain{});
    }
    return fee;
}

Result<Amount, Refusal> Mempool::fee_if_valid(TransactionIndex payment, BlockIndex tip) const {
    if (const auto fee = archive_.fee_if_confirmable(payment, tip)) return *fee;
    const TransactionFact& fact = archive_.transactions()[payment];
    if (is_confirmed(fact, tip)) return unexpected(AlreadyConfirmed{});
    const PoolView view{archive_, graph_, tip};
    auto fee = archive_.check_payment_on(payment, view.next_height(), view);
    if (!fee) return unexpected(refusal_for(fact, tip, std::move(fee.error())));
    return *fee;
}

// A payment is confirmed if its coins exist. Coins are named by an id that leaves signatures out,
// so a copy with other signatures counts as the same payment.
bool Mempool::is_confirmed(const TransactionFact& fact, BlockIndex tip) const {
    if (fact.creates.empty()) return false;
    const CoinLookup first = archive_.coins().at(fact.creates.front(), tip, archive_.blocks());
    return first.state != CoinState::unknown;
}

Refusal Mempool::refusal_for(const TransactionFact& fact, BlockIndex tip,
                             Rejection rejection) const {
    if (rejection.reason != Reason::unknown_coin) return Invalid{std::move(rejection)};
    const PoolView view{archive_, graph_, tip};
    MissingParents missing;
    for (const CoinIndex coin : fact.spends) {
        if (view.at(coin).state == CoinState::unknown) missing.coins.push_back(coin);
    }
    return missing;
}

std::optional<Refusal> Mempool::conflict_of(TransactionIndex payment,
                                            const TransactionFact& fact) const {
    if (const auto repeated = holder_of_an_id(fact)) return *repeated;
    for (const CoinIndex coin : fact.spends) {
        const auto held = graph_.rival(payment, coin);
        if (!held) continue;
        if (archive_.transactions()[*held].id == fact.id) return AlreadyHeld{};
        return Conflict{*held, coin};
    }
    return std::nullopt;
}

/// Finds a held payment that uses an id of this one, and is no copy of it with other signatures.
std::optional<Conflict> Mempool::holder_of_an_id(const TransactionFact& fact) const {
    if (!archive_.parameters().currency) return std::nullopt;
    for (const CoinIndex coin : fact.creates) {
        const auto held = graph_.creator(coin);
        if (held && archive_.transactions()[*held].id != fact.id) return Conflict{*held, coin};
    }
    return std::nullopt;
}

std::optional<Refusal> Mempool::fee_refusal(const TransactionFact& fact, Amount fee) const {
    const Amount required = required_fee(fact.bytes, limits_.fee_per_kilobyte_min);
    if (fee < required) return FeeTooLow{fee, required};
    if (limits_.dust_limit > Amount{}) {
        for (const Output& output : fact.transaction.outputs)
            if (output.amount > Amount{} && output.amount < limits_.dust_limit)
                return Dust{output.amount, limits_.dust_limit};
    }
    if (floor_ && !floor_->pays_less_than({fee.value, fact.bytes})) return PoolFull{{}};
    return std::nullopt;
}

bool Mempool::chain_too_long(const TransactionFact& fact) const {
    std::vector<TransactionIndex> parents;
    for (const CoinIndex coin : fact.spends)
        if (const auto parent = graph_.creator(coin)) parents.push_back(*parent);
    if (parents.empty() && limits_.ancestors_max > 0) return false;
    const auto ancestors = [&](TransactionIndex payment) {
        return graph_.ancestors(payment, limits_.ancestors_max);
    };
    const auto descendants = [&](TransactionIndex payment) {
        return graph_.descendants(payment, limits_.descendants_max);
    };
    return !is_within_chain_limits(parents, limits_, ancestors, descendants);
}

std::vector<TransactionIndex> Mempool::adopt_orphans(std::vector<CoinIndex> created, BlockIndex tip,
                                                     std::vector<RefusedOrphan>& refused) {
    std::vector<TransactionIndex> adopted;
    while (!orphans_.empty() && !created.empty()) {
        std::vector<CoinIndex> created_next;
        for (const TransactionIndex orphan : orphans_.take_waiting_for(created)) {
            if (auto fee = admit(orphan, tip, Origin::offered); !fee) {
                if (!is_orphan(orphan)) refused.push_back({orphan, std::move(fee).error()});
                continue;
            }
            adopted.push_back(orphan);
            const auto& creates = archive_.transactions()[orphan].creates;
            created_next.insert(created_next.end(), creates.begin(), creates.end());
        }
        created = std::move(created_next);
    }
    return adopted;
}

}  // namespace bezant
