// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <optional>

#include "core/base/result.hpp"
#include "system/os/file.hpp"

namespace bezant::node {

/// Writes the file `.votes`, so that a vote costs one synchronous write (docs/spec/formats.md,
/// "Files of signers"). The file has two slots, each with a whole VoteRecord and the number of its
/// write.
///
/// A new record overwrites the slot that has the *copy*, and is synced. Then it is copied to the
/// other slot, without a sync. So at any moment one slot is complete on the disk, and has each vote
/// that anything has shown; only the other can be torn. Once the system has written the copy, the
/// loss of one slot loses no vote either.
class VoteFile {
public:
    /// The file gets the owner of `key`. The first write has the number `first`, which is even.
    VoteFile(std::filesystem::path path, std::filesystem::path key, std::uint64_t first = 0)
        : path_(std::move(path)), key_(std::move(key)), writes_(first) {}

    /// When this succeeds, the record is on the disk. After a failure the key must not vote again,
    /// because a later sync would not tell whether the bytes arrived. The first call replaces the
    /// whole file in one step. So does one that outgrows its slot, or finds that somebody else has
    /// changed, replaced or removed the file.
    [[nodiscard]] Result<void> write(ByteView record);
    /// Returns the number of the last write that was synced. There must have been one.
    [[nodiscard]] std::uint64_t synced_number() const { return writes_ - 2; }

private:
    [[nodiscard]] Result<void> replace(ByteView record);

    std::filesystem::path path_;
    std::filesystem::path key_;
    std::size_t slot_bytes_ = 0;
    std::uint64_t writes_;       ///< the number of the next write, which is even
    system::FileStamp stamp_{};  ///< after the last write
};

/// Returns the newest record in the bytes of such a file, or nothing if they are damaged anywhere
/// but in the slot of the last write. A file of version 1 or 2 is the record itself.
[[nodiscard]] std::optional<Bytes> record_in_vote_file(ByteView file);
/// Returns the number of the write of that record, or nothing if the file has no slots.
[[nodiscard]] std::optional<std::uint64_t> number_in_vote_file(ByteView file);
/// Whether it has no intact slot, and begins like a record of a version that is not known yet.
[[nodiscard]] bool is_newer_vote_file(ByteView file);

}  // namespace bezant::node
