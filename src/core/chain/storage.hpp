// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/result.hpp"
#include "core/chain/archive.hpp"

namespace bezant {

enum class StorageError : std::uint8_t { write_failed, read_failed, corrupt };

/// Keeps the valid blocks of a participant over a restart, in the order in which they were
/// appended, so that parents come before their children. The participant's driver implements it: as
/// a database, or as a simulated disk that can lose what was not synced.
class Storage {
public:
    Storage() = default;
    Storage(const Storage&) = delete;
    Storage& operator=(const Storage&) = delete;
    virtual ~Storage() = default;

    /// Writes a block, which a crash may lose until the next sync.
    [[nodiscard]] virtual Result<void, StorageError> append(BlockIndex block) = 0;
    /// On success, all appended blocks and the participant's tip survive a crash. On failure, the
    /// stored state is the one before.
    [[nodiscard]] virtual Result<void, StorageError> sync(BlockIndex tip) = 0;
    /// Reads the blocks that survived, in the order in which they were appended.
    [[nodiscard]] virtual Result<std::vector<BlockIndex>, StorageError> load() = 0;
};

}  // namespace bezant
