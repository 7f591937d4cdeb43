// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/signatures/equations.hpp"
#include "core/crypto/signatures/scalar_curve.hpp"

namespace bezant::signatures {

namespace {

/// Returns the encoding of the base point times this number.
std::array<Byte, 32> encoded_multiple(const Scalar& number) {
    const Fraction point = multiply_base(number);
    const Limbs inverse = ScalarCurve::inverse(point.z);
    const Limbs x = ScalarCurve::canonical(ScalarCurve::multiply(point.x, inverse));
    return encoded(ScalarCurve::canonical(ScalarCurve::multiply(point.y, inverse)), x[0] & 1U);
}

Scalar hashed_to_scalar(std::initializer_list<ByteView> parts) {
    Bytes all;
    all.reserve(96);  // enough if the message is a hash
    for (const ByteView part : parts) all.insert(all.end(), part.begin(), part.end());
    return to_scalar(sha512(all));
}

// RFC 8032, section 5.1.6.
Signature signature_of(ByteView message, ByteView seed, ByteView public_key) {
    const Hash512 expanded = sha512(seed);
    Scalar secret = Scalar::from(std::span{expanded.bytes}.first<32>());
    secret.bytes.front() &= 0xf8U;
    secret.bytes.back() = static_cast<Byte>((secret.bytes.back() & 0x7fU) | 0x40U);
    const Scalar r = hashed_to_scalar({expanded.view().last(32), message});
    const std::array<Byte, 32> encoded_r = encoded_multiple(r);
    const Scalar k = hashed_to_scalar({encoded_r, public_key, message});
    const Scalar s = multiply_add(secret, k, r);
    Signature signature;
    std::ranges::copy(s.bytes, std::ranges::copy(encoded_r, signature.bytes.begin()).out);
    return signature;
}

}  // namespace

}  // namespace bezant::signatures

namespace bezant {

Signature SigningKey::sign_openly(ByteView message) const {
    const std::span<const Byte, 64> whole = seed_and_public_key_.view();
    return signatures::signature_of(message, whole.first<32>(), whole.last<32>());
}

}  // namespace bezant
