// SPDX-License-Identifier: Apache-2.0
#include "node/store/index/indexed_block.hpp"

#include <algorithm>
#include <tuple>

#include "core/base/check.hpp"
#include "core/ledger/reference.hpp"

namespace bezant::store {

namespace {

void add(Amount& sum, Amount amount) {
    const auto result = checked_add(sum, amount);
    CHECK(result, "sums in a valid transaction do not exceed the money supply");
    sum = *result;
}

/// Merges the touches of one transaction and one owner into one.
void merge(std::vector<AddressTouch>& touches) {
    const auto key_of = [](const AddressTouch& touch) {
        return std::tie(touch.owner, touch.position);
    };
    std::ranges::sort(touches, {}, key_of);
    std::size_t kept = 0;
    for (const AddressTouch& touch : touches) {
        if (kept != 0 && key_of(touches[kept - 1]) == key_of(touch)) {
            add(touches[kept - 1].received, touch.received);
            add(touches[kept - 1].spent, touch.spent);
        } else {
            touches[kept++] = touch;
        }
    }
    touches.resize(kept);
}

}  // namespace

IndexedBlock indexed(const ChainStep& step) {
    IndexedBlock block;
    auto spent = step.spent.begin();
    for (std::uint32_t position = 0; position < step.transactions.size(); ++position) {
        const Transaction& transaction = *step.transactions[position];
        const TransactionId& id = block.ids.emplace_back(transaction_id(transaction));
        const bool coinbase = transaction.is_coinbase();
        for (std::size_t i = 0; !coinbase && i < transaction.inputs.size(); ++i, ++spent) {
            const Output& coin = spent->coin.output;
            block.touches.push_back({coin.owner, position, {}, coin.amount});
        }
        for (std::uint32_t i = 0; i < transaction.outputs.size(); ++i) {
            if (is_reference(transaction, i)) continue;
            const Output& output = transaction.outputs[i];
            block.touches.push_back({output.owner, position, output.amount, {}});
            block.created.push_back(
                {{id, i}, {output, step.height, coinbase && step.height > Height{}}});
        }
    }
    CHECK(spent == step.spent.end(), "a block comes with all coins that it spends");
    merge(block.touches);
    return block;
}

AddressEntry entry_after(const AddressEntry& last, const AddressTouch& touch,
                         const TransactionId& id) {
    // A coinbase comes before the payments whose fees it claims, so within a block an address can
    // seem to have the same money twice. The sum is modulo 2^64, and right at the end of the block.
    const Amount balance{last.balance.value + touch.received.value - touch.spent.value};
    return {.id = id,
            .received = touch.received,
            .spent = touch.spent,
            .balance = balance,
            .number = last.number + 1};
}

}  // namespace bezant::store
