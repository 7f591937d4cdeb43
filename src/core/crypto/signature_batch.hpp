// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "core/crypto/ed25519.hpp"
#include "core/crypto/hash.hpp"

namespace bezant {

struct KeyMultiples;

/// A signature of a hash, to be verified.
struct SignedHash {
    PublicKey key;
    Hash256 message;
    Signature signature;
    /// The key's table from `FrequentKeys`, or nullptr. It saves time, and changes no verdict.
    const KeyMultiples* multiples = nullptr;
};

/// An implementation of `verify_each`. All give the same verdicts, but they need different
/// processors. `bezant bench signatures` measures them.
enum class SignatureKernel : Byte {
    scalar,  ///< portable C++, one signature at a time
    avx2,    ///< x86 with AVX2 and FMA, four signatures at a time
    avx512,  ///< x86 with AVX-512 IFMA, eight signatures at a time
};

/// Returns the kernel's name: "scalar", "avx2" or "avx512".
[[nodiscard]] std::string_view to_text(SignatureKernel kernel);

/// Returns the kernels that this processor can run, slowest first.
[[nodiscard]] std::span<const SignatureKernel> available_signature_kernels();

/// Returns the fastest kernel that this processor can run.
[[nodiscard]] SignatureKernel fastest_signature_kernel();

/// Returns for each signature what `verify` says of it, whatever the others are. With a kernel for
/// several signatures at a time, each costs a fraction of `verify`; 64 at a time are best. The
/// kernel must be available.
[[nodiscard]] std::vector<bool> verify_each(std::span<const SignedHash> signatures,
                                            SignatureKernel kernel = fastest_signature_kernel());

}  // namespace bezant
