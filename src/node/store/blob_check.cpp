// SPDX-License-Identifier: Apache-2.0
#include "node/store/blob_check.hpp"

#include <filesystem>
#include <vector>

#include "node/store/folder_state.hpp"

namespace bezant::store {

namespace {

std::optional<std::string> damage_of_blob(const rocksdb::BlobMetaData& blob,
                                          const std::filesystem::path& folder) {
    const std::string name = std::filesystem::path{blob.blob_file_name}.filename();
    std::error_code failure;
    const std::uintmax_t bytes = std::filesystem::file_size(folder / name, failure);
    if (failure == std::errc::no_such_file_or_directory) return missing_file(name);
    if (failure || bytes == blob.blob_file_size) return std::nullopt;
    return "the file " + name + " has " + std::to_string(bytes) + " bytes, expected " +
           std::to_string(blob.blob_file_size);
}

}  // namespace

std::optional<std::string> blob_damage(rocksdb::DB& database, const std::string& folder) {
    // A compaction may be deleting files. With read access there is none, and these calls fail.
    (void)database.DisableFileDeletions();
    std::vector<rocksdb::ColumnFamilyMetaData> families;
    database.GetAllColumnFamilyMetaData(&families);
    std::optional<std::string> damage;
    for (const rocksdb::ColumnFamilyMetaData& family : families) {
        for (const rocksdb::BlobMetaData& blob : family.blob_files)
            if (!damage) damage = damage_of_blob(blob, folder);
    }
    (void)database.EnableFileDeletions();
    return damage;
}

}  // namespace bezant::store
