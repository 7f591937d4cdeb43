// SPDX-License-Identifier: Apache-2.0
// The options that decide the form of a store's files, and how much memory and disk it takes.
#include "node/store/rocksdb_options.hpp"

#include <gtest/gtest.h>
#include <rocksdb/cache.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/table.h>

namespace bezant::store {
namespace {

rocksdb::ColumnFamilyOptions options_of_family(std::string_view name,
                                               const DatabaseOptions& chosen = {}) {
    return family_options(family_named(name).value(), chosen, nullptr);
}

TEST(RocksDbOptions, KeepTheLimitsThatTheCallerChose) {
    const auto options = database_options({.write_buffer_bytes = 3'000'000, .open_files_max = 33});
    EXPECT_EQ(options.max_open_files, 33);
    EXPECT_EQ(options.db_write_buffer_size, 3'000'000U);
    EXPECT_EQ(options.max_total_wal_size, 6'000'000U);
}

TEST(RocksDbOptions, RefuseALogWithAnErrorAndNeverAppendToAManifest) {
    const auto options = database_options({});
    EXPECT_EQ(options.wal_recovery_mode, rocksdb::WALRecoveryMode::kTolerateCorruptedTailRecords);
    EXPECT_EQ(options.max_manifest_file_size, 1U);
}

TEST(RocksDbOptions, KeepNoDiaryAndNoStatistics) {
    const auto options = database_options({});
    EXPECT_NE(options.info_log, nullptr) << "or RocksDB makes a file for it";
    EXPECT_EQ(options.stats_dump_period_sec, 0U);
    EXPECT_EQ(options.stats_persist_period_sec, 0U);
}

TEST(RocksDbOptions, PutFiltersAndIndicesInPartsIntoTheSharedCache) {
    const auto cache = rocksdb::NewLRUCache(1'000'000);
    const auto family = family_options(Family::coins, {}, cache);
    const auto* table = family.table_factory->GetOptions<rocksdb::BlockBasedTableOptions>();
    ASSERT_NE(table, nullptr);
    EXPECT_EQ(table->block_cache, cache);
    EXPECT_EQ(table->index_type, rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch);
    EXPECT_TRUE(table->partition_filters);
    EXPECT_TRUE(table->cache_index_and_filter_blocks);
    EXPECT_TRUE(table->pin_l0_filter_and_index_blocks_in_cache);
    EXPECT_EQ(table->checksum, rocksdb::kXXH3);
}

TEST(RocksDbOptions, PutOnlyLongBlocksAndUndoDataIntoBlobsAndCompressNothing) {
    for (const std::string_view name : family_names) {
        const auto options = options_of_family(name);
        EXPECT_EQ(options.enable_blob_files, name == "blocks" || name == "undo") << name;
        EXPECT_EQ(options.min_blob_size, 512U);
        EXPECT_EQ(options.bottommost_compression, rocksdb::kNoCompression);
    }
}

TEST(RocksDbOptions, SpendMemoryOnFiltersOnlyForCoinsAndAddresses) {
    constexpr std::size_t buffer_bytes = 1'000'000;
    for (const std::string_view name : family_names) {
        SCOPED_TRACE(name);
        const auto options = options_of_family(name, {.write_buffer_bytes = buffer_bytes});
        const double filter_bytes = options.memtable_prefix_bloom_size_ratio *
                                    static_cast<double>(options.write_buffer_size);
        EXPECT_NEAR(filter_bytes, name == "coins" || name == "address_index" ? 20'000 : 0, 1);
        EXPECT_TRUE(options.memtable_whole_key_filtering);
        EXPECT_EQ(options.memtable_insert_with_hint_prefix_extractor != nullptr, name == "coins");
        EXPECT_EQ(options.prefix_extractor != nullptr, name == "address_index");
    }
}

}  // namespace
}  // namespace bezant::store
