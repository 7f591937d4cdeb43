// SPDX-License-Identifier: Apache-2.0
#include "cli/show/balance.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace bezant::show {

Statement statement_of(const Holder& holder, const IndexedLedger& ledger) {
    const std::set<PublicKeyHash> owners{holder.owners.begin(), holder.owners.end()};
    Statement statement{.balance = {}, .coins = {}, .history = {}, .key = holder.key};
    for (const auto& indexed : ledger.transactions()) {
        const Transaction& transaction = ledger.transaction(indexed.place);
        Statement::Entry entry{.transaction = indexed, .received = {}, .spent = {}};
        const std::vector<SpentCoin> spent = ledger.spent_by(indexed.place);
        for (std::size_t i = 0; i < spent.size(); ++i) {
            if (!owners.contains(spent[i].coin.output.owner)) continue;
            entry.spent.value += spent[i].coin.output.amount.value;
            if (!statement.key) statement.key = transaction.inputs[i].public_key;
        }
        for (OutPoint coin{indexed.id, 0}; coin.index < transaction.outputs.size(); ++coin.index) {
            const Output& output = transaction.outputs[coin.index];
            if (!owners.contains(output.owner) || output.amount == Amount{}) continue;
            entry.received.value += output.amount.value;
            if (ledger.is_spent(coin)) continue;
            statement.balance.value += output.amount.value;
            statement.coins.push_back({coin, {.output = output, .height = indexed.place.height}});
        }
        if (entry.received != Amount{} || entry.spent != Amount{})
            statement.history.push_back(entry);
    }
    return statement;
}

std::vector<Balance> balances_in(const IndexedLedger& ledger, const Names& names) {
    std::map<PublicKeyHash, Amount> sums;
    for (const Holder& participant : names.participants())
        sums.emplace(participant.owners.front(), Amount{});
    for (const auto& indexed : ledger.transactions()) {
        const std::vector<Output>& outputs = ledger.transaction(indexed.place).outputs;
        for (OutPoint coin{indexed.id, 0}; coin.index < outputs.size(); ++coin.index) {
            const Output& output = outputs[coin.index];
            if (ledger.is_spent(coin) || output.amount == Amount{}) continue;
            const Holder* participant = names.participant_of(output.owner);
            sums[participant != nullptr ? participant->owners.front() : output.owner].value +=
                output.amount.value;
        }
    }
    std::vector<Balance> balances;
    for (const auto& [owner, amount] : sums) balances.push_back({owner, amount});
    std::ranges::stable_sort(balances, std::ranges::greater{}, &Balance::amount);
    return balances;
}

}  // namespace bezant::show
