// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/ed25519.hpp"

#include <gtest/gtest.h>

#include <string_view>

#include "core/base/hex.hpp"
#include "core/base/random.hpp"
#include "tests/unit/core/crypto/random_bytes.hpp"

namespace bezant {
namespace {

using test::random_bytes;

SecretSeed seed_from_hex(std::string_view text) {
    const auto bytes = from_hex(text).value();
    return SecretSeed{std::span<const Byte, 32>{bytes}};
}

SecretSeed random_seed(Random& random) {
    SecretSeed seed;
    for (Byte& byte : seed.writable()) byte = static_cast<Byte>(random.below(256));
    return seed;
}

struct SigningVector {
    std::string_view seed;
    std::string_view public_key;
    std::string_view message;
    std::string_view signature;
};

// RFC 8032, section 7.1: tests 1, 2, 3 and SHA(abc).
constexpr SigningVector rfc8032_vectors[] = {
    {"9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60",
     "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a", "",
     "e5564300c360ac729086e2cc806e828a84877f1eb8e5d974d873e065224901555fb8821590a33bacc61e39701cf9"
     "b46bd25bf5f0595bbe24655141438e7a100b"},
    {"4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb",
     "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c", "72",
     "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da085ac1e43e15996e458f3613d0f1"
     "1d8c387b2eaeb4302aeeb00d291612bb0c00"},
    {"c5aa8df43f9f837bedb7442f31dcb7b166d38535076f094b85ce3a2e0b4458f7",
     "fc51cd8e6218a1a38da47ed00230f0580816ed13ba3303ac5deb911548908025", "af82",
     "6291d657deec24024827e69c3abe01a30ce548a284743a445e3680d7db5ac3ac18ff9b538d16f290ae67f760984d"
     "c6594a7c15e9716ed28dc027beceea1ec40a"},
    {"833fe62409237b9d62ec77587520911e9a759cec1d19755b7da901b96dca3d42",
     "ec172b93ad5e563bf4932c70e1245034c35467ef2efd4d64ebf819683467e2bf",
     "ddaf35a193617abacc417349ae20413112e6fa4e89a97ea20a9eeee64b55d39a"
     "2192992a274fc1a836ba3c23a3feebbd454d4423643ce80e2a9ac94fa54ca49f",
     "dc2a4459e7369633a52b1bf277839a00201009a3efbf3ecb69bea2186c26b58909351fc9ac90b3ecfdfbc7c66431"
     "e0303dca179c138ac17ad9bef1177331a704"},
};

TEST(Ed25519, SignsAsRfc8032Prescribes) {
    for (const SigningVector& vector : rfc8032_vectors) {
        const SigningKey key = SigningKey::from_seed(seed_from_hex(vector.seed));
        const Bytes message = from_hex(vector.message).value();
        EXPECT_EQ(to_hex(key.public_key().view()), vector.public_key);
        EXPECT_EQ(to_hex(key.sign(message).view()), vector.signature);
        EXPECT_TRUE(verify(key.public_key(), message, key.sign(message)));
    }
}

TEST(Ed25519, OwnSignaturesVerify) {
    Random random{21};
    for (std::size_t length = 0; length < 100; ++length) {
        const SigningKey key = SigningKey::from_seed(random_seed(random));
        const Bytes message = random_bytes(random, length);
        ASSERT_TRUE(verify(key.public_key(), message, key.sign(message)));
    }
}

TEST(Ed25519, EveryFlippedBitOfSignatureKeyOrMessageIsRefused) {
    Random random{22};
    const SigningKey key = SigningKey::from_seed(random_seed(random));
    const Bytes message = random_bytes(random, 40);
    const Signature signature = key.sign(message);
    const auto flip = [](auto& bytes, std::size_t bit) {
        bytes[bit / 8] = static_cast<Byte>(bytes[bit / 8] ^ (1U << (bit % 8)));
    };
    for (std::size_t bit = 0; bit < 64 * 8; ++bit) {
        Signature altered = signature;
        flip(altered.bytes, bit);
        ASSERT_FALSE(verify(key.public_key(), message, altered)) << "bit " << bit;
    }
    for (std::size_t bit = 0; bit < 32 * 8; ++bit) {
        PublicKey altered = key.public_key();
        flip(altered.bytes, bit);
        ASSERT_FALSE(verify(altered, message, signature)) << "bit " << bit;
    }
    for (std::size_t bit = 0; bit < message.size() * 8; ++bit) {
        Bytes altered = message;
        flip(altered, bit);
        ASSERT_FALSE(verify(key.public_key(), altered, signature)) << "bit " << bit;
    }
}

TEST(Ed25519, LongerAndShorterMessagesAreRefused) {
    Random random{23};
    const SigningKey key = SigningKey::from_seed(random_seed(random));
    const Bytes message(10, 0);
    const Signature signature = key.sign(message);
    EXPECT_FALSE(verify(key.public_key(), Bytes(9, 0), signature));
    EXPECT_FALSE(verify(key.public_key(), Bytes(11, 0), signature));
}

TEST(Ed25519, OpenSignaturesAreTheSame) {
    Random random{25};
    for (std::size_t length = 0; length < 200; ++length) {
        const SigningKey key = SigningKey::from_seed(random_seed(random));
        const Bytes message = random_bytes(random, length);
        ASSERT_EQ(key.sign_openly(message), key.sign(message)) << length;
    }
}

TEST(Ed25519, CopiedKeysSignTheSame) {
    Random random{24};
    const SigningKey key = SigningKey::from_seed(random_seed(random));
    const SigningKey copy = key;
    EXPECT_EQ(copy.public_key(), key.public_key());
    EXPECT_EQ(copy.sign(as_bytes("x")), key.sign(as_bytes("x")));
}

}  // namespace
}  // namespace bezant
