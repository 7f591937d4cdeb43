// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <type_traits>
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/prefetch.hpp"

namespace bezant {

/// A map whose keys are dense indices. Values lie in pages of 32, so those with neighbouring
/// indices are neighbours in memory, and each is found in two steps, without hashing. It suits
/// indices that are added in order and stay within some range while they are in use. Values do not
/// move until they are erased. A default value must own nothing.
///
/// The newest indices are used most, so the map itself says where the last page is and which of its
/// values exist.
///
/// Memory: all pages that are not empty, up to two empty ones, and a table with 16 bytes a page,
/// which is about twice as long as the widest range of indices that was in use.
template <class Index, class Value>
class DenseMap {
public:
    [[nodiscard]] const Value* find(Index index) const { return value_of(index); }
    [[nodiscard]] Value* find(Index index) { return value_of(index); }
    [[nodiscard]] bool contains(Index index) const {
        const Page* page = page_of(index);
        return page != nullptr && page->has(index);
    }

    /// The value at this index, which must exist.
    [[nodiscard, gnu::always_inline]] const Value& operator[](Index index) const {
        return known(index);
    }
    [[nodiscard]] Value& operator[](Index index) { return known(index); }

    /// Prefetches the slot of the value, whether it exists or not.
    void prefetch_entry(Index index) const {
        const Page* page = page_of(index);
        if (page != nullptr && page->values) prefetch(&page->value(index));
    }

    /// Adds a value and returns its address; nullptr if there is one at this index already.
    Value* emplace(Index index, Value value) {
        Page* found = page_of(index);
        Page& page = found != nullptr && found->values ? *found : make_page(index);
        if (page.has(index)) return nullptr;
        page.filled |= bit_of(index);
        ++size_;
        // The empty value there owns nothing, and an assignment would wait to read it.
        return std::construct_at(&page.value(index), std::move(value));
    }

    /// Removes the value, and returns whether there was one.
    bool erase(Index index) {
        Page* page = page_of(index);
        if (page == nullptr || !page->has(index)) return false;
        if constexpr (!std::is_trivially_destructible_v<Value>) page->value(index) = Value{};
        page->filled &= ~bit_of(index);
        --size_;
        if (page->filled == 0 && page != &last_) drop_page(*page);
        return true;
    }

    void clear() { *this = {}; }

    [[nodiscard]] std::size_t size() const { return size_; }
    [[nodiscard]] bool empty() const { return size_ == 0; }

    /// Calls `function(index, value)` for each value, in the order of the indices. It must not add
    /// or erase values.
    template <class Function>
    void for_each(const Function& function) const {
        visit([&](Index index, const Value& value) { function(index, value); });
    }
    template <class Function>
    void for_each(const Function& function) {
        visit(function);
    }

    /// Bytes of memory, without what the values own.
    [[nodiscard]] std::size_t memory_bytes() const {
        std::size_t held = (spare_ ? 1U : 0U) + (last_.values ? 1U : 0U);
        for (const Page& page : earlier_) held += page.values ? 1U : 0U;
        return held * sizeof(Values) + earlier_.capacity() * sizeof(Page);
    }

private:
    static constexpr std::uint32_t page_values = 32;

    [[nodiscard]] static constexpr std::uint32_t bit_of(Index index) {
        return 1U << index.value % page_values;
    }

    using Values = std::array<Value, page_values>;

    struct Page {
        std::unique_ptr<Values> values;  ///< may be null if none exists
        std::uint32_t filled = 0;        ///< one bit for each value that exists

        [[nodiscard]] bool has(Index index) const { return (filled & bit_of(index)) != 0; }
        [[nodiscard]] Value& value(Index index) const {
            return (*values)[index.value % page_values];
        }
    };

    // For an index after the last page, the difference wraps around to a page before the first.
    [[nodiscard, gnu::always_inline]] static auto* page_in(auto& map, Index index) {
        const std::uint32_t back = map.last_number_ - index.value / page_values;
        if (back == 0) return &map.last_;
        return back <= map.earlier_.size() ? &map.earlier_[map.earlier_.size() - back] : nullptr;
    }
    [[nodiscard]] const Page* page_of(Index index) const { return page_in(*this, index); }
    [[nodiscard]] Page* page_of(Index index) { return page_in(*this, index); }

    [[nodiscard, gnu::always_inline]] Value* value_of(Index index) const {
        const Page* page = page_of(index);
        return page != nullptr && page->has(index) ? &page->value(index) : nullptr;
    }

    [[nodiscard, gnu::always_inline]] Value& known(Index index) const {
        Value* value = value_of(index);
        CHECK(value != nullptr, "only indices in use are read");
        return *value;
    }

    [[nodiscard]] std::uint32_t first_number() const {
        return last_number_ - static_cast<std::uint32_t>(earlier_.size());
    }

    template <class Function>
    void visit(const Function& function) const {
        for (std::uint32_t at = 0; at <= earlier_.size(); ++at) {
            const Page& page = at < earlier_.size() ? earlier_[at] : last_;
            const std::uint32_t first = (first_number() + at) * page_values;
            for (std::uint32_t left = page.filled; left != 0; left &= left - 1) {
                const Index index{first + static_cast<std::uint32_t>(std::countr_zero(left))};
                function(index, page.value(index));
            }
        }
    }

    [[gnu::noinline]] Page& make_page(Index index) {
        const std::uint32_t number = index.value / page_values;
        if (size_ == 0) {
            earlier_.clear();
            last_number_ = number;
        }
        if (number > last_number_) extend_back_to(number);
        if (number < first_number()) extend_front_to(number);
        Page& page = *page_of(index);
        if (!page.values) page.values = spare_ ? std::move(spare_) : std::make_unique<Values>();
        return page;
    }

    void extend_back_to(std::uint32_t number) {
        if (number - first_number() > earlier_.capacity()) trim_front();
        const std::size_t position = earlier_.size();
        earlier_.resize(number - first_number());
        if (last_.filled != 0) std::swap(earlier_[position], last_);
        last_number_ = number;
    }

    void extend_front_to(std::uint32_t number) {
        const std::size_t room = std::min<std::size_t>(number, earlier_.size() / 2);
        std::vector<Page> longer(last_number_ - number + room);
        std::ranges::move_backward(earlier_, longer.end());
        earlier_ = std::move(longer);
    }

    [[gnu::noinline]] void drop_page(Page& page) { spare_ = std::move(page.values); }

    /// Removes the empty pages at the front. It leaves room at the back, so that it is rarely
    /// needed and costs O(1) for each page.
    void trim_front() {
        const auto is_used = [](const Page& each) { return each.filled != 0; };
        earlier_.erase(earlier_.begin(), std::ranges::find_if(earlier_, is_used));
        if (4 * earlier_.size() > 3 * earlier_.capacity()) earlier_.reserve(2 * earlier_.size());
    }

    Page last_;
    std::uint32_t last_number_ = 0;
    std::uint32_t size_ = 0;
    std::vector<Page> earlier_;      ///< the pages just before the last
    std::unique_ptr<Values> spare_;  ///< of the page that was dropped last, to be reused
};

}  // namespace bezant
