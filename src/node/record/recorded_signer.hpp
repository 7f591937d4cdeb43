// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <exception>

#include "core/crypto/ed25519.hpp"

namespace bezant::node {

/// Returns the recorded signatures, in order, instead of signing.
class RecordedSigner final : public Signer {
public:
    using Signatures = std::deque<Signature>;

    /// Ends an event in which the participant signs what the node did not. A participant relies on
    /// its own signatures, so it cannot go on with a false one.
    struct LacksSignature : std::exception {};

    RecordedSigner(const PublicKey& key, Signatures& signatures)
        : key_(key), signatures_(signatures) {}

    [[nodiscard]] PublicKey public_key() const override { return key_; }
    [[nodiscard]] Signature sign(ByteView message) const override {
        if (signatures_.empty() || !verify(key_, message, signatures_.front()))
            throw LacksSignature{};
        const Signature next = signatures_.front();
        signatures_.pop_front();
        return next;
    }

private:
    PublicKey key_;
    Signatures& signatures_;
};

}  // namespace bezant::node
