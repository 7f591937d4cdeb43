// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <string>

namespace bezant::store {

// RocksDB does not record which logs a store has, and opens a store without them. So two kinds of
// marks record it:
// - NUMBER.expected is created after NUMBER.log and before the first write to it. It is empty
//   until the log has data on the disk, and then has one byte.
// - MANIFEST-NUMBER.closed says that the tables of this manifest contain all data.
// Losing a mark loses no data. A mark is harmless if it stays behind, as it does after a run of a
// program that does not know it: RocksDB skips old logs, and begins a new manifest at each start.

/// Returns the path of the manifest that the file CURRENT names.
[[nodiscard]] std::filesystem::path manifest_of(const std::string& folder);

[[nodiscard]] bool is_log(const std::filesystem::path& file);
[[nodiscard]] bool is_log_mark(const std::filesystem::path& file);
/// Returns the path of the mark of this log.
[[nodiscard]] std::filesystem::path mark_of_log(std::filesystem::path log);
/// Returns the path of the log that this mark stands for.
[[nodiscard]] std::filesystem::path log_of_mark(std::filesystem::path mark);

/// Returns whether the store was closed with all its data in tables, so that it needs no log.
[[nodiscard]] bool is_marked_closed(const std::string& folder);
/// Records that the store needs no log, and removes the empty ones. It must not be open. If this
/// fails, the logs stay expected.
void mark_closed(const std::string& folder);
/// Removes what `mark_closed` has recorded.
void mark_open(const std::string& folder);

}  // namespace bezant::store
