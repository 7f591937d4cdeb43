// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <utility>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/chain/storage.hpp"

namespace bezant::sim {

/// A participant's disk. Blocks that were synced survive a crash, the others are lost.
class SimulatedDisk final : public Storage {
public:
    [[nodiscard]] Result<void, StorageError> append(BlockIndex block) override;
    [[nodiscard]] Result<void, StorageError> sync(BlockIndex tip) override;
    [[nodiscard]] Result<std::vector<BlockIndex>, StorageError> load() override;

    /// Marks the first `count` of the blocks on the disk as safe.
    void sync_first(std::size_t count);
    /// Loses all blocks that are not safe.
    void crash();

    /// Replaces the address book, a file as in docs/spec/formats.md, "Address book". It is safe at
    /// once.
    void store_peers(Bytes file) { peers_ = std::move(file); }
    [[nodiscard]] const Bytes& peers() const { return peers_; }

    /// The number of blocks on the disk, safe or not.
    [[nodiscard]] std::size_t appended() const { return runs_.empty() ? 0 : runs_.back().end; }
    [[nodiscard]] std::size_t synced() const { return synced_; }
    /// Returns the blocks that a crash would lose.
    [[nodiscard]] std::vector<BlockIndex> unsynced() const {
        return blocks_between(synced_, appended());
    }

private:
    [[nodiscard]] std::vector<BlockIndex> blocks_between(std::size_t first, std::size_t end) const;

    /// Blocks with consecutive indexes, as most are. An entry for each block would be most of the
    /// memory that a long run gains.
    struct Run {
        std::uint32_t end;     ///< how many blocks the disk has up to the last of them
        std::uint32_t offset;  ///< each one's index minus its position on the disk, modulo 2^32
    };
    std::vector<Run> runs_;
    std::size_t synced_ = 0;
    Bytes peers_;
};

}  // namespace bezant::sim
