// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <rocksdb/options.h>

#include <array>
#include <memory>
#include <optional>
#include <string_view>

#include "node/store/database.hpp"

namespace bezant::store {

/// The families' names in RocksDB, in the order of Family.
inline constexpr std::array<std::string_view, family_count> family_names{
    "default", "blocks", "block_index",       "coins",        "undo",
    "bans",    "wallet", "transaction_index", "address_index"};

/// Returns the family with this name, or nothing if this version does not know it.
[[nodiscard]] std::optional<Family> family_named(std::string_view name);

/// Returns RocksDB's options for a family.
[[nodiscard]] rocksdb::ColumnFamilyOptions family_options(Family family,
                                                          const DatabaseOptions& chosen,
                                                          std::shared_ptr<rocksdb::Cache> cache);

/// Returns RocksDB's options for the whole store.
[[nodiscard]] rocksdb::DBOptions database_options(const DatabaseOptions& chosen);

}  // namespace bezant::store
