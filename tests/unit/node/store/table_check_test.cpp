// SPDX-License-Identifier: Apache-2.0
// Tables have one format. A damaged one is reported, and does not end the program at an assertion
// of RocksDB.
#include <gtest/gtest.h>
#include <rocksdb/sst_file_reader.h>

#include <filesystem>
#include <fstream>

#include "core/ledger/codec.hpp"
#include "node/store/database.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/node/store/is_damage.hpp"

namespace bezant::store {
namespace {

/// Creates a store with one table, and returns the table's path.
std::filesystem::path make_table(const std::string& store) {
    {
        auto database = Database::open(store).value();
        Database::Batch batch{database};
        batch.put(Family::coins, as_bytes("key"), as_bytes("value"));
        EXPECT_TRUE(database.write(std::move(batch)));
    }
    for (const auto& entry : std::filesystem::directory_iterator{store})
        if (entry.path().extension() == ".sst") return entry.path();
    return {};
}

void flip_highest_bit(const std::filesystem::path& path, std::streamoff before_end) {
    std::fstream file{path};
    const int byte = file.seekg(-before_end, std::ios::end).get();
    ASSERT_TRUE(file.seekp(-before_end, std::ios::end).put(static_cast<char>(byte ^ 0x80)));
}

Result<void> read_store(const std::string& store) {
    const auto database = Database::open(store, {.access = Access::read});
    if (!database) return unexpected{database.error()};
    return database->read_all();
}

// RocksDB 7.8 cannot read what 9.10 writes by default.
TEST(Table, HasTheSameFormatWithAnyVersionOfRocksDb) {
    const test::TemporaryFolder folder;
    const auto table = make_table(folder.file("store"));
    std::ifstream file{table, std::ios::binary};
    file.seekg(-53, std::ios::end);
    const Bytes footer{std::istreambuf_iterator<char>{file}, {}};
    Decoder in{footer};
    EXPECT_EQ(in.u8("kind of checksum"), 4) << "XXH3";
    (void)in.raw(40, "positions");
    EXPECT_EQ(in.u32("version"), 5U);

    rocksdb::SstFileReader reader{rocksdb::Options{}};
    ASSERT_TRUE(reader.Open(table).ok());
    EXPECT_EQ(reader.GetTableProperties()->compression_name, "NoCompression");
    EXPECT_EQ(reader.GetTableProperties()->filter_policy_name, "bloomfilter");
}

TEST(Table, IsDamagedIfItsPropertiesAnnounceAHashIndex) {
    const test::TemporaryFolder folder;
    const std::string store = folder.file("store");
    const auto table = make_table(store);
    // The properties end about 150 bytes before the table does.
    for (std::streamoff before_end = 120; before_end < 180; ++before_end) {
        flip_highest_bit(table, before_end);
        EXPECT_TRUE(test::is_damage(read_store(store))) << before_end;
        flip_highest_bit(table, before_end);
    }
    EXPECT_TRUE(read_store(store));
}

}  // namespace
}  // namespace bezant::store
