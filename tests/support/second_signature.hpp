// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <string_view>

#include "core/base/hex.hpp"
#include "core/base/uint256.hpp"
#include "tests/support/block_builder.hpp"

namespace bezant::test {

/// Makes a second valid signature of a message by the same key. RFC 8032 prescribes the number R
/// that a signature begins with, but a verifier cannot check it: the owner of a key can make any
/// number of different valid signatures.
class SecondSignature {
public:
    /// Signs as the person of this name.
    [[nodiscard]] static Signature of(std::string_view name, const Hash256& message) {
        const Person person{name};
        // The public half of any other key can serve as R, since its secret half is known.
        const Person other{"of the second signature"};
        Bytes hashed;
        for (const ByteView part :
             {other.public_key.view(), person.public_key.view(), message.view()})
            hashed.insert(hashed.end(), part.begin(), part.end());
        const Uint256 proof = sum(scalar_of("of the second signature"),
                                  product(scalar_of(name), sha512(hashed).view()));
        Signature signature;
        std::ranges::copy(other.public_key.bytes, signature.bytes.begin());
        std::ranges::copy(proof.to_little_endian(), signature.bytes.begin() + 32);
        return signature;
    }

private:
    /// The order of the base point of Ed25519.
    static Uint256 order() {
        const auto hex = "1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed";
        return Uint256::from_little_endian(fixed_from_hex_reversed<Hash256>(hex)->bytes);
    }

    /// The sum modulo the order. Both numbers must be below it.
    static Uint256 sum(const Uint256& left, const Uint256& right) {
        const Uint256 whole = left + right;
        return whole >= order() ? whole - order() : whole;
    }

    /// The product modulo the order. `factor` is a little-endian number.
    static Uint256 product(const Uint256& value, ByteView factor) {
        Uint256 result;
        for (std::size_t bit = 8 * factor.size(); bit-- > 0;) {
            result = sum(result, result);
            if ((factor[bit / 8] >> bit % 8 & 1U) != 0) result = sum(result, value);
        }
        return result;
    }

    /// The secret half of a person's key (RFC 8032, section 5.1.5).
    static Uint256 scalar_of(std::string_view name) {
        Hash512 hash = sha512(sha256(as_bytes(name)).view());
        hash.bytes[0] &= 0xf8U;
        hash.bytes[31] = (hash.bytes[31] & 0x7fU) | 0x40U;
        return product(Uint256{1}, hash.view().first(32));
    }
};

/// The same payment of one coin with another valid signature of its owner.
[[nodiscard]] inline Transaction signed_anew(Transaction payment, const Spend& spend,
                                             std::string_view owner, const Parameters& parameters) {
    const Hash256 message =
        signature_message(payment, std::span{&spend.coin, 1}, parameters.genesis_hash);
    payment.inputs.front().signature = SecondSignature::of(owner, message);
    return payment;
}

}  // namespace bezant::test
