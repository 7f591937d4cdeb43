// SPDX-License-Identifier: Apache-2.0
#include "node/store/rocksdb_options.hpp"

#include <rocksdb/env.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/table.h>

#include <algorithm>
#include <cstdarg>
#include <utility>

#include "node/store/table_check.hpp"

namespace bezant::store {

namespace {

constexpr int bloom_bits_per_key = 10;
constexpr double memory_filter_share = 0.02;
constexpr std::uint64_t blob_bytes_min = 512;
constexpr std::size_t address_bytes = 32;

// RocksDB's defaults change between its versions. These three functions set all that decides the
// form of the files, so that a store stays readable by RocksDB 7.8, whichever version writes it.

void pin_format(rocksdb::BlockBasedTableOptions& table) {
    table.format_version = table_version;
    table.checksum = rocksdb::kXXH3;
    table.data_block_index_type = rocksdb::BlockBasedTableOptions::kDataBlockBinarySearch;
    table.optimize_filters_for_memory = false;
}

void pin_format(rocksdb::ColumnFamilyOptions& family) {
    // Hashes, keys and signatures cannot be compressed.
    family.compression = rocksdb::kNoCompression;
    family.bottommost_compression = rocksdb::kNoCompression;
    family.blob_compression_type = rocksdb::kNoCompression;
    family.level_compaction_dynamic_level_bytes = false;
}

/// node/store/log_state.cpp reads only plain records.
void pin_format(rocksdb::DBOptions& store) {
    store.wal_compression = rocksdb::kNoCompression;
    store.recycle_log_file_num = 0;
    store.track_and_verify_wals_in_manifest = false;
    store.write_dbid_to_manifest = false;
}

/// Lets each change write a new manifest, which is used only once it is on the disk. RocksDB
/// refuses a manifest with half an appended record, as a loss of power can leave it.
void never_append_to_manifest(auto& store) {
    store.max_manifest_file_size = 1;
    // Later versions of RocksDB also let a manifest grow by this share.
    if constexpr (requires { store.max_manifest_space_amp_pct; })
        store.max_manifest_space_amp_pct = 0;
}

/// Filters and indices are loaded in parts and share the cache, so memory stays bounded no matter
/// how many coins there are.
rocksdb::BlockBasedTableOptions table_options(std::shared_ptr<rocksdb::Cache> cache) {
    rocksdb::BlockBasedTableOptions table;
    pin_format(table);
    table.block_cache = std::move(cache);
    table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(bloom_bits_per_key));
    table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
    table.partition_filters = true;
    table.cache_index_and_filter_blocks = true;
    table.pin_l0_filter_and_index_blocks_in_cache = true;
    return table;
}

/// Returns the share of its own write buffer that a family can fill within the store's limit.
double buffer_share(const rocksdb::ColumnFamilyOptions& family, const DatabaseOptions& chosen) {
    return std::min(1.0, static_cast<double>(chosen.write_buffer_bytes) /
                             static_cast<double>(family.write_buffer_size));
}

/// Discards RocksDB's own log. RocksDB would write it into the store's folder, even with read
/// access, and would fail an assertion when the disk is full.
class NoLog final : public rocksdb::Logger {
    using Logger::Logv;
    void Logv(const char*, va_list) override {}
};

}  // namespace

std::optional<Family> family_named(std::string_view name) {
    const auto found = std::ranges::find(family_names, name);
    if (found == family_names.end()) return std::nullopt;
    return static_cast<Family>(found - family_names.begin());
}

rocksdb::ColumnFamilyOptions family_options(Family family, const DatabaseOptions& chosen,
                                            std::shared_ptr<rocksdb::Cache> cache) {
    rocksdb::ColumnFamilyOptions options;
    pin_format(options);
    options.table_factory.reset(
        rocksdb::NewBlockBasedTableFactory(table_options(std::move(cache))));
    // Look-ups of coins and addresses also search the latest writes in memory. These filters speed
    // that up, and take their memory whether they are used or not.
    options.memtable_whole_key_filtering = true;
    if (family == Family::coins || family == Family::address_index)
        options.memtable_prefix_bloom_size_ratio =
            memory_filter_share * buffer_share(options, chosen);
    // Coins are written in order (CoinChanges), so the search for a coin begins at that of
    // the last one. All keys have the empty prefix, and so share one hint.
    if (family == Family::coins)
        options.memtable_insert_with_hint_prefix_extractor.reset(
            rocksdb::NewFixedPrefixTransform(0));
    // Blocks and undo data are written once and read as a whole, so compaction should not move them
    // through the levels.
    options.enable_blob_files = family == Family::blocks || family == Family::undo;
    options.min_blob_size = blob_bytes_min;
    // Most addresses in a block are new, and finding that out must not cost a read.
    if (family == Family::address_index)
        options.prefix_extractor.reset(rocksdb::NewFixedPrefixTransform(address_bytes));
    return options;
}

rocksdb::DBOptions database_options(const DatabaseOptions& chosen) {
    rocksdb::DBOptions options;
    pin_format(options);
    options.create_if_missing = true;
    options.create_missing_column_families = true;
    options.paranoid_checks = true;
    options.max_open_files = chosen.open_files_max;
    options.db_write_buffer_size = chosen.write_buffer_bytes;
    options.max_total_wal_size = 2 * chosen.write_buffer_bytes;
    never_append_to_manifest(options);
    options.info_log = std::make_shared<NoLog>();
    options.stats_dump_period_sec = 0;
    options.stats_persist_period_sec = 0;
    // Refuse a log with an error before its end: otherwise the writes after the error would be lost
    // silently.
    options.wal_recovery_mode = rocksdb::WALRecoveryMode::kTolerateCorruptedTailRecords;
    return options;
}

}  // namespace bezant::store
