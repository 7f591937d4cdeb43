// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include "core/chain/local_chain.hpp"
#include "tests/unit/core/chain/late.hpp"
#include "tests/unit/core/chain/shared_archive.hpp"

namespace bezant {
namespace {

using testing::ElementsAre;

/// Blocks 1 to 3 are the best chain. Block 4 is a rival of 2, and of block 5 on it only the header
/// is known.
class SetAside : public testing::Test {
protected:
    SetAside() {
        for (const std::size_t parent : {0U, 1U, 2U, 1U, 4U}) builder.grow(parent, 0);
        shared.add();
        receive_all(chain);
    }
    void receive_all(LocalChain& receiver) {
        for (std::size_t block = 1; block <= 5; ++block) {
            EXPECT_TRUE(receiver.accept_header(at(block), test::late));
            EXPECT_TRUE(block == 5 || receiver.accept_body(at(block)));
        }
    }
    BlockIndex at(std::size_t block) { return shared.index(block); }

    test::ChainBuilder builder{1};
    test::SharedArchive shared{builder};
    LocalChain chain{shared.archive()};
};

TEST_F(SetAside, MovesTheTipToTheBestOtherBranchAndBack) {
    const TipChange away = chain.set_aside(at(2));
    EXPECT_EQ(away.from, at(3));
    EXPECT_THAT(away.disconnected, ElementsAre(at(3), at(2)));
    EXPECT_THAT(away.connected, ElementsAre(at(4)));
    EXPECT_EQ(chain.best_header(), at(5));
    EXPECT_EQ(chain.greatest_height(), Height{3});
    EXPECT_FALSE(chain.set_aside(at(2)).moved());
    EXPECT_THAT(chain.blocks_set_aside(), ElementsAre(at(2)));

    EXPECT_THAT(chain.reconsider(at(3)).connected, ElementsAre(at(2), at(3)));
    EXPECT_EQ(chain.best_header(), at(3));
}

TEST_F(SetAside, HoldsForLaterDescendants) {
    (void)chain.set_aside(at(2));
    const std::size_t child = builder.grow(3, 0);
    shared.add();
    ASSERT_TRUE(chain.accept_header(at(child), test::late));
    EXPECT_EQ(chain.best_header(), at(5));
    EXPECT_FALSE(chain.accept_body(at(child)).value().moved());
}

TEST_F(SetAside, IsRestoredWithTheTip) {
    chain.resume(at(4), {at(2)});
    EXPECT_EQ(chain.tip(), at(4));
    EXPECT_TRUE(chain.is_set_aside(at(3)));
    EXPECT_EQ(chain.best_header(), at(5));
    EXPECT_EQ(chain.greatest_height(), Height{3});
}

}  // namespace
}  // namespace bezant
