// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/signature_batch.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "core/base/check.hpp"
#include "core/crypto/ed25519_encoding.hpp"
#include "core/crypto/processor.hpp"
#include "core/crypto/signatures/equations.hpp"
#include "core/crypto/signatures/multiples.hpp"

namespace bezant {

namespace {

struct SignatureImplementation {
    SignatureKernel kernel;
    const signatures::KernelFunctions* functions;
    bool (*is_available)();
};

bool anywhere() { return true; }

#if defined(__x86_64__)
bool has_avx2_and_fma() { return processor_features().avx2 && processor_features().fma; }
bool has_avx512_ifma() { return processor_features().avx512_ifma; }
#endif

/// All kernels, slowest first.
constexpr auto signature_implementations = std::to_array<SignatureImplementation>({
    {SignatureKernel::scalar, &signatures::scalar_functions, anywhere},
#if defined(__x86_64__)
    {SignatureKernel::avx2, &signatures::avx2_functions, has_avx2_and_fma},
    {SignatureKernel::avx512, &signatures::avx512_functions, has_avx512_ifma},
#endif
});

constexpr std::size_t signatures_at_once = 64;

/// Adds the verdicts on at most 64 signatures.
void verify_some(std::span<const SignedHash> signed_hashes,
                 const signatures::KernelFunctions& functions, std::vector<bool>& verdicts) {
    const std::size_t count = signed_hashes.size();
    std::array<Hash512, signatures_at_once> hashes;
    functions.hash(signed_hashes, std::span{hashes}.first(count));
    // Equations with tables fill the list from its front, the others from its back, so that at
    // most one group of lanes has both kinds.
    std::array<signatures::Equation, signatures_at_once> equations;
    std::array<std::size_t, signatures_at_once> slots{};
    for (std::size_t i = 0, front = 0, back = count; i < count; ++i) {
        const SignedHash& each = signed_hashes[i];
        const bool has_table = each.multiples != nullptr;
        CHECK(!has_table || each.multiples->key == each.key, "a table belongs to its key");
        slots[i] = has_table ? front++ : --back;
        equations[slots[i]] = {each.key, each.signature, signatures::to_scalar(hashes[i]),
                               each.multiples};
    }
    std::array<bool, signatures_at_once> hold{};
    functions.evaluate(std::span{equations}.first(count), std::span{hold}.first(count));
    for (std::size_t i = 0; i < count; ++i)
        verdicts.push_back(hold[slots[i]] &&
                           has_valid_encoding(signed_hashes[i].key, signed_hashes[i].signature));
}

}  // namespace

std::string_view to_text(SignatureKernel kernel) {
    switch (kernel) {
        case SignatureKernel::scalar:
            return "scalar";
        case SignatureKernel::avx2:
            return "avx2";
        case SignatureKernel::avx512:
            return "avx512";
    }
    CHECK(false, "every kernel has a name");
}

std::span<const SignatureKernel> available_signature_kernels() {
    static const std::vector<SignatureKernel> kernels = [] {
        std::vector<SignatureKernel> found;
        for (const SignatureImplementation& implementation : signature_implementations)
            if (implementation.is_available()) found.push_back(implementation.kernel);
        return found;
    }();
    return kernels;
}

SignatureKernel fastest_signature_kernel() { return available_signature_kernels().back(); }

const signatures::KernelFunctions& signatures::kernel_functions(SignatureKernel kernel) {
    const auto found =
        std::ranges::find(signature_implementations, kernel, &SignatureImplementation::kernel);
    CHECK(found != signature_implementations.end() && found->is_available(),
          "the processor can run the kernel");
    return *found->functions;
}

signatures::Fraction signatures::multiply_base(const Scalar& number) {
    static const KernelFunctions& fastest = kernel_functions(fastest_signature_kernel());
    return fastest.multiply_base(number);
}

std::vector<bool> signatures::verify_each_with(const KernelFunctions& functions,
                                               std::span<const SignedHash> signed_hashes) {
    std::vector<bool> verdicts;
    verdicts.reserve(signed_hashes.size());
    while (!signed_hashes.empty()) {
        const auto some = signed_hashes.first(std::min(signatures_at_once, signed_hashes.size()));
        // A single one takes as long as a group does, or less.
        verify_some(some, some.size() == 1 ? scalar_functions : functions, verdicts);
        signed_hashes = signed_hashes.subspan(some.size());
    }
    return verdicts;
}

std::vector<bool> verify_each(std::span<const SignedHash> signatures, SignatureKernel kernel) {
    return signatures::verify_each_with(signatures::kernel_functions(kernel), signatures);
}

}  // namespace bezant
