// SPDX-License-Identifier: Apache-2.0
#include "core/base/sorted_pages.hpp"

#include <gtest/gtest.h>

#include <map>

#include "core/base/random.hpp"
#include "tests/seeds.hpp"

namespace bezant {
namespace {

/// A key, and a number that has no part in the order.
using Keyed = std::pair<std::uint64_t, std::uint64_t>;
struct ByKey {
    bool operator()(const Keyed& left, const Keyed& right) const {
        return left.first < right.first;
    }
};

template <std::size_t page_size>
std::vector<Keyed> values_of(const SortedPages<Keyed, ByKey, page_size>& pages) {
    std::vector<Keyed> values;
    pages.for_each([&](const Keyed& value) { values.push_back(value); });
    return values;
}

// The set grows and shrinks in turns, so that pages are split, emptied and filled again.
TEST(SortedPages, AgreesWithTheStandardMap) {
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(30); ++seed) {
        Random random{seed};
        SortedPages<Keyed, ByKey, 8> pages;
        std::map<std::uint64_t, std::uint64_t> twin;
        for (std::uint64_t step = 0; step < 1'600; ++step) {
            const Keyed value{random.below(100), step};
            const bool grows = step / 400 % 2 == 0;
            if (random.below(10) < (grows ? 8U : 1U)) {
                if (twin.insert(value).second) pages.insert(value);
            } else if (const auto known = twin.extract(value.first)) {
                ASSERT_EQ(pages.take(value), Keyed(known.key(), known.mapped())) << seed;
            } else {
                ASSERT_EQ(pages.take(value), std::nullopt) << seed;
            }
            ASSERT_EQ(pages.size(), twin.size()) << seed;
            ASSERT_EQ(values_of(pages), std::vector<Keyed>(twin.begin(), twin.end())) << seed;
        }
    }
}

TEST(SortedPages, ReadingStopsWhenTheReaderHasEnough) {
    SortedPages<Keyed, ByKey, 8> pages;
    for (std::uint64_t key = 0; key < 100; ++key) pages.insert({key, 0});
    int calls = 0;
    pages.read_pages([&](std::span<const Keyed>) { return ++calls < 2; });
    EXPECT_EQ(calls, 2);
}

TEST(SortedPages, MemoryShrinksWithTheValues) {
    constexpr std::uint64_t count = 16'000;
    SortedPages<Keyed, ByKey> pages;
    for (std::uint64_t key = count; key-- > 0;) pages.insert({key, 0});
    const std::size_t full = pages.memory_bytes();
    for (std::uint64_t key = 0; key < count; ++key)
        if (key % 16 != 0) pages.take({key, 0});
    EXPECT_LT(pages.memory_bytes(), full / 3);
    for (std::uint64_t key = 0; key < count; key += 16) pages.take({key, 0});
    EXPECT_LE(pages.memory_bytes(), 32 * sizeof(Keyed));
}

}  // namespace
}  // namespace bezant
