// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <numeric>
#include <span>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/prefetch.hpp"

namespace bezant::sim {

/// The times of a *tick* differ only in the lowest 12 bits: it lasts about 4 ms.
inline constexpr unsigned tick_bits = 12;

/// Sorts keys of which each is at most a few positions away from its own.
template <class Key>
void sort_by_insertion(std::span<Key> keys) {
    for (std::size_t next = 1; next < keys.size(); ++next) {
        if (!(keys[next] < keys[next - 1])) continue;
        const Key key = keys[next];
        std::size_t at = next;
        for (; at > 0 && key < keys[at - 1]; --at) keys[at] = keys[at - 1];
        keys[at] = key;
    }
}

/// Sorts `sorted`, which is a copy of `keys`. All must belong to one tick, and be ordered first by
/// their `microseconds()`. A counting sort by time does nearly all the work, so it takes linear
/// time unless many keys have about the same time; then O(n log n). The benchmark relay-10000 takes
/// 1.17 times as long with std::sort (Zen 3).
template <class Key>
void sort_tick(std::span<const Key> keys, std::span<Key> sorted) {
    constexpr std::size_t few = 6;
    constexpr std::uint32_t crowd = 32;
    if (keys.size() <= few) return sort_by_insertion(sorted);

    const unsigned bits =
        std::min<unsigned>(tick_bits, static_cast<std::uint8_t>(std::bit_width(2 * keys.size())));
    std::array<std::uint32_t, 1U << tick_bits> room;
    const auto bins = std::span{room}.first(std::size_t{1} << bits);
    const auto bin_of = [&](const Key& key) -> std::uint32_t& {
        return bins[key.microseconds() % room.size() >> (tick_bits - bits)];
    };
    std::ranges::fill(bins, 0U);
    for (const Key& key : keys)
        if (++bin_of(key) > crowd) return std::sort(sorted.begin(), sorted.end());
    std::exclusive_scan(bins.begin(), bins.end(), bins.begin(), 0U);
    for (const Key& key : keys) sorted[bin_of(key)++] = key;
    sort_by_insertion(sorted);
}

/// A priority queue for keys that are never earlier than the last one popped: a radix heap (Ahuja,
/// Mehlhorn, Orlin, Tarjan 1990) of ticks, with digits of six bits.
///
/// Keys lie in unsorted buckets, by the highest digit in which their tick differs from a base, and
/// by the value of that digit. A bucket of the lowest digit is one tick, and is sorted when it is
/// the first. The keys of any other first bucket move to buckets of lower digits. Unlike a binary
/// heap it reads memory in order. The benchmark relay-10000 takes 1.4 times as long with a binary
/// heap (Zen 3).
///
/// Keys must be ordered by `<`, first by their `microseconds()`.
template <class Key>
class RadixHeap {
public:
    /// Keeps at least `ahead` keys sorted for `sorted()`, if that many are due within 16 ms.
    explicit RadixHeap(std::size_t ahead = 0) : ahead_(ahead) {}

    [[gnu::always_inline]] void push(const Key& key) {
        CHECK(key.microseconds() >= last_, "time does not go back");
        ++size_;
        const std::uint64_t tick = tick_of(key);
        const bool is_late = tick < sorted_until_;
        // With push_back the key would be built on the stack, and copying it from there stalls.
        (is_late ? late_ : bucket_for(tick)).emplace_back() = key;
        if (is_late) std::ranges::push_heap(late_, is_later);
    }

    [[nodiscard]] bool empty() const { return size_ == 0; }
    [[nodiscard]] std::size_t size() const { return size_; }

    /// Removes and returns the first key; there must be one.
    Key pop() {
        CHECK(size_ != 0, "an empty heap has no first key");
        if (sorted().size() <= ahead_) sort_more();
        const bool is_late = !late_.empty() && (sorted().empty() || late_.front() < run_[next_]);
        const Key key = is_late ? pop_late() : run_[next_++];
        --size_;
        last_ = key.microseconds();
        return key;
    }

    /// The next keys in their order, without those that were added after their tick was sorted.
    [[nodiscard]] std::span<const Key> sorted() const { return std::span{run_}.subspan(next_); }

