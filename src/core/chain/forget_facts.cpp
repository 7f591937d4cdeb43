// SPDX-License-Identifier: Apache-2.0
#include "core/chain/forget_facts.hpp"

#include <vector>

namespace bezant {

namespace {

std::vector<TransactionIndex> transactions_but(const HeldFacts& kept,
                                               const TransactionTable& transactions) {
    std::vector<TransactionIndex> others;
    transactions.for_each_known([&](TransactionIndex index, const TransactionFact&) {
        if (!kept.holds(index)) others.push_back(index);
    });
    return others;
}

void forget_transactions_but(const HeldFacts& kept, FactTables& facts) {
    for (const TransactionIndex index : transactions_but(kept, facts.transactions)) {
        const TransactionFact& fact = facts.transactions[index];
        // Other transactions may go on referring to a coin that this one spends or creates.
        for (const auto* touched : {&fact.creates, &fact.spends})
            for (const CoinIndex coin : *touched)
                if (kept.holds(coin)) facts.coins.lose_transaction(coin, index);
        facts.transactions.forget(index);
    }
}

void forget_coins_but(const HeldFacts& kept, CoinTable& coins) {
    for (std::uint32_t i = 0; i < coins.size(); ++i) {
        const CoinIndex coin{i};
        if (!kept.holds(coin) && coins.is_in_use(coin)) coins.forget(coin);
    }
}

}  // namespace

HeldFacts with_dependencies(const FactTables& facts, HeldFacts held) {
    for (const BlockIndex block : facts.bodies.blocks()) held.hold_all(facts.bodies[block]);
    facts.transactions.for_each_known([&](TransactionIndex index, const TransactionFact& fact) {
        if (!held.holds(index)) return;
        held.hold_all(fact.spends);
        held.hold_all(fact.creates);
    });
    return held;
}

void hold_unconfirmed(const FactTables& facts, BlockIndex tip, HeldFacts& held) {
    const CoinsAtTip coins = facts.coins_at(tip);
    facts.transactions.for_each_known([&](TransactionIndex index, const TransactionFact& fact) {
        if (fact.transaction.is_coinbase()) return;
        // A payment is confirmed if its coins exist.
        const bool confirmed =
            !fact.creates.empty() && coins.at(fact.creates.front()).state != CoinState::unknown;
        if (!confirmed) held.hold(index);
    });
}

void forget_all_but(const HeldFacts& kept, FactTables& facts) {
    forget_transactions_but(kept, facts);
    forget_coins_but(kept, facts.coins);
}

std::uint64_t retire_transactions_but(const HeldFacts& kept, BlockIndex tip, FactTables& facts) {
    std::uint64_t payments = 0;
    const CoinsAtTip coins = facts.coins_at(tip);
    for (const TransactionIndex index : transactions_but(kept, facts.transactions)) {
        const TransactionFact& fact = facts.transactions[index];
        if (!fact.transaction.is_coinbase()) ++payments;
        for (const auto* touched : {&fact.creates, &fact.spends}) {
            for (const CoinIndex coin : *touched) {
                if (kept.holds(coin) || coins.at(coin).state == CoinState::unspent) {
                    facts.coins.lose_transaction(coin, index);
                } else if (facts.coins.is_in_use(coin)) {
                    facts.coins.forget(coin);
                }
            }
        }
        facts.transactions.retire(index);
    }
    return payments;
}

}  // namespace bezant
