// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/frequent_keys.hpp"

#include <gtest/gtest.h>

#include "core/crypto/signatures/multiples.hpp"

namespace bezant {
namespace {

/// Returns bytes that differ for each number. About half of them are points of the curve.
PublicKey numbered_bytes(std::size_t number) {
    return PublicKey{{static_cast<Byte>(number), static_cast<Byte>(number >> 8U), 1}};
}

PublicKey numbered_key(std::size_t number) {
    SecretSeed seed;
    std::ranges::copy(numbered_bytes(number).bytes, seed.writable().begin());
    return SigningKey::from_seed(seed).public_key();
}

/// Returns the result of the last use.
const KeyMultiples* count_uses(FrequentKeys& keys, const PublicKey& key, unsigned uses) {
    for (unsigned i = 1; i < uses; ++i) (void)keys.count_use(key);
    return keys.count_use(key);
}

TEST(FrequentKeys, AKeyGetsATableWhenItHasSignedOftenAndKeepsIt) {
    FrequentKeys keys;
    const PublicKey key = numbered_key(0);
    EXPECT_EQ(count_uses(keys, key, FrequentKeys::uses_before_table - 1), nullptr);
    EXPECT_EQ(keys.count_use(numbered_key(1)), nullptr);
    const KeyMultiples* table = keys.count_use(key);
    ASSERT_NE(table, nullptr);
    EXPECT_EQ(table->key, key);
    EXPECT_EQ(keys.count_use(key), table);
}

TEST(FrequentKeys, BytesThatAreNoPointGetNoTable) {
    FrequentKeys keys;
    // RFC 8032, section 5.1.3, finds no x for y = 2.
    EXPECT_EQ(count_uses(keys, PublicKey{{2}}, 2 * FrequentKeys::uses_before_table), nullptr);
}

TEST(FrequentKeys, TablesHaveALimit) {
    static_assert(FrequentKeys::tables_max * sizeof(KeyMultiples) < 7'500'000);
    FrequentKeys keys;
    for (std::size_t i = 0; i < FrequentKeys::tables_max; ++i)
        ASSERT_NE(count_uses(keys, numbered_key(i), FrequentKeys::uses_before_table), nullptr);
    const PublicKey late = numbered_key(FrequentKeys::tables_max);
    EXPECT_EQ(count_uses(keys, late, 2 * FrequentKeys::uses_before_table), nullptr);
    EXPECT_NE(keys.count_use(numbered_key(0)), nullptr);
}

TEST(FrequentKeys, CountsHaveALimit) {
    FrequentKeys keys;
    const PublicKey key = numbered_key(0);
    ASSERT_EQ(count_uses(keys, key, FrequentKeys::uses_before_table - 1), nullptr);
    for (std::size_t i = 0; i < FrequentKeys::counts_max; ++i)
        (void)keys.count_use(numbered_bytes(i));
    EXPECT_EQ(count_uses(keys, key, FrequentKeys::uses_before_table - 1), nullptr);
    EXPECT_NE(keys.count_use(key), nullptr);
}

}  // namespace
}  // namespace bezant
