// SPDX-License-Identifier: Apache-2.0
#include "node/stratum/getwork.hpp"

#include <gtest/gtest.h>

#include <set>

#include "core/base/hex.hpp"
#include "core/ledger/codec.hpp"
#include "node/stratum/limits.hpp"
#include "tests/support/fake_node.hpp"

namespace bezant::test {
namespace {

using stratum::GetworkSource;

class Getwork : public testing::Test {
protected:
    FakeNode node;
    GetworkSource source{node};
};

TEST_F(Getwork, ReturnsADifferentHeaderEachTime) {
    std::set<MerkleRoot> roots;
    for (int i = 0; i < 100; ++i) roots.insert(source.issue().header.merkle_root);
    EXPECT_EQ(roots.size(), 100U);
}

TEST_F(Getwork, FindsTheBlockOfAMinedHeader) {
    BlockHeader header = source.issue().header;
    (void)source.issue();
    header.time += 5;
    mine(header);
    const auto block = source.find(header);
    ASSERT_TRUE(block);
    EXPECT_EQ(block->header, header);
    EXPECT_EQ(merkle_root(*block), header.merkle_root);
}

TEST_F(Getwork, FindsNoBlockForForeignHeadersOrAnotherTip) {
    BlockHeader header = source.issue().header;
    BlockHeader other = header;
    other.merkle_root.bytes[0] ^= 1;
    EXPECT_FALSE(source.find(other));
    EXPECT_TRUE(source.find(header));
    node.extend();
    EXPECT_FALSE(source.find(header));
}

TEST_F(Getwork, RemembersTheLatestHeaders) {
    const BlockHeader first = source.issue().header;
    for (std::size_t i = 1; i < stratum::getworks_max; ++i) (void)source.issue();
    EXPECT_TRUE(source.find(first));
    (void)source.issue();
    EXPECT_FALSE(source.find(first));
}

TEST_F(Getwork, ReadsHeadersWithAnyPadding) {
    const BlockHeader header = source.issue().header;
    auto data = stratum::getwork_data(header);
    EXPECT_EQ(stratum::header_in_getwork_data(data), header);
    std::fill(data.begin() + header_bytes, data.end(), Byte{0x55});
    EXPECT_EQ(stratum::header_in_getwork_data(data), header);
    EXPECT_FALSE(stratum::header_in_getwork_data(ByteView{data}.first(127)));
    EXPECT_FALSE(stratum::header_in_getwork_data({}));
}

/// The padding is that of SHA-256 for 80 bytes, with each group of four bytes reversed.
TEST_F(Getwork, HasThePaddingOfSha256) {
    const auto data = stratum::getwork_data(source.issue().header);
    const std::string padding = to_hex(ByteView{data}.subspan(header_bytes));
    EXPECT_EQ(padding, "00000080" + std::string(80, '0') + "80020000");
}

TEST_F(Getwork, ForgetsOneHeaderForEachNewOne) {
    (void)source.issue();
    const BlockHeader second = source.issue().header;
    const BlockHeader third = source.issue().header;
    for (std::size_t i = 1; i < stratum::getworks_max; ++i) (void)source.issue();
    EXPECT_FALSE(source.find(second));
    EXPECT_TRUE(source.find(third));
}

}  // namespace
}  // namespace bezant::test
