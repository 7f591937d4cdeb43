// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/ed25519.hpp"

#include "core/crypto/ed25519_encoding.hpp"
#include "core/crypto/signatures/equations.hpp"

namespace bezant {

bool verify(const PublicKey& key, ByteView message, const Signature& signature) {
    if (!has_valid_encoding(key, signature)) return false;
    const ByteView r = signature.view().first(32);
    Bytes hashed(r.begin(), r.end());
    hashed.insert(hashed.end(), key.bytes.begin(), key.bytes.end());
    hashed.insert(hashed.end(), message.begin(), message.end());
    const signatures::Equation equation{key, signature, signatures::to_scalar(sha512(hashed))};
    bool holds = false;
    signatures::scalar_functions.evaluate({&equation, 1}, {&holds, 1});
    return holds;
}

}  // namespace bezant
