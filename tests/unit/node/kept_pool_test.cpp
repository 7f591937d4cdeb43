// SPDX-License-Identifier: Apache-2.0
#include "node/kept_pool.hpp"
#include <gtest/gtest.h>
#include <fstream>
#include "tests/unit/node/wallet/wallet_host.hpp"

namespace bezant::node {
namespace {

class SavedPool : public testing::Test {
protected:
    /// A chain of two payments is saved, and the node starts again.
    SavedPool() {
        const Transaction parent = host.strangers_payment(0, host.stranger().owner);
        host.hand_in(parent);
        child = host.hand_in(host.passed_on(parent, 0, {}));
        EXPECT_TRUE(KeptPool(host.driver(), file).save(saved_at));
        host.restart_without_wallet();
    }
    Result<std::size_t> restore(Duration later = {}, const TransactionId& unwanted = {}) {
        return KeptPool{host.driver(), file}.restore(
            [&](const TransactionId& id) { return id != unwanted; }, saved_at + later);
    }

    WalletHost host{{}};
    const std::string file = host.path() + ".pool";
    const Time saved_at = host.now;
    TransactionId child;
};

TEST_F(SavedPool, ComesBackUntilItsTimeIsOver) {
    EXPECT_EQ(restore(pool_time_max), 0U);
    EXPECT_EQ(restore({}, child), 1U);
    EXPECT_EQ(restore(pool_time_max - microseconds(1)), 2U);
}

TEST_F(SavedPool, KeepsTheAgeOfItsPayments) {
    KeptPool kept{host.driver(), file};
    ASSERT_EQ(kept.restore([](const TransactionId&) { return true; }, saved_at + seconds(1'000)),
              2U);
    kept.expire(saved_at + pool_time_max);
    EXPECT_EQ(host.pool().size(), 0U);
}

TEST_F(SavedPool, IsRefusedWholeIfItsFileIsDamaged) {
    std::filesystem::resize_file(file, std::filesystem::file_size(file) - 1);
    EXPECT_TRUE(error_of(restore()).value().what.contains("is damaged"));
    std::ofstream{file} << std::string{"\x02\0\0\0\0", 5};
    EXPECT_TRUE(error_of(restore()).value().what.contains("version"));
    std::filesystem::remove(file);
    EXPECT_EQ(restore(), 0U);
    std::filesystem::create_directory(file);
    EXPECT_TRUE(error_of(restore()).value().what.contains("cannot read"));
}

TEST_F(SavedPool, CountsTheAgeOfANewPaymentFromWhenItIsFirstSeen) {
    KeptPool kept{host.driver(), file};
    host.hand_in(host.strangers_payment(1, {}));
    kept.expire(saved_at);
    kept.expire(saved_at + pool_time_max - microseconds(1));
    EXPECT_EQ(host.pool().size(), 1U);
    kept.expire(saved_at + pool_time_max);
    EXPECT_EQ(host.pool().size(), 0U);
}

TEST_F(SavedPool, HasParentsBeforeTheirChildren) {
    Transaction payment = host.strangers_payment(1, host.stranger().owner);
    for (int i = 0; i < 8; ++i) {
        host.hand_in(payment);
        payment = host.passed_on(payment, 0, host.stranger().owner);
    }
    ASSERT_TRUE(KeptPool(host.driver(), file).save(saved_at));
    host.restart_without_wallet();
    EXPECT_EQ(restore(), 8U);
}

}  // namespace
}  // namespace bezant::node
