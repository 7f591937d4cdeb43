// SPDX-License-Identifier: Apache-2.0
#include "node/driver/vote_file.hpp"

#include <gtest/gtest.h>

#include "core/base/random.hpp"
#include "core/participant/signing/vote_record.hpp"
#include "system/files.hpp"
#include "system/private_file.hpp"
#include "tests/seeds.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::node {

namespace {

class VoteFileTest : public testing::Test {
public:
    [[nodiscard]] Bytes on_disk() const { return system::read_file(path, 10'000'000).value(); }
    /// Writes a new record, and returns it.
    Bytes write(std::size_t size) {
        Bytes record(size);
        for (Byte& each : record) each = static_cast<Byte>(random.below(256));
        EXPECT_TRUE(file.write(record));
        return record;
    }
    /// Returns a file in which some pieces of one slot are those of `after`, or noise.
    Bytes torn(Bytes before, const Bytes& after, std::size_t slot) {
        const std::size_t half = before.size() / 2;
        const std::size_t piece = random.chance(1, 2) ? 512 : 1 + random.index_below(3'000);
        for (std::size_t at = 0; at < half; at += piece) {
            const std::size_t fate = random.index_below(5);
            for (std::size_t i = slot * half + at; i < slot * half + std::min(at + piece, half);
                 ++i)
                before[i] = fate < 2 ? before[i] : fate < 4 ? after[i] : Byte{0x55};
        }
        return before;
    }

    test::TemporaryFolder folder;
    std::filesystem::path path = folder.path() / "ada.key.votes";
    VoteFile file{path, {}};
    Random random{1};
};

TEST_F(VoteFileTest, APowerCutInAnyWriteLeavesEachVoteThatWasShown) {
    Bytes shown = write(100);
    Bytes copy_unwritten = on_disk();
    for (std::size_t vote = 1; vote <= test::seeds_to_try(100); ++vote) {
        const Bytes before = on_disk();
        const Bytes record = write(1 + random.index_below(3'000));
        const Bytes after = on_disk();
        const std::size_t half = after.size() / 2;
        const std::size_t first = vote % 2;
        // The last copy may not have reached the disk when the next vote overwrites it.
        for (const Bytes& disk : {before, copy_unwritten}) {
            const auto read = record_in_vote_file(torn(disk, after, first));
            EXPECT_TRUE(read == shown || read == record) << vote;
        }
        copy_unwritten = before;
        std::ranges::copy(ByteView{after}.subspan(first * half, half),
                          std::span{copy_unwritten}.subspan(first * half).begin());
        EXPECT_EQ(record_in_vote_file(copy_unwritten), record);
        EXPECT_EQ(record_in_vote_file(torn(copy_unwritten, after, 1 - first)), record);
        shown = record;
    }
}

TEST_F(VoteFileTest, DamageOutsideTheLastWriteStopsTheKeyAndNoneBringsAnOlderRecordBack) {
    constexpr std::size_t used = 100 + 60;
    for (std::size_t synced_slot = 0; synced_slot < 2; ++synced_slot) {
        const Bytes record = write(100);
        const Bytes whole = on_disk();
        for (std::size_t at = 0; at < 2 * used; ++at) {
            Bytes damaged = whole;
            damaged[at / used * whole.size() / 2 + at % used] ^= 1;
            EXPECT_EQ(record_in_vote_file(damaged),
                      at / used == synced_slot ? std::nullopt : std::optional{record});
        }
        for (const std::size_t length : {std::size_t{0}, whole.size() / 2, whole.size() - 1})
            EXPECT_FALSE(record_in_vote_file(ByteView{whole}.first(length)));
    }
}

TEST_F(VoteFileTest, OnlyARecordThatOutgrowsItsSlotReplacesTheFile) {
    const auto inode = [&] { return system::stamp_of(path)[0]; };
    write(100);
    const auto first = inode();
    write(60'000);
    EXPECT_EQ(inode(), first);
    const Bytes large = write(70'000);
    EXPECT_NE(inode(), first);
    EXPECT_EQ(record_in_vote_file(on_disk()), large);
}

TEST_F(VoteFileTest, AFileThatWasRemovedOrPutBackMeanwhileGetsTheNextVote) {
    write(100);
    const Bytes small_backup = on_disk();
    write(70'000);
    ASSERT_TRUE(system::write_private_file(path, small_backup, system::Existing::replace));
    Bytes record = write(100);
    EXPECT_EQ(record_in_vote_file(on_disk()), record);
    std::filesystem::remove(path);
    record = write(100);
    EXPECT_EQ(record_in_vote_file(on_disk()), record);
}

TEST_F(VoteFileTest, AnOlderRecordIsReadAndAnOlderProgramRefusesTheNewFile) {
    const Bytes record = file_with(VoteRecord{});
    EXPECT_EQ(record_in_vote_file(record), record);
    ASSERT_TRUE(file.write(record));
    EXPECT_EQ(content_in<VoteRecord>(on_disk()).error().reason, DecodeReason::bad_version);
}

}  // namespace

}  // namespace bezant::node
