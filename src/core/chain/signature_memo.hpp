// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "core/base/bytes.hpp"
#include "core/crypto/hash.hpp"
#include "core/rules/signature_verifier.hpp"

namespace bezant {

/// Remembers the verdict on each signature by a hash of key, message and signature. So a signature
/// is verified once, however often it comes in payments and blocks. Memory: about 40 bytes a
/// verdict. Reading a verdict costs one hash. When the limit is reached, the older half of the
/// verdicts is forgotten.
class SignatureMemo final : public SignatureVerifier {
public:
    /// `verifier` verifies signatures whose verdict is not remembered, and must outlive the memo.
    /// At most `verdicts_max` verdicts are remembered, and always at least the latest half of that
    /// number.
    explicit SignatureMemo(SignatureVerifier& verifier, std::size_t verdicts_max = SIZE_MAX)
        : verifier_(verifier), verdicts_max_(verdicts_max) {}

    [[nodiscard]] bool is_valid(const PublicKey& key, const Hash256& message,
                                const Signature& signature) override;

    /// Remembers only the valid ones: a refusal counts when `is_valid` has confirmed it.
    [[nodiscard]] std::vector<bool> are_valid(std::span<const SignedHash> signatures) override;

    /// Remembers the signature as valid, and counts it as verified.
    void expect_valid(const PublicKey& key, const Hash256& message,
                      const Signature& signature) override;
    void settle() override { verifier_.settle(); }

    /// Number of signatures verified so far.
    [[nodiscard]] std::size_t verified() const { return verified_; }
    /// Number of verdicts remembered.
    [[nodiscard]] std::size_t size() const { return recent_.size() + older_.size(); }

private:
    using Verdicts = boost::unordered_flat_map<Hash256, bool, DigestHasher>;

    [[nodiscard]] static Hash256 key_of(const PublicKey& key, const Hash256& message,
                                        const Signature& signature);
    [[nodiscard]] std::optional<bool> recall(const Hash256& memo_key);
    void remember(const Hash256& memo_key, bool valid);

    SignatureVerifier& verifier_;
    std::size_t verdicts_max_;
    std::size_t verified_ = 0;
    Verdicts recent_;
    Verdicts older_;
};

}  // namespace bezant
