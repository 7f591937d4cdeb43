// SPDX-License-Identifier: Apache-2.0
// Checks that verifying signatures together, with any kernel, gives the verdicts that `verify` and
// libsodium give one by one. (Libsodium up to 1.0.18 has the same equation.) Each part of the input
// is a signature as it is, or the seed of a good one, which may be altered in one byte.
#include <algorithm>

#include "core/base/check.hpp"
#include "core/crypto/reference_verification.hpp"
#include "core/crypto/signatures/multiples.hpp"

namespace {

using namespace bezant;

constexpr std::size_t part_bytes = 1 + 32 + 32 + 64;

SignedHash signature_of(std::span<const Byte, part_bytes> part) {
    SignedHash made{.key = PublicKey::from(part.subspan<1, 32>()),
                    .message = Hash256::from(part.subspan<33, 32>()),
                    .signature = Signature::from(part.subspan<65, 64>())};
    if (part[0] % 4 == 0) return made;
    const SigningKey key = SigningKey::from_seed(SecretSeed{part.subspan<1, 32>()});
    made.key = key.public_key();
    made.signature = key.sign(made.message.view());
    if (part[0] % 4 == 1) return made;
    const std::span<Byte> altered =
        part[0] % 4 == 2 ? std::span<Byte>{made.signature.bytes} : std::span<Byte>{made.key.bytes};
    Byte& byte = altered[part[65] % altered.size()];
    byte = static_cast<Byte>(byte ^ part[66]);
    return made;
}

void check_kernels(const std::vector<SignedHash>& signatures, const std::vector<bool>& expected) {
    for (const SignatureKernel kernel : available_signature_kernels())
        CHECK(verify_each(signatures, kernel) == expected, "together they have the same verdicts");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    std::vector<SignedHash> signatures;
    std::vector<bool> expected;
    for (std::span<const Byte> rest{data, size};
         rest.size() >= part_bytes && signatures.size() < 20; rest = rest.subspan(part_bytes)) {
        signatures.push_back(signature_of(rest.first<part_bytes>()));
        expected.push_back(does_libsodium_accept(signatures.back()));
        CHECK(verify(signatures.back().key, signatures.back().message.view(),
                     signatures.back().signature) == expected.back(),
              "a single signature has libsodium's verdict");
    }
    check_kernels(signatures, expected);
    if (signatures.empty()) return 0;
    // A table takes as long as several signatures do, so only the first key gets one.
    const auto table = multiples_of(signatures.front().key);
    signatures.front().multiples = table.get();
    check_kernels(std::vector(2, signatures.front()), std::vector<bool>(2, expected.front()));
    return 0;
}
