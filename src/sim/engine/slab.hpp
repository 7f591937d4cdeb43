// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "core/base/prefetch.hpp"

namespace bezant::sim {

/// Storage for values whose slots are reused. It allocates memory only when it holds more values
/// than ever before. A value does not move until its slot is given back.
template <class Value>
class Slab {
public:
    using Slot = std::uint32_t;

    /// Returns a free slot. It still holds the value that was there before.
    Slot take() {
        if (free_.empty()) grow();
        const Slot slot = free_.back();
        free_.pop_back();
        return slot;
    }

    void give_back(Slot slot) {
        free_.push_back(slot);
        if (--until_sorting_ == 0) prefer_low_slots();
    }

    [[nodiscard]] Value& operator[](Slot slot) {
        return (*chunks_[slot / chunk_size])[slot % chunk_size].value;
    }
    [[nodiscard]] const Value& operator[](Slot slot) const {
        return (*chunks_[slot / chunk_size])[slot % chunk_size].value;
    }

    /// Prefetches a value into the processor's cache.
    void prefetch_value(Slot slot) const {
        prefetch(&(*chunks_[slot / chunk_size])[slot % chunk_size]);
    }

private:
    static constexpr Slot chunk_size = 1024;
    /// A value that is longer than a cache line begins with one, so that it lies in as few as
    /// possible.
    struct alignas(sizeof(Value) > cache_line_bytes ? cache_line_bytes
                                                    : alignof(Value)) AlignedValue {
        Value value{};
    };
    using Chunk = std::array<AlignedValue, chunk_size>;

    /// After a burst, the few slots in use would stay scattered over many pages of memory. Sorting
    /// is so rare that it costs less than a comparison for each use of a slot.
    [[gnu::noinline]] void prefer_low_slots() {
        constexpr std::size_t uses_per_slot = 64;
        std::ranges::sort(free_, std::greater{});
        until_sorting_ = uses_per_slot * chunks_.size() * chunk_size;
    }

    [[gnu::noinline]] void grow() {
        const auto first = static_cast<Slot>(chunks_.size() * chunk_size);
        chunks_.push_back(std::make_unique<Chunk>());
        for (Slot i = chunk_size; i-- > 0;) free_.push_back(first + i);
    }

    std::vector<std::unique_ptr<Chunk>> chunks_;
    std::vector<Slot> free_;
    std::size_t until_sorting_ = chunk_size;  ///< slots to be given back
};

}  // namespace bezant::sim
