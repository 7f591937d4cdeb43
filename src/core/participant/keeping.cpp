// SPDX-License-Identifier: Apache-2.0
#include "core/participant/keeping.hpp"

#include <map>

namespace bezant {

std::vector<TransactionIndex> parents_first(std::span<const TransactionIndex> payments,
                                            const Archive& archive) {
    std::map<TransactionId, TransactionIndex> unlisted;
    for (const TransactionIndex payment : payments)
        unlisted.emplace(archive.transactions()[payment].id, payment);
    std::vector<TransactionIndex> ordered;
    for (std::vector waiting(payments.rbegin(), payments.rend()); !waiting.empty();) {
        const TransactionIndex payment = waiting.back();
        const TransactionFact& fact = archive.transactions()[payment];
        const std::size_t before = waiting.size();
        for (const Input& input : fact.transaction.inputs)
            if (const auto parent = unlisted.find(input.previous.transaction);
                parent != unlisted.end())
                waiting.push_back(parent->second);
        if (waiting.size() > before) continue;
        if (unlisted.erase(fact.id) > 0) ordered.push_back(payment);
        waiting.pop_back();
    }
    return ordered;
}

}  // namespace bezant
