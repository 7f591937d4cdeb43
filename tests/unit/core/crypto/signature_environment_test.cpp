// SPDX-License-Identifier: Apache-2.0
// Only a kernel for x86 calculates with floating-point numbers. The register MXCSR is its whole
// environment.
#if defined(__x86_64__)

#include <gtest/gtest.h>
#include <pmmintrin.h>

#include "core/crypto/signatures/scalar_curve.hpp"
#include "tests/unit/core/crypto/signature_paths.hpp"

namespace bezant::test {
namespace {

/// Returns each rounding mode alone, with subnormal numbers taken for zero, with all exceptions
/// trapping, and with all their flags raised.
std::vector<unsigned> floating_point_environments() {
    std::vector<unsigned> environments;
    constexpr std::array<unsigned, 4> roundings{_MM_ROUND_NEAREST, _MM_ROUND_DOWN, _MM_ROUND_UP,
                                                _MM_ROUND_TOWARD_ZERO};
    for (const unsigned trapping : roundings) {
        const unsigned usual = trapping | _MM_MASK_MASK;
        environments.insert(environments.end(),
                            {usual, usual | _MM_FLUSH_ZERO_ON | _MM_DENORMALS_ZERO_ON, trapping,
                             usual | _MM_EXCEPT_MASK});
    }
    return environments;
}

/// Checks that the function returns `expected` in every environment, and leaves it as it is.
void expect_in_every_environment(const auto& expected, const auto& function) {
    for (const unsigned environment : floating_point_environments()) {
        const unsigned before = _mm_getcsr();
        _mm_setcsr(environment);
        const auto result = function();
        const unsigned after = _mm_getcsr();
        _mm_setcsr(before);
        EXPECT_EQ(result, expected) << "MXCSR " << std::hex << environment;
        EXPECT_EQ(after, environment);
    }
}

TEST(FloatingPointEnvironment, ChangesNoVerdictAndStaysAsItIs) {
    Random random{61};
    std::vector<SignedHash> signatures;
    std::vector<bool> expected;
    std::vector<std::unique_ptr<const KeyMultiples>> tables;
    for (int i = 0; i < 16; ++i) {
        SignedHash& each = signatures.emplace_back(random_signature(random));
        if (i < 8) each.multiples = tables.emplace_back(multiples_of(each.key)).get();
        expected.push_back(i % 5 != 0);
        if (!expected.back()) each.message = {};
    }
    for (const TestedKernel& kernel : tested_kernels()) {
        SCOPED_TRACE(kernel.name);
        expect_in_every_environment(
            expected, [&] { return verify_each_with(*kernel.functions, signatures); });
    }
    const SignedHash& valid = signatures[1];
    expect_in_every_environment(
        true, [&] { return verify(valid.key, valid.message.view(), valid.signature); });
}

TEST(FloatingPointEnvironment, ChangesNoKeyOrSignatureAndStaysAsItIs) {
    Random random{62};
    for (int i = 0; i < 20; ++i) {
        const SecretSeed seed{random_fixed<Hash256>(random).bytes};
        const auto message = random_fixed<Hash256>(random);
        const SigningKey key = SigningKey::from_seed(seed);
        const Signature signature = key.sign(message.view());
        expect_in_every_environment(key.public_key(),
                                    [&] { return SigningKey::from_seed(seed).public_key(); });
        expect_in_every_environment(signature, [&] { return key.sign(message.view()); });
        expect_in_every_environment(signature, [&] { return key.sign_openly(message.view()); });
    }
}

// `sign_openly` uses only the fastest kernel.
TEST(FloatingPointEnvironment, ChangesNoMultipleOfTheBasePointAndStaysAsItIs) {
    Random random{63};
    for (const TestedKernel& kernel : tested_kernels()) {
        SCOPED_TRACE(kernel.name);
        for (int i = 0; i < 5; ++i) {
            const auto number = signatures::to_scalar(random_fixed<Hash512>(random));
            const auto multiple = [&] {
                const auto point = kernel.functions->multiply_base(number);
                return std::array{signatures::ScalarCurve::canonical(point.x),
                                  signatures::ScalarCurve::canonical(point.y),
                                  signatures::ScalarCurve::canonical(point.z)};
            };
            expect_in_every_environment(multiple(), multiple);
        }
    }
}

}  // namespace
}  // namespace bezant::test

#endif
