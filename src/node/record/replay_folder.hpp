// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <memory>

#include "core/base/result.hpp"
#include "node/record/replay.hpp"
#include "node/store/stored_ledger.hpp"

namespace bezant::node {

/// A temporary folder for the store of a replay, removed with its content when this object is
/// destroyed.
class ReplayFolder {
public:
    [[nodiscard]] static Result<ReplayFolder> make();
    ReplayFolder(ReplayFolder&& other) noexcept;
    ReplayFolder& operator=(ReplayFolder&& other) = delete;
    ~ReplayFolder();

    /// The path of the store in this folder, whether it exists or not.
    [[nodiscard]] std::filesystem::path store() const { return path_ / "store"; }

    /// Copies a store into this folder; the original is not changed. Files that never change are
    /// linked instead of copied if the file system allows it.
    [[nodiscard]] Result<void> take_store(const std::filesystem::path& original) const;

private:
    explicit ReplayFolder(std::filesystem::path path) : path_(std::move(path)) {}

    std::filesystem::path path_;
};

/// Opens the store with which a record began: an empty one, or a copy of the one that was kept
/// beside the record.
[[nodiscard]] Result<std::unique_ptr<store::StoredLedger>> open_recorded_store(
    const std::filesystem::path& record, const RecordStart& start, const ReplayFolder& folder);

}  // namespace bezant::node
