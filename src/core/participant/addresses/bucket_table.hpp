// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/random.hpp"

namespace bezant {

/// Buckets with a fixed number of slots, each of which holds a number or is free. Allocates memory
/// with the first number.
class BucketTable {
public:
    static constexpr std::uint32_t nothing = UINT32_MAX;

    BucketTable(std::uint32_t buckets, std::uint32_t bucket_slots)
        : buckets_(buckets), bucket_slots_(bucket_slots) {}

    /// Returns `nothing` if the slot is free.
    [[nodiscard]] std::uint32_t at(std::uint32_t slot) const {
        return slots_.empty() ? nothing : slots_[slot];
    }
    /// Fills a slot, which must be free.
    void put(std::uint32_t slot, std::uint32_t number);
    /// Frees a slot, which must be taken.
    void clear(std::uint32_t slot);

    [[nodiscard]] std::size_t size() const { return size_; }
    [[nodiscard]] std::uint32_t buckets() const { return buckets_; }
    [[nodiscard]] std::uint32_t bucket_of(std::uint32_t slot) const { return slot / bucket_slots_; }
    /// Returns how many slots of the bucket are taken.
    [[nodiscard]] std::size_t taken_in(std::uint32_t bucket) const {
        return taken_.empty() ? 0 : taken_[bucket];
    }
    /// Returns the next number from a random position of a random bucket. All buckets with any
    /// number are equally likely. The table must not be empty.
    [[nodiscard]] std::uint32_t draw(Random& random) const;
    [[nodiscard]] std::size_t memory_bytes() const {
        return (slots_.capacity() + taken_.capacity() + used_.capacity()) * sizeof(std::uint32_t);
    }

private:
    std::uint32_t buckets_;
    std::uint32_t bucket_slots_;
    std::size_t size_ = 0;
    std::vector<std::uint32_t> slots_;
    std::vector<std::uint32_t> taken_;  ///< by bucket
    std::vector<std::uint32_t> used_;   ///< the buckets with any number, in no particular order
};

inline void BucketTable::put(std::uint32_t slot, std::uint32_t number) {
    if (slots_.empty()) {
        slots_.assign(std::size_t{buckets_} * bucket_slots_, nothing);
        taken_.assign(buckets_, 0);
    }
    CHECK(slots_[slot] == nothing, "a slot is free before it is filled");
    slots_[slot] = number;
    if (taken_[bucket_of(slot)]++ == 0) used_.push_back(bucket_of(slot));
    ++size_;
}

inline void BucketTable::clear(std::uint32_t slot) {
    CHECK(at(slot) != nothing, "a slot is taken before it is cleared");
    slots_[slot] = nothing;
    if (--taken_[bucket_of(slot)] == 0) std::erase(used_, bucket_of(slot));
    --size_;
}

inline std::uint32_t BucketTable::draw(Random& random) const {
    CHECK(size_ != 0, "the table is not empty");
    const std::size_t bucket = random.pick(used_);
    std::size_t position = random.index_below(bucket_slots_);
    while (slots_[bucket * bucket_slots_ + position] == nothing)
        position = (position + 1) % bucket_slots_;
    return slots_[bucket * bucket_slots_ + position];
}

}  // namespace bezant