    /// Calls `function` with every key, in no order.
    template <class Function>
    void for_each(const Function& function) const {
        for (const Key& key : sorted()) function(key);
        for (const Key& key : late_) function(key);
        for (const auto& by_value : buckets_)
            for (const std::vector<Key>& bucket : by_value)
                for (const Key& key : bucket) function(key);
    }

private:
    static constexpr unsigned digit_bits = 6;
    static constexpr unsigned digit_values = 1U << digit_bits;
    static constexpr unsigned digits = (64 - tick_bits + digit_bits - 1) / digit_bits;
    /// Sorting further ahead would send too many new keys to the slower binary heap.
    static constexpr std::uint64_t ticks_ahead_max = 4;
    static constexpr auto is_later = [](const Key& left, const Key& right) { return right < left; };

    [[nodiscard]] static std::uint64_t tick_of(const Key& key) {
        return key.microseconds() >> tick_bits;
    }

    /// Returns the bucket to which the caller adds a key of this tick.
    [[gnu::always_inline]] std::vector<Key>& bucket_for(std::uint64_t tick) {
        const auto digit =
            static_cast<unsigned>(std::bit_width((tick ^ base_) | 1U) - 1) / digit_bits;
        const auto value = static_cast<unsigned>(tick >> (digit * digit_bits)) % digit_values;
        std::vector<Key>& bucket = buckets_[digit][value];
        filled_[digit] |= std::uint64_t{1} << value;
        constexpr std::size_t margin = cache_line_bytes / sizeof(Key);
        if (bucket.capacity() - bucket.size() > margin)
            prefetch_line(bucket.data() + bucket.size() + margin);
        return bucket;
    }

    [[gnu::noinline]] Key pop_late() {
        std::ranges::pop_heap(late_, is_later);
        const Key key = late_.back();
        late_.pop_back();
        return key;
    }

    /// Empties the first buckets until the next key is known, and `ahead_` more if they are near.
    [[gnu::noinline]] void sort_more() {
        while (sorted().size() <= ahead_ && sorted().size() + late_.size() < size_) {
            unsigned digit = 0;
            while (filled_[digit] == 0) ++digit;
            std::vector<Key>& bucket =
                buckets_[digit][static_cast<unsigned>(std::countr_zero(filled_[digit]))];
            const unsigned shift = digit * digit_bits;
            const std::uint64_t begin = tick_of(bucket.front()) >> shift << shift;
            const bool knows_next = !sorted().empty() || !late_.empty();
            if (knows_next && begin > (last_ >> tick_bits) + ticks_ahead_max) return;
            filled_[digit] &= filled_[digit] - 1;
            base_ = sorted_until_ = begin;
            if (digit == 0) {
                add_to_run(bucket);
            } else {
                spread(bucket, digit);
            }
        }
    }

    void add_to_run(std::vector<Key>& tick) {
        if (next_ >= 4 * sorted().size()) {
            run_.erase(run_.begin(), run_.begin() + static_cast<std::ptrdiff_t>(next_));
            next_ = 0;
        }
        run_.insert(run_.end(), tick.begin(), tick.end());
        sort_tick<Key>(tick, std::span{run_}.last(tick.size()));
        tick.clear();
        ++sorted_until_;
    }

    /// Moves keys to buckets of lower digits. A bucket of a high digit is rarely used and may have
    /// held all keys, so it frees its memory.
    void spread(std::vector<Key>& bucket, unsigned digit) {
        for (const Key& key : bucket) bucket_for(tick_of(key)).push_back(key);
        bucket.clear();
        if (digit > 1) bucket.shrink_to_fit();
    }

    std::vector<Key> run_;  ///< sorted; those before next_ are popped
    std::size_t next_ = 0;
    std::vector<Key> late_;  ///< a binary heap of keys that came after their tick was sorted
    std::size_t ahead_;
    std::uint64_t base_ = 0;          ///< the tick by which keys are put into buckets
    std::uint64_t sorted_until_ = 0;  ///< the buckets have all keys from this tick on
    std::uint64_t last_ = 0;          ///< time of the last key popped
    std::size_t size_ = 0;
    std::array<std::uint64_t, digits> filled_{};  ///< by digit; bit i: bucket i has keys
    std::array<std::array<std::vector<Key>, digit_values>, digits> buckets_;
};

}  // namespace bezant::sim
