// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/compact_block.hpp"

#include <algorithm>
#include <numeric>

#include "core/base/check.hpp"
#include "core/crypto/hash.hpp"
#include "core/ledger/codec.hpp"

namespace bezant {

namespace {

constexpr ShortId short_id_mask = (ShortId{1} << 48U) - 1;

ShortHashKey key_for(const BlockHeader& header, std::uint64_t nonce) {
    Bytes bytes = encoded(header);
    Encoder{bytes}.u64(nonce);
    return ShortHashKey::from(sha256(bytes).view().first<ShortHashKey::size_bytes>());
}

}  // namespace

ShortIds::ShortIds(const BlockHeader& header, std::uint64_t nonce) : key_(key_for(header, nonce)) {}

ShortId ShortIds::of(const FullTransactionId& full_id) const {
    return short_hash(key_, full_id.view()) & short_id_mask;
}

CompactBlock make_compact_block(const Archive& archive, BlockIndex block, std::uint64_t nonce) {
    const auto body = archive.body(block);
    const TransactionTable& transactions = archive.transactions();
    const ShortIds ids{archive.blocks()[block].header, nonce};
    CompactBlock message{.block = block, .nonce = nonce, .short_ids = {}, .prefilled = {}};
    message.prefilled.push_back(
        {.position = 0, .transaction = transactions[body.front()].transaction});
    message.short_ids.reserve(body.size() - 1);
    for (const TransactionIndex payment : body.subspan(1))
        message.short_ids.push_back(ids.of(transactions[payment].full_id));
    return message;
}

bool is_well_formed(const CompactBlock& message) {
    const auto& prefilled = message.prefilled;
    const bool in_order =
        std::ranges::adjacent_find(prefilled, [](const Prefilled& left, const Prefilled& right) {
            return left.position >= right.position;
        }) == prefilled.end();
    return in_order && !prefilled.empty() && prefilled.front().position == 0 &&
           prefilled.back().position < message.short_ids.size() + prefilled.size() &&
           std::ranges::all_of(
               message.short_ids, [](ShortId id) { return (id & ~short_id_mask) == 0; });
}

PartialBlock::PartialBlock(const BlockHeader& header, const CompactBlock& message)
    : block_(message.block), short_ids_(header, message.nonce) {
    CHECK(is_well_formed(message), "the message was checked to be well formed");
    parts_.resize(message.short_ids.size() + message.prefilled.size(), no_transaction);
    for (const Prefilled& each : message.prefilled) parts_[each.position] = each.transaction;
    name_slots(message);
    mark_equal_ids();
    find_buckets();
}

void PartialBlock::name_slots(const CompactBlock& message) {
    slots_.reserve(message.short_ids.size());
    auto prefilled = message.prefilled.begin();
    for (std::uint32_t position = 0; position < parts_.size(); ++position) {
        if (prefilled != message.prefilled.end() && prefilled->position == position) {
            ++prefilled;
            continue;
        }
        slots_.push_back({.id = message.short_ids[slots_.size()], .position = position});
    }
    std::ranges::sort(slots_, {},
                      [](const Slot& slot) { return std::pair{slot.id, slot.position}; });
}

void PartialBlock::mark_equal_ids() {
    for (std::size_t i = 1; i < slots_.size(); ++i) {
        if (slots_[i - 1].id == slots_[i].id)
            slots_[i - 1].state = slots_[i].state = State::ambiguous;
    }
}

std::size_t PartialBlock::bucket_of(ShortId id) const {
    return ((id & short_id_mask) >> 16U) * (bucket_starts_.size() - 1) >> 32U;
}

void PartialBlock::find_buckets() {
    bucket_starts_.resize(slots_.size() + 2);
    for (const Slot& slot : slots_) ++bucket_starts_[bucket_of(slot.id) + 1];
    std::partial_sum(bucket_starts_.begin(), bucket_starts_.end(), bucket_starts_.begin());
}

void PartialBlock::offer(TransactionIndex payment, ShortId id) {
    const auto begin = slots_.begin() + static_cast<std::ptrdiff_t>(bucket_starts_[bucket_of(id)]);
    const auto end =
        slots_.begin() + static_cast<std::ptrdiff_t>(bucket_starts_[bucket_of(id) + 1]);
    const auto slot = std::ranges::lower_bound(begin, end, id, {}, &Slot::id);
    if (slot == end || slot->id != id) return;
    BodyPart& part = parts_[slot->position];
    if (slot->state == State::empty) {
        slot->state = State::guessed;
        part = payment;
        ++guesses_;
    } else if (slot->state == State::guessed && part != BodyPart{payment}) {
        slot->state = State::ambiguous;
        --guesses_;
    }
}

std::vector<std::uint32_t> PartialBlock::missing() const {
    std::vector<std::uint32_t> positions;
    for (const Slot& slot : slots_) {
        if (slot.is_missing()) positions.push_back(slot.position);
    }
    std::ranges::sort(positions);
    return positions;
}

std::vector<PartialBlock::Slot*> PartialBlock::missing_slots() {
    std::vector<Slot*> missing;
    for (Slot& slot : slots_) {
        if (slot.is_missing()) missing.push_back(&slot);
    }
    std::ranges::sort(missing, {}, &Slot::position);
    return missing;
}

bool PartialBlock::fill(std::span<const Transaction> transactions) {
    const std::vector<Slot*> slots = missing_slots();
    if (transactions.size() != slots.size()) return false;
    for (std::size_t i = 0; i < slots.size(); ++i) {
        if (short_ids_.of(full_transaction_id(transactions[i])) != slots[i]->id) return false;
    }
    for (std::size_t i = 0; i < slots.size(); ++i) {
        parts_[slots[i]->position] = transactions[i];
        slots[i]->state = State::sent;
    }
    return true;
}

std::size_t PartialBlock::memory_bytes() const {
    std::size_t bytes = sizeof(*this) + parts_.capacity() * sizeof(BodyPart) +
                        slots_.capacity() * sizeof(Slot) +
                        bucket_starts_.capacity() * sizeof(std::uint32_t);
    for (const BodyPart& part : parts_) {
        if (const auto* sent = std::get_if<Transaction>(&part))
            bytes +=
                sent->inputs.capacity() * sizeof(Input) + sent->outputs.capacity() * sizeof(Output);
    }
    return bytes;
}

}  // namespace bezant
