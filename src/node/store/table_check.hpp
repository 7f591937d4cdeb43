// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <rocksdb/file_system.h>

#include <cstdint>

namespace bezant::store {

/// RocksDB's `format_version` of a store's tables.
inline constexpr std::uint32_t table_version = 5;

/// Returns whether a table of this size has damage at which RocksDB would fail an assertion.
/// RocksDB parses the block of properties before it compares the checksum, and believes a bit that
/// announces a hash index, which that block never has. Other damage is left to RocksDB.
[[nodiscard]] bool has_fatal_damage(const rocksdb::FSRandomAccessFile& table, std::uint64_t bytes);

}  // namespace bezant::store
