// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>

#include "core/base/bytes.hpp"
#include "core/crypto/ed25519.hpp"

namespace bezant {

// Checks of the encodings in a signature, made before its equation is evaluated. All inputs are
// public, so the time may depend on them. See verify() for the rule.

/// Returns whether the little-endian number is below L = 2^252 +
/// 27742317777372353535851937790883648493.
[[nodiscard]] bool is_canonical_scalar(std::span<const Byte, 32> scalar);

/// Returns whether the y coordinate (all bits but the highest, little-endian) is below p = 2^255 -
/// 19.
[[nodiscard]] bool is_canonical_point(std::span<const Byte, 32> point);

/// Returns whether this canonical encoding, with either sign, is one of the eight points whose
/// order divides the cofactor 8.
[[nodiscard]] bool has_small_order(std::span<const Byte, 32> canonical_point);

/// Makes all these checks for the key and both halves of the signature.
[[nodiscard]] bool has_valid_encoding(const PublicKey& key, const Signature& signature);

}  // namespace bezant
