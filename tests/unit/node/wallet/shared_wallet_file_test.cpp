// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/shared_wallet_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "system/private_file.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/core/keys/wallets.hpp"

namespace bezant::node {
namespace {

class SharedFiles : public testing::Test {
protected:
    static keys::WalletFile wallet_of(Byte who) {
        return keys::make_wallet_file({}, keys::keyring_of(who), keys::secret_of(who), "x",
                                      keys::cheap_lock())
            .value();
    }
    void write(const keys::WalletFile& file) const {
        ASSERT_TRUE(system::write_private_file(path, encoded(file)));
    }

    const test::TemporaryFolder folder;
    const std::string path = folder.file("my.bzw");
};

TEST_F(SharedFiles, ADraftMergesFileAndKnownKeys) {
    keys::WalletFile known = wallet_of(7);
    keys::WalletFile elsewhere = known;
    for (int i = 0; i < 3; ++i) ASSERT_TRUE(issue_address(elsewhere));
    for (keys::BranchKeys& branch : elsewhere.keys) branch.keys.resize(5);
    write(elsewhere);
    known.keys[0].used = 2;
    SharedWalletFile file = SharedWalletFile::open(path, elsewhere.keys).value();
    {
        const auto draft = file.draft(known.keys);
        ASSERT_TRUE(draft);
        ASSERT_TRUE(file.write(*draft));
    }
    const keys::WalletFile written = file.draft(known.keys).value().before;
    EXPECT_EQ(written.keys[0].issued, 3U);
    EXPECT_EQ(written.keys[0].used, 2U);
    EXPECT_EQ(written.keys[0].keys, known.keys[0].keys);
    EXPECT_EQ(written.secret, known.secret);
}

TEST_F(SharedFiles, ADifferentWalletIsNotOverwritten) {
    const keys::WalletFile known = wallet_of(7);
    write(known);
    const SharedWalletFile file = SharedWalletFile::open(path, known.keys).value();
    write(wallet_of(8));
    const auto draft = file.draft(known.keys);
    ASSERT_FALSE(draft);
    EXPECT_THAT(draft.error().what, testing::HasSubstr("has other keys"));
    ASSERT_TRUE(system::write_private_file(path, as_bytes("damaged")));
    EXPECT_THAT(file.draft(known.keys).error().what,
                testing::HasSubstr("is not a whole wallet file"));
}

}  // namespace
}  // namespace bezant::node
