// SPDX-License-Identifier: Apache-2.0
#include "core/rules/signature_verifier.hpp"
#include <gtest/gtest.h>
#include <cstdlib>
#include "core/rules/sound_payment.hpp"
#include "tests/support/scene.hpp"

namespace bezant {
namespace {

TEST(DeferringVerifierDeathTest, StopsTheProgramAtAWrongSignatureOfItsOwn) {
    const auto expect_forged = [](DeferringVerifier& verifier, std::size_t count) {
        const test::Person alice{"alice"};
        for (; count > 0; --count) verifier.expect_valid(alice.public_key, {}, {});
    };
    EXPECT_DEATH(
        {
            DeferringVerifier ends;
            expect_forged(ends, 1);
        },
        "internal error");
    EXPECT_DEATH(
        {
            DeferringVerifier full;
            expect_forged(full, signatures_together);
            std::_Exit(0);
        },
        "internal error");
    EXPECT_EXIT(
        {
            DeferringVerifier waits;
            expect_forged(waits, signatures_together - 1);
            std::_Exit(0);
        },
        testing::ExitedWithCode(0), "");
}

TEST(PaymentBatch, IsEmptyAfterItsVerdicts) {
    test::Scene scene;
    DirectVerifier verifier;
    PaymentBatch batch{scene.parameters, maximum_supply(scene.parameters)};
    ASSERT_TRUE(batch.add(7, scene.payment(1), std::array{scene.alices_coin.coin}));
    EXPECT_EQ(batch.verify(verifier).at(0).number, 7U);
    EXPECT_EQ(batch.signatures(), 0U);
    EXPECT_TRUE(batch.verify(verifier).empty());
}

/// Counts the signatures that are verified alone.
struct AloneCounter : DirectVerifier {
    bool is_valid(const PublicKey& key, const Hash256& message,
                  const Signature& signature) override {
        ++count;
        return DirectVerifier::is_valid(key, message, signature);
    }
    int count = 0;
};

TEST(PaymentBatch, HasAllSignaturesOfABlockButThatOfItsCoinbase) {
    const test::Scene scene;
    AloneCounter verifier;
    EXPECT_TRUE(check_block(scene.block, scene.parent, scene.coins, scene.parameters, verifier));
    EXPECT_EQ(verifier.count, 1);
}

TEST(PaymentBatch, LeavesOutAPaymentOfAnOutputThatItsParentInTheBlockLacks) {
    test::Scene scene;
    scene.payment(2).inputs[0].previous.index = 2;
    scene.seal_again();
    EXPECT_EQ(scene.check().error().reason, Reason::unknown_coin);
}

TEST(DeferringVerifierDeathTest, VerifiesEachFullBatchAndNotOnlyTheFirst) {
    const test::Person alice{"alice"};
    const auto expect_batch = [&](DeferringVerifier& verifier, const Signature& signature) {
        for (std::size_t i = 0; i < signatures_together; ++i)
            verifier.expect_valid(alice.public_key, {}, signature);
    };
    DeferringVerifier verifier;
    expect_batch(verifier, alice.key.sign(Hash256{}.view()));
    EXPECT_DEATH(expect_batch(verifier, {}), "own signatures are valid");
}

}  // namespace
}  // namespace bezant
