// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <vector>

#include "core/crypto/hash.hpp"
#include "core/crypto/signature_batch.hpp"
#include "core/crypto/signatures/limbs.hpp"

namespace bezant::signatures {

/// A little-endian number below L, the order of the base point.
struct ScalarTag;
using Scalar = FixedBytes<ScalarTag, 32>;

/// Returns the hash, read as a little-endian number, modulo L.
[[nodiscard]] Scalar to_scalar(const Hash512& hash);
/// Returns a b + c modulo L. `a` may be any number.
[[nodiscard]] Scalar multiply_add(const Scalar& a, const Scalar& b, const Scalar& c);

/// The equation S B = R + k A of one signature. A, R and S may be any bytes, but the verdict on
/// it is that on the signature only if they pass `has_valid_encoding`.
struct Equation {
    PublicKey a;
    Signature r_and_s;
    Scalar k;
    const KeyMultiples* multiples = nullptr;  ///< of A, if it has a table

    [[nodiscard]] bool has_table() const { return multiples != nullptr; }
};

/// A point x = X/Z, y = Y/Z.
struct Fraction {
    Limbs x, y, z;
};

/// What a kernel calculates. It may be called only if the processor has its instructions. No result
/// depends on the floating-point environment, and that stays as it is.
struct KernelFunctions {
    /// Sets verdicts[i] to whether equation i holds, whatever the others are. A point that is not
    /// on the curve fulfils none. Tables of keys are used where all lanes of a group have one.
    void (*evaluate)(std::span<const Equation> equations, std::span<bool> verdicts);
    /// Sets hashes[i] to SHA-512(R || A || message) of signature i.
    void (*hash)(std::span<const SignedHash> signatures, std::span<Hash512> hashes);
    /// Returns the base point times this number.
    Fraction (*multiply_base)(const Scalar& number);
};

extern const KernelFunctions scalar_functions;
#if defined(__x86_64__)
extern const KernelFunctions avx2_functions;
extern const KernelFunctions avx512_functions;
#endif

/// Returns the functions of a kernel, which must be available.
[[nodiscard]] const KernelFunctions& kernel_functions(SignatureKernel kernel);

/// Does what `verify_each` does, with these functions.
[[nodiscard]] std::vector<bool> verify_each_with(const KernelFunctions& functions,
                                                 std::span<const SignedHash> signed_hashes);

/// Returns the base point times this number, with the fastest kernel.
[[nodiscard]] Fraction multiply_base(const Scalar& number);

}  // namespace bezant::signatures
