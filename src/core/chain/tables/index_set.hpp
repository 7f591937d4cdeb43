// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/prefetch.hpp"

namespace bezant {

/// A set of dense indices that is small when nearly all low indices are in it. Memory: one bit for
/// each index; but where nearly all are in the set, 8 bytes for each run of those that are not.
class IndexSet {
public:
    /// Adds the index, and returns whether it is new.
    bool insert(std::uint32_t index) {
        if (contains(index)) return false;
        insert_new(index);
        return true;
    }
    [[nodiscard]] bool contains(std::uint32_t index) const {
        if (index < base()) return contains_below_base(index);
        const std::uint32_t word = index / word_bits - base_words_;
        return word < words_.size() && (words_[word] >> (index % word_bits) & 1U) != 0;
    }
    /// Prefetches the bits of the highest indices.
    void prefetch_newest() const {
        if (!words_.empty()) prefetch(&words_.back());
    }
    [[nodiscard]] std::size_t count() const { return count_; }
    void erase(std::uint32_t index);
    [[nodiscard]] std::size_t memory_bytes() const;

private:
    /// The indices from `begin` to `end` - 1, which are not in the set.
    struct Run {
        std::uint32_t begin = 0;
        std::uint32_t end = 0;
    };
    using Word = std::uint64_t;

    [[nodiscard]] std::uint32_t base() const { return base_words_ * word_bits; }
    [[nodiscard]] std::vector<Run>::const_iterator run_ending_after(std::uint32_t index) const;
    [[nodiscard]] bool contains_below_base(std::uint32_t index) const;
    void insert_new(std::uint32_t index);
    void insert_below_base(std::uint32_t index);
    void erase_below_base(std::uint32_t index);
    static void append_absent(Run run, std::vector<Run>& runs);
    [[nodiscard]] std::vector<Run> runs_of_block(std::size_t first_word) const;
    void drop_full_blocks();

    static constexpr std::uint32_t word_bits = 64;

    std::vector<Run> absent_;  ///< runs below base(), in order, none touching the next
    std::vector<Word> words_;  ///< one bit for each index from base() on
    std::uint32_t base_words_ = 0;
    std::size_t count_ = 0;
};

}  // namespace bezant
