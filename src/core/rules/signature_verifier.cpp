// SPDX-License-Identifier: Apache-2.0
#include "core/rules/signature_verifier.hpp"

#include <algorithm>
#include <functional>

#include "core/base/check.hpp"
#include "core/crypto/ed25519.hpp"

namespace bezant {

std::vector<bool> SignatureVerifier::are_valid(std::span<const SignedHash> signatures) {
    std::vector<bool> verdicts;
    verdicts.reserve(signatures.size());
    for (const SignedHash& each : signatures)
        verdicts.push_back(is_valid(each.key, each.message, each.signature));
    return verdicts;
}

void SignatureVerifier::expect_valid(const PublicKey& key, const Hash256& message,
                                     const Signature& signature) {
    CHECK(is_valid(key, message, signature), "the program's own signatures are valid");
}

bool DirectVerifier::is_valid(const PublicKey& key, const Hash256& message,
                              const Signature& signature) {
    return verify(key, message.view(), signature);
}

std::vector<bool> DirectVerifier::are_valid(std::span<const SignedHash> signatures) {
    return verify_each(signatures);
}

DeferringVerifier::~DeferringVerifier() { settle(); }

void DeferringVerifier::expect_valid(const PublicKey& key, const Hash256& message,
                                     const Signature& signature) {
    expected_.push_back({key, message, signature, keys_.count_use(key)});
    if (expected_.size() == signatures_together) settle();
}

void DeferringVerifier::settle() {
    check_own_signatures(expected_);
    expected_.clear();
}

void check_own_signatures(std::span<const SignedHash> signatures) {
    CHECK(std::ranges::all_of(verify_each(signatures), std::identity{}),
          "the program's own signatures are valid");
}

}  // namespace bezant
