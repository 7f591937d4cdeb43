// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <vector>

#include "core/base/result.hpp"

namespace bezant::node {

/// Tells whether a signer's files were restored or copied (docs/design/signed.md, "Restores").
///
/// The *mark* is a file beside the key. Its content is its own birth stamp, which no copy of files
/// preserves. Its name has the number of the last write of the VoteFile. So a restore into a new
/// folder leaves a mark with a false stamp, and one over the old folder leaves two marks, or one
/// that is ahead of the record. A new owner, new rights and a new path change neither.
class KeyMark {
public:
    /// A VoteFile numbers its writes from here on only once its key has a mark. So a mark that was
    /// left behind is missed, and a record of an earlier release needs none.
    static constexpr std::uint64_t first_number = std::uint64_t{1} << 32U;

    /// The files that tell whether a key was restored before it had a mark.
    struct Unmarked {
        std::filesystem::path record;
        std::filesystem::path folder;  ///< of a node that keeps a copy; otherwise empty
        bool is_used = false;          ///< a node has run with the key, so a copy is no new key
    };

    explicit KeyMark(const std::filesystem::path& key);

    /// Returns whether the key's files were restored or copied. `number` is that of the record's
    /// last write, and empty if the record is missing, or has no slots. It changes no file.
    [[nodiscard]] Result<bool> is_restored(std::optional<std::uint64_t> number,
                                           const Unmarked& unmarked);
    /// Gives a key that was not restored a mark, unless it has one.
    [[nodiscard]] Result<void> make_first() { return advance(number_.value_or(0)); }
    /// Gives the mark the number of a write that is on the disk. Unless `is_restored` has found a
    /// true mark, it replaces all marks by a new one, so the record must show the restore by then.
    /// Otherwise it only renames. It syncs that only after a pause, in which a backup may have
    /// taken the old name, so a busy chain pays nothing.
    [[nodiscard]] Result<void> advance(std::uint64_t number);
    /// Removes all marks, such as those of a former key with this name.
    [[nodiscard]] Result<void> remove_all() const;

private:
    [[nodiscard]] std::filesystem::path path_with(std::uint64_t number) const;
    [[nodiscard]] Result<std::vector<std::uint64_t>> list() const;
    [[nodiscard]] Result<void> make(std::uint64_t number) const;

    std::filesystem::path key_;
    std::optional<std::uint64_t> number_;  ///< of the true mark
    std::chrono::steady_clock::time_point renamed_at_;
};

/// Returns the file in which release 0.4.0 has noted the birth stamp of `identity.key`, if the node
/// kept a copy.
[[nodiscard]] std::filesystem::path former_mark_in(const std::filesystem::path& folder);

}  // namespace bezant::node
