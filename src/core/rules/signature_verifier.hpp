// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <vector>

#include "core/crypto/frequent_keys.hpp"
#include "core/crypto/signature_batch.hpp"

namespace bezant {

/// Verifies signatures for the rules. Implementations may remember verdicts or use other threads,
/// but must give the same verdicts as `verify` of core/crypto/ed25519.hpp.
class SignatureVerifier {
public:
    SignatureVerifier() = default;
    SignatureVerifier(const SignatureVerifier&) = delete;
    SignatureVerifier& operator=(const SignatureVerifier&) = delete;
    virtual ~SignatureVerifier() = default;

    [[nodiscard]] virtual bool is_valid(const PublicKey& key, const Hash256& message,
                                        const Signature& signature) = 0;
    /// Returns the verdict on each signature. Many together can cost much less than one by one.
    /// Confirm a refusal by `is_valid` before it has any consequence.
    [[nodiscard]] virtual std::vector<bool> are_valid(std::span<const SignedHash> signatures);

    /// Verifies a signature that this program has just made, at once or in the background. Stops
    /// the program if it is invalid.
    virtual void expect_valid(const PublicKey& key, const Hash256& message,
                              const Signature& signature);
    /// Blocks until all signatures that were given to `expect_valid` are verified.
    virtual void settle() {}
};

/// Verifies each signature at once, on the caller's thread.
class DirectVerifier : public SignatureVerifier {
public:
    [[nodiscard]] bool is_valid(const PublicKey& key, const Hash256& message,
                                const Signature& signature) override;
    [[nodiscard]] std::vector<bool> are_valid(std::span<const SignedHash> signatures) override;
};

/// Verifies the program's own signatures together, when there are enough of them, and all others at
/// once, on the caller's thread.
class DeferringVerifier final : public DirectVerifier {
public:
    DeferringVerifier() = default;
    DeferringVerifier(const DeferringVerifier&) = delete;
    DeferringVerifier& operator=(const DeferringVerifier&) = delete;
    ~DeferringVerifier() override;

    void expect_valid(const PublicKey& key, const Hash256& message,
                      const Signature& signature) override;
    void settle() override;

private:
    FrequentKeys keys_;
    std::vector<SignedHash> expected_;
};

/// Stops the program if one of its own signatures is invalid.
void check_own_signatures(std::span<const SignedHash> signatures);

/// How many signatures are verified together where more are to come.
inline constexpr std::size_t signatures_together = 64;

}  // namespace bezant
