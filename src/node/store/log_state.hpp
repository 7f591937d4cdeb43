// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>

namespace bezant::store {

/// The condition of a RocksDB log, that is, a write-ahead log or a manifest.
enum class LogState : std::uint8_t {
    whole,
    torn,  ///< the last write is incomplete, for example after a loss of power; the rest is intact
    damaged,  ///< there is an error before the last write
};

/// Checks a log up to its end. RocksDB itself stops at the first invalid record, even if others
/// follow, and takes a wrong length near the end for the end. The cost is linear in the size of the
/// file.
[[nodiscard]] LogState state_of_log(const std::string& file);

/// Returns whether a change was written to a write-ahead log, completely or not. The empty write
/// with which RocksDB begins a log after an incomplete one does not count.
[[nodiscard]] bool has_changes(const std::string& file);

}  // namespace bezant::store
