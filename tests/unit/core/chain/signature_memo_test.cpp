// SPDX-License-Identifier: Apache-2.0
#include "core/chain/signature_memo.hpp"

#include <gtest/gtest.h>

namespace bezant {
namespace {

/// Finds every second signature valid, whatever it is.
class Alternating final : public SignatureVerifier {
public:
    [[nodiscard]] bool is_valid(const PublicKey& /*key*/, const Hash256& /*message*/,
                                const Signature& /*signature*/) override {
        return (++asked_ % 2) == 1;
    }
    [[nodiscard]] int asked() const { return asked_; }

private:
    int asked_ = 0;
};

TEST(SignatureMemo, RemembersAllVerdicts) {
    Alternating verifier;
    SignatureMemo memo{verifier};
    const PublicKey key{{1}};
    for (int i = 0; i < 3; ++i) {
        EXPECT_TRUE(memo.is_valid(key, {}, Signature{{1}}));
        EXPECT_FALSE(memo.is_valid(key, {}, Signature{{2}}));
    }
    EXPECT_EQ(verifier.asked(), 2);
    EXPECT_EQ(memo.size(), 2U);
    EXPECT_EQ(memo.verified(), 2U);
}

TEST(SignatureMemo, ForgetsTheOlderHalfAtTheLimit) {
    Alternating verifier;
    SignatureMemo memo{verifier, 8};
    for (std::uint8_t i = 0; i < 8; ++i) (void)memo.is_valid({}, {}, Signature{{i}});
    EXPECT_EQ(memo.size(), 8U);
    (void)memo.is_valid({}, {}, Signature{{3}});
    EXPECT_EQ(verifier.asked(), 8) << "all eight are remembered";
    (void)memo.is_valid({}, {}, Signature{{8}});
    EXPECT_EQ(memo.size(), 5U);
    (void)memo.is_valid({}, {}, Signature{{7}});
    EXPECT_EQ(verifier.asked(), 9) << "the recent half is remembered";
    (void)memo.is_valid({}, {}, Signature{{3}});
    EXPECT_EQ(verifier.asked(), 10) << "the older half is forgotten";
    EXPECT_EQ(memo.verified(), 10U);
}

TEST(SignatureMemo, AsksTogetherOnlyForUnknownVerdicts) {
    Alternating verifier;
    SignatureMemo memo{verifier};
    EXPECT_TRUE(memo.is_valid({}, {}, Signature{{1}}));
    const std::array<SignedHash, 3> signatures{
        {{{}, {}, Signature{{2}}}, {{}, {}, Signature{{1}}}, {{}, {}, Signature{{3}}}}};
    const std::vector<bool> expected{false, true, true};
    EXPECT_EQ(memo.are_valid(signatures), expected);
    EXPECT_EQ(verifier.asked(), 3);
    EXPECT_EQ(memo.verified(), 3U);
    EXPECT_EQ(memo.are_valid(std::span{signatures}.subspan(1)), (std::vector{true, true}));
    EXPECT_EQ(verifier.asked(), 3);
}

TEST(SignatureMemo, KeepsNoRefusalOfASharedCalculation) {
    Alternating verifier;
    SignatureMemo memo{verifier};
    const std::array<SignedHash, 2> signatures{
        {{{}, {}, Signature{{1}}}, {{}, {}, Signature{{2}}}}};
    EXPECT_EQ(memo.are_valid(signatures), (std::vector{true, false}));
    EXPECT_TRUE(memo.is_valid({}, {}, Signature{{2}})) << "it is verified again, alone";

    EXPECT_FALSE(memo.is_valid({}, {}, Signature{{3}}));
    const SignedHash confirmed{{}, {}, Signature{{3}}};
    EXPECT_EQ(memo.are_valid({&confirmed, 1}), std::vector{false});
    EXPECT_EQ(verifier.asked(), 4) << "a confirmed refusal is remembered";
}

/// Counts expected signatures, and finds all others invalid.
class Doubtful final : public SignatureVerifier {
public:
    [[nodiscard]] bool is_valid(const PublicKey& /*key*/, const Hash256& /*message*/,
                                const Signature& /*signature*/) override {
        return false;
    }
    void expect_valid(const PublicKey& /*key*/, const Hash256& /*message*/,
                      const Signature& /*signature*/) override {
        ++expected;
    }
    void settle() override { ++settled; }

    int expected = 0;
    int settled = 0;
};

TEST(SignatureMemo, PassesAnExpectedSignatureOnOnce) {
    Doubtful verifier;
    SignatureMemo memo{verifier};
    for (int i = 0; i < 2; ++i) memo.expect_valid({}, {}, Signature{{1}});
    EXPECT_EQ(verifier.expected, 1);
    EXPECT_TRUE(memo.is_valid({}, {}, Signature{{1}}));
    EXPECT_FALSE(memo.is_valid({}, {}, Signature{{2}}));
    EXPECT_EQ(memo.verified(), 2U);
    memo.settle();
    EXPECT_EQ(verifier.settled, 1);
    EXPECT_DEATH(memo.expect_valid({}, {}, Signature{{2}}), "own signatures are valid");
}

TEST(SignatureMemo, DistinguishesSignaturesThatDifferInOnePart) {
    Alternating verifier;
    SignatureMemo memo{verifier};
    (void)memo.is_valid({}, {}, {});
    (void)memo.is_valid(PublicKey{{1}}, {}, {});
    (void)memo.is_valid({}, Hash256{{1}}, {});
    (void)memo.is_valid({}, {}, Signature{{1}});
    EXPECT_EQ(verifier.asked(), 4);
}

}  // namespace
}  // namespace bezant
