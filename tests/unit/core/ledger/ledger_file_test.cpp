// SPDX-License-Identifier: Apache-2.0
#include "core/ledger/ledger_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/ledger/parameters_codec.hpp"
#include "tests/unit/core/ledger/random_ledger.hpp"

namespace bezant {
namespace {

Parameters network() {
    const Output gift{bezants(10), PublicKeyHash{}};
    return built_in_parameters("classroom", std::span{&gift, 1}).value();
}

std::vector<Block> some_blocks(std::size_t count) {
    Random random{count};
    std::vector<Block> blocks;
    for (std::size_t i = 0; i < count; ++i) blocks.push_back(random_block(random));
    return blocks;
}

Bytes file_of(const std::vector<Block>& blocks, const Parameters& parameters = network()) {
    Bytes file;
    LedgerWriter writer{parameters, static_cast<std::uint32_t>(blocks.size()), [&](ByteView piece) {
                            file.insert(file.end(), piece.begin(), piece.end());
                        }};
    for (const Block& block : blocks) writer.add(block);
    writer.finish();
    return file;
}

// Reads a whole file. Returns its blocks, or the first error.
Result<std::vector<Block>, DecodeError> read_all(ByteView file) {
    auto reader = LedgerReader::open(file);
    if (!reader) return unexpected{reader.error()};
    std::vector<Block> blocks;
    while (reader->blocks_left() > 0) {
        auto next = reader->next_block();
        if (!next) return unexpected{next.error()};
        blocks.push_back(std::move(next->block));
    }
    if (const auto end = reader->check_trailer(); !end) return unexpected{end.error()};
    return blocks;
}

DecodeReason refused(ByteView file) {
    const auto blocks = read_all(file);
    EXPECT_FALSE(blocks);
    return blocks ? DecodeReason{} : blocks.error().reason;
}

TEST(LedgerFile, GivesBackWhatWasWritten) {
    for (const std::size_t count : {0U, 1U, 5U}) {
        const auto blocks = some_blocks(count);
        const Bytes file = file_of(blocks);
        EXPECT_EQ(LedgerReader::open(file)->parameters(), network());
        EXPECT_EQ(LedgerReader::open(file)->block_count(), count);
        EXPECT_EQ(read_all(file).value(), blocks);
    }
}

TEST(LedgerFile, ReportsThePositionOfEachBlock) {
    const auto blocks = some_blocks(3);
    const Bytes file = file_of(blocks);
    auto reader = LedgerReader::open(file).value();
    for (std::uint32_t height = 1; height <= 3; ++height) {
        const auto next = reader.next_block().value();
        EXPECT_EQ(next.height, Height{height});
        const Bytes bytes = encoded(blocks[height - 1]);
        EXPECT_TRUE(std::ranges::equal(ByteView{file}.subspan(next.offset, bytes.size()), bytes));
    }
    EXPECT_TRUE(reader.check_trailer());
}

TEST(LedgerFile, DetectsEveryFlippedByte) {
    const Bytes file = file_of(some_blocks(2));
    for (std::size_t i = 0; i < file.size(); ++i) {
        for (const Byte flip : Bytes{0x01, 0x80, 0xff}) {
            Bytes altered = file;
            altered[i] ^= flip;
            ASSERT_FALSE(read_all(altered)) << "byte " << i;
        }
    }
}

TEST(LedgerFile, DetectsEveryTruncation) {
    const Bytes file = file_of(some_blocks(2));
    for (std::size_t size = 0; size < file.size(); ++size) {
        ASSERT_FALSE(read_all(ByteView{file}.first(size))) << size;
    }
}

TEST(LedgerFile, RefusalsSayWhatIsWrong) {
    const Bytes file = file_of(some_blocks(1));
    EXPECT_EQ(refused({}), DecodeReason::truncated);
    EXPECT_EQ(refused(ByteView{file}.first(5)), DecodeReason::truncated);
    EXPECT_EQ(refused(as_bytes("hello")), DecodeReason::bad_magic);
    Bytes longer = file;
    longer.push_back(0);
    EXPECT_EQ(refused(longer), DecodeReason::trailing_bytes);
    Bytes newer = file;
    newer[ledger_file_magic.size()] = 2;
    EXPECT_EQ(refused(newer), DecodeReason::bad_version);
    Bytes altered = file;
    altered.back() ^= 1;
    EXPECT_EQ(refused(altered), DecodeReason::bad_checksum);
}

TEST(LedgerFile, RefusesACountOfBlocksThatTheFileCannotHold) {
    Bytes file = file_of({});
    const std::size_t count_offset = file.size() - 32 - 4;
    file[count_offset + 3] = 0xff;
    const auto reader = LedgerReader::open(file);
    ASSERT_FALSE(reader);
    EXPECT_EQ(reader.error().reason, DecodeReason::too_many);
    EXPECT_EQ(reader.error().offset, count_offset);
}

TEST(LedgerFile, ReportsAnErrorInABlockByItsOffsetInTheFile) {
    const auto blocks = some_blocks(2);
    Bytes file = file_of(blocks);
    auto reader = LedgerReader::open(file).value();
    const auto first = reader.next_block().value();
    file[first.offset + header_bytes] = 0xff;  // the count of transactions of the first block
    auto again = LedgerReader::open(file).value();
    const auto refusal = again.next_block();
    ASSERT_FALSE(refusal);
    EXPECT_EQ(refusal.error().offset, first.offset + header_bytes);
    EXPECT_EQ(refusal.error().field, "transaction count");
}

/// Gives these bytes and then zeros without end, as a pipe might, and counts what is taken.
ByteSource endless_after(ByteView bytes, std::size_t& taken) {
    const auto read = [first = memory_source(bytes), &taken](std::span<Byte> buffer) {
        std::ranges::fill(buffer, Byte{0});
        (void)first.read(buffer);
        taken += buffer.size();
        return buffer.size();
    };
    return {.read = read, .size = {}};
}

TEST(LedgerFile, RefusesAnotherKindOfFileByItsFirstBytes) {
    std::size_t taken = 0;
    EXPECT_EQ(LedgerReader::open(endless_after({}, taken)).error().reason, DecodeReason::bad_magic);
    EXPECT_LE(taken, 4'096U);
}

TEST(LedgerFile, ReadsNoFurtherThanTheNextBlock) {
    const auto blocks = some_blocks(100);
    const Bytes file = file_of(blocks);
    std::size_t taken = 0;
    auto reader = LedgerReader::open(endless_after(file, taken)).value();
    for (const Block& block : blocks) {
        const auto next = reader.next_block().value();
        EXPECT_EQ(next.block, block);
        EXPECT_LE(taken, std::max<std::size_t>(4'096, next.offset + encoded_size(block)));
    }
    const DecodeError end = reader.check_trailer().error();
    EXPECT_EQ(end.reason, DecodeReason::trailing_bytes);
    EXPECT_EQ(end.offset, file.size());
}

TEST(LedgerFile, RefusesALengthThatNoBlockHasWithoutReadingOn) {
    Bytes file = file_of(some_blocks(1));
    const std::size_t offset = LedgerReader::open(file)->next_block()->offset;
    file[offset - 1] = 0xff;
    std::size_t taken = 0;
    const DecodeError error = LedgerReader::open(endless_after(file, taken))->next_block().error();
    EXPECT_EQ(error.field, "block length");
    EXPECT_EQ(error.offset, offset - 4);
    EXPECT_LE(taken, 4'096U);
}

// The sizes lie around the first piece that the reader takes, and far beyond it.
TEST(LedgerFile, ReadsAGenesisBlockOfAnySize) {
    for (const std::size_t coins : {95U, 96U, 97U, 98U, 99U, 30'000U}) {
        const std::vector<Output> gifts(coins, Output{bezants(1), PublicKeyHash{}});
        const Parameters parameters = built_in_parameters("classroom", gifts).value();
        const auto blocks = some_blocks(3);
        const Bytes file = file_of(blocks, parameters);
        EXPECT_EQ(LedgerReader::open(file)->parameters(), parameters);
        EXPECT_EQ(read_all(file).value(), blocks);
    }
}

// With 200 coins, the reader first decodes a truncated head.
TEST(LedgerFile, IsTheOnlyFormatThatTakesSampledWork) {
    for (const std::size_t coins : {1U, 200U}) {
        Parameters parameters = network();
        parameters.proof_of_work = ProofOfWork::sampled;
        parameters.schedule = TargetSchedule::bounded;
        set_genesis(parameters, 1'000, parameters.first_target(),
                    std::vector<Output>(coins, Output{bezants(1), PublicKeyHash{}}));
        const Bytes file = file_of(some_blocks(1), parameters);
        EXPECT_EQ(file[ledger_file_magic.size()], 3);
        EXPECT_EQ(LedgerReader::open(file).value().parameters(), parameters);
        EXPECT_EQ(whole<Parameters>(encoded(parameters), decode_parameters).error().field,
                  "schedule");
    }
}

TEST(LedgerFileDeathTest, MistakesOfTheProgramAreCaught) {
    const auto ignore = [](ByteView) {};
    Parameters marked_later = network();
    marked_later.proof_of_work = ProofOfWork::sampled;
    EXPECT_DEATH(LedgerWriter(marked_later, 0, ignore), "commits to sampled work");
    EXPECT_DEATH(LedgerWriter(Parameters{}, 0, ignore), "valid parameters");
    EXPECT_DEATH(LedgerWriter(network(), 0, ignore).add(Block{}), "as announced");
    EXPECT_DEATH(LedgerWriter(network(), 1, ignore).finish(), "as announced");
    const Bytes file = file_of(some_blocks(1));
    auto reader = LedgerReader::open(file).value();
    EXPECT_DEATH((void)reader.check_trailer(), "after the last block");
    (void)reader.next_block();
    EXPECT_DEATH((void)reader.next_block(), "is left to be read");
}

TEST(LedgerFile, RefusesALengthThatNoGenesisBlockHasWithoutReadingOn) {
    Bytes file = file_of(some_blocks(100));
    const std::size_t length_at = file_of({}).size() - 32 - 4 - encoded_size(network().genesis) - 4;
    std::size_t taken = 0;
    file[length_at + 3] = 0x7f;
    EXPECT_EQ(LedgerReader::open(endless_after(file, taken)).error().reason,
              DecodeReason::too_many);
    EXPECT_LE(taken, 4'096U);

    file[length_at + 3] = 1;
    ByteSource of_known_size = endless_after(file, taken);
    of_known_size.size = file.size();
    EXPECT_EQ(LedgerReader::open(of_known_size).error().reason, DecodeReason::truncated);
    EXPECT_LE(taken, 2 * 4'096U);
}

TEST(LedgerFile, AFileThatEndsInABlockNamesItsBeginning) {
    const Bytes file = file_of(some_blocks(1));
    const DecodeError error = read_all(ByteView{file}.first(file.size() - 33)).error();
    EXPECT_EQ(error.field, "block");
    EXPECT_EQ(error.offset, LedgerReader::open(file)->next_block()->offset);
}

TEST(LedgerFile, AFileThatEndsBetweenTwoPartsNamesTheMissingOne) {
    const std::vector<Output> gifts(200, Output{bezants(1), PublicKeyHash{}});
    const Bytes file = file_of({Block{}}, built_in_parameters("classroom", gifts).value());
    const std::size_t block_at = LedgerReader::open(file)->next_block()->offset;
    EXPECT_EQ(read_all(ByteView{file}.first(block_at - 8)).error().field, "block count");
    EXPECT_EQ(read_all(ByteView{file}.first(file.size() - 32)).error().field, "checksum");
}

TEST(LedgerFile, TheGreatestLengthsAreNotRefusedAsTooLong) {
    const Bytes file = file_of(some_blocks(100));
    const auto refusal_with = [&](std::size_t length_at, std::size_t length) {
        Bytes altered = file;
        for (std::size_t i = 0; i < 4; ++i)
            altered[length_at + i] = static_cast<Byte>(length >> (8 * i));
        auto reader = LedgerReader::open({.read = memory_source(altered).read, .size = {}});
        return (reader ? reader->next_block().error() : reader.error()).reason;
    };
    const std::size_t block_at = LedgerReader::open(file)->next_block()->offset;
    EXPECT_NE(refusal_with(block_at - 4, block_bytes_most), DecodeReason::too_many);
    EXPECT_EQ(refusal_with(block_at - 4, block_bytes_most + 1), DecodeReason::too_many);
    const std::size_t genesis_at = block_at - 8 - encoded_size(network().genesis);
    const std::size_t genesis_max = (std::size_t{1} << 30U) - genesis_at;
    EXPECT_EQ(refusal_with(genesis_at - 4, genesis_max), DecodeReason::truncated);
    EXPECT_EQ(refusal_with(genesis_at - 4, genesis_max + 1), DecodeReason::too_many);
}

}  // namespace
}  // namespace bezant
