// SPDX-License-Identifier: Apache-2.0
// Damage to a store's log is distinguished from an incomplete last write, which RocksDB does not
// do.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "core/base/random.hpp"
#include "node/store/database.hpp"
#include "node/store/log_state.hpp"
#include "tests/seeds.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/node/store/crashed_copy.hpp"
#include "tests/unit/node/store/is_damage.hpp"

namespace bezant::store {
namespace {

using test::TemporaryFolder;
using testing::HasSubstr;

constexpr std::size_t page_bytes = 4'096;
constexpr std::size_t block_bytes = 32'768;

Bytes read(const std::string& file) {
    std::ifstream in{file, std::ios::binary};
    return {std::istreambuf_iterator<char>{in}, {}};
}

void write(const std::string& file, ByteView bytes) {
    std::ofstream{file, std::ios::binary}.write(reinterpret_cast<const char*>(bytes.data()),
                                                static_cast<std::streamsize>(bytes.size()));
}

class Log : public testing::Test {
protected:
    /// Creates a store with this many writes in its log, some of them longer than one of its
    /// blocks. A short write follows them.
    void make_store(int writes) {
        auto database = Database::open(running).value();
        for (int i = 0; i < writes; ++i) {
            const bool is_last = i + 1 == writes;
            Bytes value(is_last || random.below(3) == 0 ? 150'000 : 50 + random.below(500));
            for (Byte& byte : value) byte = static_cast<Byte>(random.below(256));
            Database::Batch batch{database};
            batch.put(Family::coins, as_bytes(std::to_string(i)), value);
            before_last = is_last ? std::filesystem::file_size(log_of(running)) : 0;
            ASSERT_TRUE(database.write(std::move(batch)));
        }
        after_last = std::filesystem::file_size(log_of(running));
        Database::Batch batch{database};
        batch.put(Family::bans, as_bytes("end"), {});
        ASSERT_TRUE(database.write(std::move(batch)));
        test::copy_as_crashed(running, store);
    }
    /// Creates a new store whose first write ends at this byte of the log. Two short writes follow.
    void make_store_with_first_write_up_to(std::size_t end) {
        constexpr std::size_t bytes_beside_value = 26;
        std::filesystem::remove_all(running);
        auto database = Database::open(running, {.synced = false}).value();
        const auto put = [&](std::string_view key, std::size_t bytes) {
            Database::Batch batch{database};
            batch.put(Family::coins, as_bytes(key), Bytes(bytes, 1));
            ASSERT_TRUE(database.write(std::move(batch)));
        };
        put("0", end - bytes_beside_value);
        ASSERT_EQ(std::filesystem::file_size(log_of(running)), end);
        put("1", 10);
        put("2", 10);
        test::copy_as_crashed(running, store);
    }
    [[nodiscard]] static std::string log_of(const std::string& where) {
        return where + "/" + test::names_in(where, ".log").back();
    }
    [[nodiscard]] std::string log() const { return log_of(store); }
    [[nodiscard]] LogState state_of(ByteView bytes) const {
        write(folder.file("copy"), bytes);
        return state_of_log(folder.file("copy"));
    }
    [[nodiscard]] std::size_t turns() const { return test::seeds_to_try(150); }

    Random random{1};
    const TemporaryFolder folder;
    const std::string running = folder.file("running");
    const std::string store = folder.file("store");  ///< what a crash leaves of `running`
    std::size_t before_last = 0;                     ///< where the last write begins
    std::size_t after_last = 0;
};

TEST_F(Log, IsWholeBetweenTwoWrites) {
    make_store(8);
    EXPECT_EQ(state_of_log(log()), LogState::whole);
}

TEST_F(Log, IsWholeIfItBeginsWithAnEmptyWrite) {
    make_store_with_first_write_up_to(20'000);
    Bytes bytes{0x05, 0x2b, 0x28, 0x43, 0, 0, 1};
    const Bytes others = read(log());
    bytes.insert(bytes.end(), others.begin(), others.end());
    EXPECT_EQ(state_of(bytes), LogState::whole);
}

// With seven bytes left in a block, the next write begins with an empty record.
TEST_F(Log, IsWholeHoweverFewBytesAWriteLeavesInItsBlock) {
    for (std::size_t left = 0; left <= 16; ++left) {
        SCOPED_TRACE(testing::Message{} << left << " bytes left");
        make_store_with_first_write_up_to(block_bytes - left);
        const auto database = Database::open(store);
        ASSERT_TRUE(database) << database.error().what;
        EXPECT_FALSE(database->was_torn());
        EXPECT_TRUE(database->get(Family::coins, as_bytes("2")));
    }
}

TEST_F(Log, OpensIfItIsCutOffAroundAnEmptyRecord) {
    make_store_with_first_write_up_to(block_bytes - 7);
    const Bytes intact = read(log());
    for (std::size_t size = block_bytes - 7; size <= block_bytes + 10; ++size) {
        write(log(), ByteView{intact}.first(size));
        const auto database = Database::open(store, {.access = Access::read});
        ASSERT_TRUE(database) << size << " bytes: " << database.error().what;
        EXPECT_TRUE(database->get(Family::coins, as_bytes("0")));
        EXPECT_FALSE(database->get(Family::coins, as_bytes("1")));
    }
}

TEST_F(Log, IsDamagedIfAnEmptyRecordIsChanged) {
    make_store_with_first_write_up_to(block_bytes - 7);
    const Bytes intact = read(log());
    for (std::size_t bit = 8 * (block_bytes - 7); bit < 8 * block_bytes; ++bit) {
        Bytes changed = intact;
        changed[bit / 8] ^= static_cast<Byte>(1U << (bit % 8));
        EXPECT_EQ(state_of(changed), LogState::damaged) << "bit " << bit;
    }
}

TEST_F(Log, IsDamagedIfAnyByteIsChanged) {
    make_store(8);
    const Bytes intact = read(log());
    for (std::size_t turn = 0; turn < turns(); ++turn) {
        Bytes changed = intact;
        const std::size_t position = turn % 2 == 0
                                         ? random.below(after_last)
                                         : before_last + random.below(after_last - before_last);
        changed[position] ^= static_cast<Byte>(1U << random.below(8));
        EXPECT_EQ(state_of(changed), LogState::damaged) << "byte " << position;
    }
}

TEST_F(Log, IsAtMostTornIfItIsCutOffAnywhere) {
    make_store(8);
    const Bytes intact = read(log());
    for (std::size_t turn = 0; turn < turns(); ++turn) {
        const std::size_t size = random.below(intact.size());
        EXPECT_NE(state_of(ByteView{intact}.first(size)), LogState::damaged) << size << " bytes";
    }
}

TEST_F(Log, IsTornIfItEndsBetweenTwoRecordsOfAWrite) {
    make_store(1);
    EXPECT_EQ(state_of(ByteView{read(log())}.first(block_bytes)), LogState::torn);
    EXPECT_EQ(state_of(ByteView{read(log())}.first(after_last + 3)), LogState::torn);
}

TEST_F(Log, IsTornIfPagesOfTheLastWriteAreMissing) {
    make_store(8);
    Bytes torn = read(log());
    torn.resize(after_last);
    for (std::size_t turn = 0; turn < turns(); ++turn) {
        Bytes with_holes = torn;
        for (std::size_t page = before_last; page < after_last; page += page_bytes) {
            const std::size_t end = std::min(page + page_bytes, after_last);
            if (page == before_last || random.below(2) == 0)
                std::fill(with_holes.begin() + static_cast<std::ptrdiff_t>(page),
                          with_holes.begin() + static_cast<std::ptrdiff_t>(end), Byte{0});
        }
        EXPECT_EQ(state_of(with_holes), LogState::torn);
    }
}

TEST_F(Log, KeepsAllWritesBeforeATornEnd) {
    make_store(8);
    Bytes torn = read(log());
    torn.resize(after_last);
    torn[after_last - 1] ^= 1U;
    write(log(), torn);
    const auto database = Database::open(store).value();
    EXPECT_TRUE(database.was_torn());
    EXPECT_TRUE(database.get(Family::coins, as_bytes("6")));
    EXPECT_FALSE(database.get(Family::coins, as_bytes("7")));
}

// With a wrong length, RocksDB takes the rest of the manifest for an incomplete write and continues
// with tables that it has replaced since.
TEST_F(Log, IsDamagedIfTheManifestHasAWrongLength) {
    for (int opening = 0; opening < 3; ++opening) make_store(2);
    std::string name;
    std::getline(std::ifstream{store + "/CURRENT"}, name);
    const std::string manifest = store + "/" + name;
    ASSERT_EQ(state_of_log(manifest), LogState::whole);
    Bytes damaged = read(manifest);
    std::size_t last = 0;
    for (std::size_t at = 0; at + 7 <= damaged.size();
         at += 7 + damaged[at + 4] + (std::size_t{damaged[at + 5]} << 8U))
        last = at;
    damaged[last + 5] ^= 0x10U;
    write(manifest, damaged);
    EXPECT_TRUE(test::is_damage(Database::open(store)));
}

TEST_F(Log, IsRefusedAndNotChangedIfItIsDamaged) {
    make_store(8);
    Bytes damaged = read(log());
    damaged[after_last / 2] ^= 1U;
    write(log(), damaged);
    for (const Access access : {Access::write, Access::read}) {
        const auto opened = Database::open(store, {.access = access});
        ASSERT_FALSE(opened);
        EXPECT_TRUE(test::is_damage(opened));
        EXPECT_THAT(opened.error().what, HasSubstr("is damaged"));
        EXPECT_EQ(read(log()), damaged);
    }
}

}  // namespace
}  // namespace bezant::store
