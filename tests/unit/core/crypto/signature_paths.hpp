// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <vector>

#include "core/base/random.hpp"
#include "core/crypto/signatures/multiples.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/core/crypto/kernels/kernels.hpp"

namespace bezant::test {

template <class Fixed>
Fixed random_fixed(Random& random) {
    Fixed fixed;
    for (Byte& byte : fixed.bytes) byte = static_cast<Byte>(random.below(256));
    return fixed;
}

inline SignedHash random_signature(Random& random) {
    SecretSeed seed;
    for (Byte& byte : seed.writable()) byte = static_cast<Byte>(random.below(256));
    const SigningKey key = SigningKey::from_seed(seed);
    const auto message = random_fixed<Hash256>(random);
    return {key.public_key(), message, key.sign(message.view())};
}

inline signatures::Equation equation_of(const SignedHash& signature) {
    Bytes hashed(signature.signature.bytes.begin(), signature.signature.bytes.begin() + 32);
    hashed.insert(hashed.end(), signature.key.bytes.begin(), signature.key.bytes.end());
    hashed.insert(hashed.end(), signature.message.bytes.begin(), signature.message.bytes.end());
    return {signature.key, signature.signature, signatures::to_scalar(sha512(hashed)),
            signature.multiples};
}

/// Returns which equations hold, whatever their encodings are.
inline std::vector<bool> evaluated(const signatures::KernelFunctions& kernel,
                                   std::span<const signatures::Equation> equations) {
    const auto verdicts = std::make_unique<bool[]>(equations.size());
    kernel.evaluate(equations, {verdicts.get(), equations.size()});
    return std::vector<bool>(verdicts.get(), verdicts.get() + equations.size());
}

/// Checks that every kernel gives these verdicts, in whatever lanes the signatures are and however
/// many are verified together.
inline void expect_kernel_verdicts(std::vector<SignedHash> signatures, std::vector<bool> expected) {
    for (const auto& [name, kernel] : tested_kernels()) {
        for (std::size_t shift = 0; shift < seeds_to_try(8); ++shift) {
            ASSERT_EQ(verify_each_with(*kernel, signatures), expected) << name;
            std::ranges::rotate(signatures, signatures.begin() + 1);
            std::rotate(expected.begin(), expected.begin() + 1, expected.end());
        }
        for (std::size_t size = 0; size < std::min(signatures.size(), seeds_to_try(20)); ++size) {
            const std::vector<bool> some(expected.begin(),
                                         expected.begin() + static_cast<std::ptrdiff_t>(size));
            ASSERT_EQ(verify_each_with(*kernel, std::span{signatures}.first(size)), some)
                << size << " with " << name;
        }
    }
}

/// Checks that `verify` and all kernels give these verdicts, whichever keys have tables.
inline void expect_verdicts(std::vector<SignedHash> signatures, const std::vector<bool>& expected) {
    for (std::size_t i = 0; i < signatures.size(); ++i) {
        const SignedHash& each = signatures[i];
        ASSERT_EQ(verify(each.key, each.message.view(), each.signature), expected[i]) << i;
        ASSERT_EQ(verify_each({&each, 1}), std::vector<bool>{expected[i]}) << i;
    }
    expect_kernel_verdicts(signatures, expected);
    std::vector<std::unique_ptr<const KeyMultiples>> tables;
    for (const std::size_t first : {0U, 1U}) {
        SCOPED_TRACE(first == 0 ? "every second key has a table" : "all points have tables");
        for (std::size_t i = first; i < signatures.size(); i += 2)
            signatures[i].multiples = tables.emplace_back(multiples_of(signatures[i].key)).get();
        expect_kernel_verdicts(signatures, expected);
    }
}

}  // namespace bezant::test
