// SPDX-License-Identifier: Apache-2.0
#include "node/serving/pool_index.hpp"

#include <algorithm>

#include "wallet/light/messages.hpp"

namespace bezant::serving {

std::map<PublicKeyHash, std::uint64_t> ranks_by_owner(const Transaction& payment) {
    std::map<PublicKeyHash, std::uint64_t> ranks;
    for (const Output& output : payment.outputs)
        if (output.amount > Amount{})
            ranks.try_emplace(output.owner, UINT64_MAX).first->second -= output.amount.value;
    for (const Input& input : payment.inputs) ranks[public_key_hash(input.public_key)] = 0;
    return ranks;
}

std::vector<PublicKeyHash> PoolIndex::add(TransactionIndex payment) {
    const PoolEntry* const held = pool_.entry(payment);
    if (held == nullptr || !is_filled_) return {};
    std::vector<PublicKeyHash> owners;
    for (const auto& [owner, rank] : ranks_by_owner(archive_.transactions()[payment].transaction)) {
        entries_.insert({owner, rank, held->sequence, payment});
        owners.push_back(owner);
    }
    sweep(3 * owners.size());
    return owners;
}

void PoolIndex::reset() {
    entries_.clear();
    is_filled_ = false;
}

// The index of a payment that has left may belong to another one by now.
bool PoolIndex::is_held(const Entry& entry) const {
    const PoolEntry* const held = pool_.entry(entry.payment);
    return held != nullptr && held->sequence == entry.sequence;
}

void PoolIndex::sweep(std::size_t count) {
    auto next = entries_.lower_bound(swept_);
    for (; count > 0 && next != entries_.end(); --count)
        next = is_held(*next) ? std::next(next) : entries_.erase(next);
    swept_ = next == entries_.end() ? Entry{} : *next;
}

void PoolIndex::gather(const PublicKeyHash& owner, std::vector<Entry>& found) {
    const std::size_t size_max = found.size() + light::waiting_max;
    auto next = entries_.lower_bound({.owner = owner});
    while (next != entries_.end() && next->owner == owner && found.size() < size_max) {
        if (is_held(*next)) {
            found.push_back(*next++);
        } else {
            next = entries_.erase(next);
        }
    }
}

// This runs before a request has its turn, so it looks at only one entry of each owner.
bool PoolIndex::concerns(std::span<const PublicKeyHash> owners) const {
    return std::ranges::any_of(owners, [&](const PublicKeyHash& owner) {
        const auto next = entries_.lower_bound({.owner = owner});
        return next != entries_.end() && next->owner == owner && is_held(*next);
    });
}

std::vector<TransactionIndex> PoolIndex::find(std::span<const PublicKeyHash> owners) {
    if (!std::exchange(is_filled_, true)) {
        for (const TransactionIndex payment : pool_.payments()) add(payment);
    }
    std::vector<Entry> found;
    for (const PublicKeyHash& owner : owners) gather(owner, found);
    std::ranges::sort(found, {},
                      [](const Entry& each) { return std::pair{each.rank, each.sequence}; });
    std::map<std::uint64_t, TransactionIndex> chosen;
    std::size_t room = light::reply_bytes_max / 2;
    for (const Entry& entry : found) {
        const std::size_t bytes = archive_.transactions()[entry.payment].bytes;
        if (bytes <= room && chosen.emplace(entry.sequence, entry.payment).second) room -= bytes;
        if (chosen.size() == light::waiting_max) break;
    }
    std::vector<TransactionIndex> payments;
    payments.reserve(chosen.size());
    for (const auto& [sequence, payment] : chosen) payments.push_back(payment);
    return payments;
}

}  // namespace bezant::serving
