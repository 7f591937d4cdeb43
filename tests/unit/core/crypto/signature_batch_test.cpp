// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/signature_batch.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "core/base/random.hpp"
#include "core/crypto/reference_verification.hpp"
#include "core/crypto/signatures/equations.hpp"
#include "core/crypto/signatures/multiples.hpp"
#include "tests/unit/core/crypto/signature_paths.hpp"
#include "tests/unit/core/crypto/slow_ed25519.hpp"

namespace bezant {
namespace {

using test::expect_verdicts;
using test::random_fixed;
using test::random_signature;

/// Changes one bit of key, message or signature.
void alter(SignedHash& signature, Random& random) {
    const std::array<std::span<Byte>, 3> parts{signature.key.bytes, signature.message.bytes,
                                               signature.signature.bytes};
    const std::span<Byte> part = parts[random.below(3)];
    Byte& byte = part[random.below(part.size())];
    byte = static_cast<Byte>(byte ^ 1U << random.below(8));
}

// Altered signatures fail by the equation with the cofactor, too, so any libsodium agrees.
TEST(SignatureBatch, KernelsAgreeWithLibsodiumOnGoodAndAlteredSignatures) {
    Random random{31};
    std::vector<SignedHash> signatures;
    std::vector<bool> expected;
    for (int i = 0; i < 150; ++i) {
        signatures.push_back(random_signature(random));
        if (random.below(2) == 0) alter(signatures.back(), random);
        expected.push_back(does_libsodium_accept(signatures.back()));
    }
    EXPECT_GT(std::ranges::count(expected, true), 50);
    EXPECT_GT(std::ranges::count(expected, false), 50);
    expect_verdicts(signatures, expected);
}

// Random keys and signatures are canonical in most cases, but often no points of the curve.
TEST(SignatureBatch, KernelsAgreeWithTheSlowTwinOnRandomAndExtremeBytes) {
    Random random{33};
    std::vector<SignedHash> signatures;
    std::vector<bool> expected;
    for (int i = 0; i < 60; ++i) {
        SignedHash made = random_signature(random);
        const auto fill = [&](std::span<Byte> part) {
            if (random.below(3) > 0) return;
            const Byte middle = random.below(2) == 0 ? 0 : 0xff;
            std::ranges::fill(part, middle);
            part.front() = static_cast<Byte>(random.below(256));
            part.back() = static_cast<Byte>(random.below(256));
        };
        fill(made.key.bytes);
        fill(std::span{made.signature.bytes}.first<32>());
        fill(std::span{made.signature.bytes}.last<32>());
        signatures.push_back(made);
        expected.push_back(test::slowly_verify(made.key, made.message.view(), made.signature));
    }
    expect_verdicts(signatures, expected);
}

TEST(SignatureBatch, TheSlowTwinAgreesWithLibsodium) {
    Random random{34};
    for (int i = 0; i < 10; ++i) {
        SignedHash each = random_signature(random);
        if (i % 2 == 1) alter(each, random);
        EXPECT_EQ(test::slowly_verify(each.key, each.message.view(), each.signature),
                  does_libsodium_accept(each));
    }
}

/// x/z and y/z as numbers.
std::pair<test::Number, test::Number> coordinates(const signatures::Fraction& point) {
    const test::Number scale = test::inverse_in_field(test::value_of(point.z));
    return {test::in_field(test::value_of(point.x) * scale),
            test::in_field(test::value_of(point.y) * scale)};
}

TEST(SignatureBatch, KernelsMultiplyTheBasePointAlike) {
    Random random{35};
    // The digits of 16 and 496 are the largest that a table has.
    std::vector<test::Number> numbers{0, 1, 16, 496, test::group_order - 1};
    while (numbers.size() < 20) numbers.push_back(test::random_scalar(random));
    for (const test::Number& each : numbers) {
        signatures::Scalar number;
        test::write_number(each, number.bytes);
        const test::SlowPoint slow = each * test::slow_base;
        const test::Number scale = test::inverse_in_field(slow.z);
        const std::pair expected{test::in_field(slow.x * scale), test::in_field(slow.y * scale)};
        for (const auto& [name, kernel] : test::tested_kernels())
            ASSERT_EQ(coordinates(kernel->multiply_base(number)), expected) << name;
    }
}

// A table with the right name and the multiples of another key shows which signatures read one.
TEST(SignatureBatch, TablesAreUsedAmongSignaturesWithoutOne) {
    Random random{36};
    const SignedHash plain = random_signature(random);
    const auto wrong = std::make_unique<KeyMultiples>(*multiples_of(random_signature(random).key));
    wrong->key = plain.key;
    SignedHash with_table = plain;
    with_table.multiples = wrong.get();
    std::vector<SignedHash> signatures;
    std::vector<bool> expected;
    for (int i = 0; i < 8; ++i) {
        signatures.insert(signatures.end(), {plain, with_table});
        expected.insert(expected.end(), {true, false});
    }
    for (const SignatureKernel kernel : available_signature_kernels())
        EXPECT_EQ(verify_each(signatures, kernel), expected) << to_text(kernel);
}

TEST(SignatureBatchDeathTest, TheTableOfAnotherKeyStopsTheProgram) {
    Random random{37};
    SignedHash signature = random_signature(random);
    const auto other = multiples_of(random_signature(random).key);
    signature.multiples = other.get();
    EXPECT_DEATH((void)verify_each({&signature, 1}), "a table belongs to its key");
}

// The two others run on every processor.
TEST(SignatureBatch, TheAvx2KernelIsTestedOrThisSaysThatItIsNot) {
    if (!test::has_avx2_kernel()) GTEST_SKIP() << "this processor cannot run the AVX2 kernel";
    EXPECT_GE(test::tested_kernels().size(), 3U);
}

TEST(SignatureBatch, KernelsHaveNames) {
    EXPECT_EQ(available_signature_kernels().front(), SignatureKernel::scalar);
    EXPECT_EQ(to_text(SignatureKernel::scalar), "scalar");
    EXPECT_EQ(to_text(SignatureKernel::avx2), "avx2");
    EXPECT_EQ(to_text(SignatureKernel::avx512), "avx512");
}

}  // namespace
}  // namespace bezant
