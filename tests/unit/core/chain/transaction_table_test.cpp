// SPDX-License-Identifier: Apache-2.0
#include "core/chain/tables/transaction_table.hpp"

#include <gtest/gtest.h>

#include <array>
#include <cstring>
#include <map>

#include "core/base/random.hpp"
#include "core/chain/tables/secret_hash.hpp"
#include "core/crypto/hash.hpp"

namespace bezant {
namespace {

FullTransactionId id_of(std::uint32_t number) {
    std::array<Byte, sizeof(number)> bytes{};
    std::memcpy(bytes.data(), &number, sizeof(number));
    return {sha256(bytes).bytes};
}

TransactionFact fact_of(std::uint32_t number) {
    TransactionFact fact;
    fact.full_id = id_of(number);
    fact.bytes = 10;
    return fact;
}

TEST(TransactionTable, KeepsTheIndexWhenTheContentArrives) {
    TransactionTable table;
    const TransactionIndex named = table.name(id_of(1));
    EXPECT_EQ(table.name(id_of(1)), named);
    EXPECT_FALSE(table.is_known(named));
    EXPECT_EQ(table[named].full_id, id_of(1));
    EXPECT_NE(table.add(fact_of(2)), named);
    EXPECT_EQ(table.add(fact_of(1)), named);
    EXPECT_TRUE(table.is_known(named));
    EXPECT_EQ(table.name(id_of(1)), named);
    EXPECT_EQ(table.size(), 2U);
}

TEST(TransactionTable, ForgetsNamesThatAreNotHeld) {
    TransactionTable table;
    const TransactionIndex known = table.add(fact_of(0));
    const TransactionIndex held = table.name(id_of(1));
    const TransactionIndex other = table.name(id_of(2));
    EXPECT_EQ(table.unknown_count(), 2U);
    HeldFacts facts;
    facts.hold(held);
    table.forget_unknown(facts);
    EXPECT_EQ(table.unknown_count(), 1U);
    EXPECT_EQ(table.find(id_of(0)), known);
    EXPECT_EQ(table.find(id_of(1)), held);
    EXPECT_FALSE(table.find(id_of(2)));
    EXPECT_EQ(table.name(id_of(3)), other) << "the index is used again";
}

// Must also hold for an index that was forgotten and given to another name.
TEST(TransactionTable, KeepsIndicesWhateverElseIsNamedOrForgotten) {
    Random random{7};
    TransactionTable table;
    std::map<std::uint32_t, TransactionIndex> held;
    for (std::uint32_t i = 0; i < 20'000; ++i) {
        const TransactionIndex index = table.name(id_of(i));
        if (random.chance(1, 4)) held.emplace(i, index);
        if (random.chance(1, 2)) {
            table.add(fact_of(i));
            if (!held.contains(i)) table.forget(index);
        }
        if (i % 1'000 != 0) continue;
        HeldFacts facts;
        for (const auto& [number, name] : held) facts.hold(name);
        table.forget_unknown(facts);
    }
    for (const auto& [number, index] : held) {
        ASSERT_EQ(table.find(id_of(number)), index);
        ASSERT_EQ(table[index].full_id, id_of(number));
    }
}

TEST(TransactionTable, CountsTheMemoryOfKnownTransactions) {
    TransactionTable table;
    TransactionFact large = fact_of(1);
    large.transaction.outputs.resize(1'000);
    const std::size_t bytes = memory_bytes_of(large.transaction);
    EXPECT_GT(bytes, 1'000 * sizeof(Output));
    const TransactionIndex index = table.add(std::move(large));
    table.add(fact_of(2));
    EXPECT_EQ(table.known_memory_bytes(), bytes + memory_bytes_of({}));
    table.forget(index);
    EXPECT_EQ(table.known_memory_bytes(), memory_bytes_of({}));
}

TEST(TransactionTable, TellsIdsWithTheSameHashApart) {
    constexpr std::uint64_t secret = 5;
    std::map<std::uint32_t, std::uint32_t> by_hash;
    std::uint32_t first = 0;
    std::uint32_t second = 0;
    while (first == second) {
        const auto hash = static_cast<std::uint32_t>(secret_hash(secret, id_of(++second)));
        first = by_hash.emplace(hash, second).first->second;
    }
    TransactionTable table{secret};
    const TransactionIndex one = table.add(fact_of(first));
    ASSERT_FALSE(table.find(id_of(second)));
    const TransactionIndex other = table.add(fact_of(second));
    EXPECT_EQ(table.find(id_of(second)), other);
    table.forget(other);
    EXPECT_EQ(table.find(id_of(first)), one);
    EXPECT_FALSE(table.find(id_of(second)));
}

TEST(SecretHash, DependsOnTheSecretAndOnEveryByte) {
    const FullTransactionId id = id_of(1);
    EXPECT_NE(secret_hash(1, id), secret_hash(2, id));
    for (std::size_t at = 0; at < id.size(); ++at) {
        FullTransactionId other = id;
        ++other.bytes[at];
        EXPECT_NE(secret_hash(1, id), secret_hash(1, other)) << at;
    }
}

}  // namespace
}  // namespace bezant
