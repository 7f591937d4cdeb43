// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/chain/held_facts.hpp"
#include "core/chain/tables/fact_tables.hpp"

namespace bezant {

/// Adds to `held` the transactions of all bodies in memory, and the coins that held transactions
/// spend or create. Linear in the transactions in memory.
[[nodiscard]] HeldFacts with_dependencies(const FactTables& facts, HeldFacts held);

/// Marks the payments that are not confirmed after `tip`. Linear in the transactions in memory.
void hold_unconfirmed(const FactTables& facts, BlockIndex tip, HeldFacts& held);

/// Forgets all transactions and coins that are not in `kept`. Their indices are used again. Linear
/// in the transactions and coins in memory.
void forget_all_but(const HeldFacts& kept, FactTables& facts);

/// Forgets the transactions that are not in `kept`, and the coins that they touch, except for those
/// in `kept` or unspent after `tip`. Indices of transactions are not used again. Returns how many
/// payments were forgotten. Linear in the transactions in memory.
std::uint64_t retire_transactions_but(const HeldFacts& kept, BlockIndex tip, FactTables& facts);

}  // namespace bezant
