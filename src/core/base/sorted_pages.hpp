// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <vector>

namespace bezant {

/// A sorted set whose values lie side by side in pages. Reading it in order is several times as
/// fast as with std::set, which waits for one node after the other. Inserting and removing cost
/// O(log n), and move the other values of a page.
template <class Value, class Less, std::size_t page_size = 32>
class SortedPages {
public:
    [[nodiscard]] std::size_t size() const { return size_; }

    /// The set must have no equal value.
    void insert(const Value& value) {
        const auto bounded = pages_.lower_bound(value);
        Page& page = bounded == pages_.end() ? last_ : bounded->second;
        page.insert(std::ranges::lower_bound(page, value, Less{}), value);
        ++size_;
        if (page.size() < page_size) return;
        const auto middle = page.begin() + page_size / 2;
        pages_.emplace_hint(bounded, middle[-1], Page(page.begin(), middle));
        page.erase(page.begin(), middle);
    }

    /// Removes the value that is equal to this one, and returns it.
    std::optional<Value> take(const Value& equal) {
        const auto bounded = pages_.lower_bound(equal);
        Page& page = bounded == pages_.end() ? last_ : bounded->second;
        const auto found = std::ranges::lower_bound(page, equal, Less{});
        if (found == page.end() || Less{}(equal, *found)) return std::nullopt;
        const Value value = *found;
        page.erase(found);
        --size_;
        if (bounded != pages_.end()) release_room(bounded);
        return value;
    }

    /// Calls `function` with one page of values after the other, in order, while it returns true.
    void read_pages(auto function) const {
        for (const auto& [bound, page] : pages_)
            if (!function(std::span{page})) return;
        function(std::span{last_});
    }
    /// Calls `function` with each value, in order.
    void for_each(auto function) const {
        read_pages([&](std::span<const Value> page) {
            std::ranges::for_each(page, function);
            return true;
        });
    }

    /// Bytes of memory beside the object itself. O(n).
    [[nodiscard]] std::size_t memory_bytes() const {
        constexpr std::size_t node_bytes = sizeof(typename Pages::value_type) + 4 * sizeof(void*);
        std::size_t room = last_.capacity();
        for (const auto& [bound, page] : pages_) room += page.capacity();
        return room * sizeof(Value) + pages_.size() * node_bytes;
    }

private:
    using Page = std::vector<Value>;
    using Pages = std::map<Value, Page, Less>;

    /// Keeps the memory in proportion to the number of values.
    void release_room(typename Pages::iterator bounded) {
        Page& page = bounded->second;
        if (page.empty()) {
            pages_.erase(bounded);
        } else if (4 * page.size() < page.capacity()) {
            page.shrink_to_fit();
        }
    }

    Pages pages_;  ///< by a bound: no value of the page is above it, and all of later pages are
    Page last_;    ///< the values above all bounds
    std::size_t size_ = 0;
};

}  // namespace bezant
