// SPDX-License-Identifier: Apache-2.0
#include "node/store/file_check.hpp"

#include <filesystem>
#include <vector>

#include "node/store/folder_state.hpp"

namespace bezant::store {

namespace {

std::optional<Damage> damage_of_file(const std::filesystem::path& file, std::uint64_t expected,
                                     const std::filesystem::path& folder) {
    const std::string name = file.filename();
    std::error_code failure;
    const std::uintmax_t bytes = std::filesystem::file_size(folder / name, failure);
    if (failure == std::errc::no_such_file_or_directory) return missing_file(name);
    if (failure || bytes == expected) return std::nullopt;
    return Damage{"the file " + name + " has " + std::to_string(bytes) + " bytes, expected " +
                  std::to_string(expected)};
}

}  // namespace

std::optional<Damage> file_damage(rocksdb::DB& database, const std::string& folder) {
    // A compaction may be deleting files. With read access there is none, and these calls fail.
    (void)database.DisableFileDeletions();
    std::vector<rocksdb::ColumnFamilyMetaData> families;
    database.GetAllColumnFamilyMetaData(&families);
    std::optional<Damage> damage;
    for (const rocksdb::ColumnFamilyMetaData& family : families) {
        for (const rocksdb::BlobMetaData& blob : family.blob_files)
            if (!damage) damage = damage_of_file(blob.blob_file_name, blob.blob_file_size, folder);
        for (const rocksdb::LevelMetaData& level : family.levels)
            for (const rocksdb::SstFileMetaData& table : level.files)
                if (!damage) damage = damage_of_file(table.name, table.size, folder);
    }
    (void)database.EnableFileDeletions();
    return damage;
}

}  // namespace bezant::store
