// SPDX-License-Identifier: Apache-2.0
#include "crypto/signature_batch.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "base/random.hpp"
#include "crypto/reference_verification.hpp"
#include "crypto/signatures/equations.hpp"
#include "crypto/signatures/multiples.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/crypto/slow_ed25519.hpp"

namespace bezant {
namespace {

template <class Fixed>
Fixed random_fixed(Random& random) {
    Fixed fixed;
    for (Byte& byte : fixed.bytes) byte = static_cast<Byte>(random.below(256));
    return fixed;
}

/// Checks that every kernel gives these verdicts, in whatever lanes the signatures are and however
/// many are verified together.
void expect_kernel_verdicts(std::vector<SignedHash> signatures, std::vector<bool> expected) {
    for (const SignatureKernel kernel : available_signature_kernels()) {
        for (std::size_t shift = 0; shift < 8; ++shift) {
            ASSERT_EQ(verify_each(signatures, kernel), expected) << to_text(kernel);
            std::ranges::rotate(signatures, signatures.begin() + 1);
            std::rotate(expected.begin(), expected.begin() + 1, expected.end());
        }
        for (std::size_t size = 0; size < std::min<std::size_t>(signatures.size(), 20); ++size) {
            const std::vector<bool> some(expected.begin(),
                                         expected.begin() + static_cast<std::ptrdiff_t>(size));
            ASSERT_EQ(verify_each(std::span{signatures}.first(size), kernel), some)
                << size << " with " << to_text(kernel);
        }
    }
}

/// Checks that `verify` and all kernels give these verdicts, whichever keys have tables.
void expect_verdicts(std::vector<SignedHash> signatures, const std::vector<bool>& expected) {
    for (std::size_t i = 0; i < signatures.size(); ++i) {
        const SignedHash& each = signatures[i];
        ASSERT_EQ(verify(each.key, each.message.view(), each.signature), expected[i]) << i;
    }
    expect_kernel_verdicts(signatures, expected);
    std::vector<std::unique_ptr<const KeyMultiples>> tables;
    for (const std::size_t first : {0U, 1U}) {
        SCOPED_TRACE(first == 0 ? "every second key has a table" : "all keys have tables");
        for (std::size_t i = first; i < signatures.size(); i += 2)
            signatures[i].multiples = tables.emplace_back(multiples_of(signatures[i].key)).get();
        expect_kernel_verdicts(signatures, expected);
    }
}

SignedHash random_signature(Random& random) {
    SecretSeed seed;
    for (Byte& byte : seed.writable()) byte = static_cast<Byte>(random.below(256));
    const SigningKey key = SigningKey::from_seed(seed);
    const auto message = random_fixed<Hash256>(random);
    return {key.public_key(), message, key.sign(message.view())};
}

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

/// Signs with a key and an R to which points of small order were added. For one of eight messages
/// the equation without the cofactor holds nevertheless.
SignedHash signature_of_mixed_order(Random& random, const test::SlowPoint& order8) {
    const test::Number a =
        test::number_of(random_fixed<Hash256>(random).view()) % test::group_order;
    const test::Number r =
        test::number_of(random_fixed<Hash256>(random).view()) % test::group_order;
    SignedHash made;
    made.key.bytes = encoded(a * test::slow_base + test::Number{random.below(8)} * order8);
    made.message = random_fixed<Hash256>(random);
    const auto encoded_r = encoded(r * test::slow_base + test::Number{random.below(8)} * order8);
    Bytes hashed(encoded_r.begin(), encoded_r.end());
    hashed.insert(hashed.end(), made.key.bytes.begin(), made.key.bytes.end());
    hashed.insert(hashed.end(), made.message.bytes.begin(), made.message.bytes.end());
    const test::Number k = test::number_of(sha512(hashed).view());
    std::ranges::copy(encoded_r, made.signature.bytes.begin());
    test::write_number((r + k * a) % test::group_order, std::span{made.signature.bytes}.last<32>());
    return made;
}

TEST(SignatureBatch, KernelsAgreeWithTheSlowTwinOnPointsOfMixedOrder) {
    // L times a point whose order is 8 L.
    const std::array<Byte, 32> small{0xc7, 0x17, 0x6a, 0x70, 0x3d, 0x4d, 0xd8, 0x4f,
                                     0xba, 0x3c, 0x0b, 0x76, 0x0d, 0x10, 0x67, 0x0f,
                                     0x2a, 0x20, 0x53, 0xfa, 0x2c, 0x39, 0xcc, 0xc6,
                                     0x4e, 0xc7, 0xfd, 0x77, 0x92, 0xac, 0x03, 0x7a};
    const test::SlowPoint order8 = test::decoded(small).value();
    ASSERT_EQ(test::Number{8} * order8, test::SlowPoint{});
    ASSERT_NE(test::Number{4} * order8, test::SlowPoint{});
    Random random{32};
    std::vector<SignedHash> signatures;
    std::vector<bool> expected;
    for (std::size_t i = 0; i < 24 || std::ranges::count(expected, true) < 3; ++i) {
        const SignedHash made = signature_of_mixed_order(random, order8);
        signatures.push_back(made);
        expected.push_back(test::slowly_verify(made.key, made.message.view(), made.signature));
    }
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
    const auto number = [](const signatures::Limbs& limbs) {
        test::Number sum = 0;
        for (std::size_t i = limbs.size(); i-- > 0;)
            sum = (sum << signatures::limb_bits) + limbs[i];
        return test::in_field(sum);
    };
    const test::Number scale = test::inverse_in_field(number(point.z));
    return {test::in_field(number(point.x) * scale), test::in_field(number(point.y) * scale)};
}

TEST(SignatureBatch, KernelsMultiplyTheBasePointAlike) {
    std::vector kernels{&signatures::scalar_functions};
#if defined(__x86_64__)
    const auto available = available_signature_kernels();
    if (available.size() > 1) kernels.push_back(&signatures::avx2_functions);
    if (available.size() > 2) kernels.push_back(&signatures::avx512_functions);
#endif
    Random random{35};
    for (int i = 0; i < 20; ++i) {
        const auto number = signatures::to_scalar(random_fixed<Hash512>(random));
        const test::SlowPoint slow = test::number_of(number.view()) * test::slow_base;
        const test::Number scale = test::inverse_in_field(slow.z);
        const std::pair expected{test::in_field(slow.x * scale), test::in_field(slow.y * scale)};
        for (const auto* kernel : kernels)
            ASSERT_EQ(coordinates(kernel->multiply_base(number)), expected);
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

TEST(SignatureBatch, KernelsHaveNames) {
    EXPECT_EQ(available_signature_kernels().front(), SignatureKernel::scalar);
    EXPECT_EQ(to_text(SignatureKernel::scalar), "scalar");
    EXPECT_EQ(to_text(SignatureKernel::avx2), "avx2");
    EXPECT_EQ(to_text(SignatureKernel::avx512), "avx512");
}

}  // namespace
}  // namespace bezant
