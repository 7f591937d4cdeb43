// SPDX-License-Identifier: Apache-2.0
// The only file that uses libsodium: SHA-512, short hashes, Ed25519, encryption by password,
// Base64, and wiping.
#include <sodium.h>

#include "core/base/check.hpp"
#include "core/crypto/aead.hpp"
#include "core/crypto/base64.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/crypto/hash.hpp"
#include "core/crypto/hmac_sha256.hpp"
#include "core/crypto/reference_verification.hpp"
#include "core/crypto/secret.hpp"
#include "core/crypto/short_hash.hpp"
#include "core/crypto/signatures/equations.hpp"

namespace bezant {

namespace {

/// Initialises libsodium. Every use of the library must call this first. Thread-safe.
void prepare_sodium() {
    static const int status = sodium_init();
    CHECK(status >= 0, "libsodium can be initialised");
}

/// The address of `bytes`. An empty view may have none, but libsodium needs a valid address even
/// where the size is zero.
const Byte* valid_address(ByteView bytes) {
    static constexpr Byte nothing = 0;
    return bytes.empty() ? &nothing : bytes.data();
}

}  // namespace

void wipe(std::span<Byte> secret) { sodium_memzero(secret.data(), secret.size()); }

Hash512 sha512(ByteView message) {
    prepare_sodium();
    Hash512 hash;
    crypto_hash_sha512(hash.data(), message.data(), message.size());
    return hash;
}

Hash256 hmac_sha256(ByteView key, ByteView message) {
    prepare_sodium();
    crypto_auth_hmacsha256_state state;
    Hash256 code;
    crypto_auth_hmacsha256_init(&state, valid_address(key), key.size());
    crypto_auth_hmacsha256_update(&state, message.data(), message.size());
    crypto_auth_hmacsha256_final(&state, code.data());
    sodium_memzero(&state, sizeof(state));
    return code;
}

Hash512 hmac_sha512(ByteView key, ByteView message) {
    prepare_sodium();
    crypto_auth_hmacsha512_state state;
    Hash512 code;
    crypto_auth_hmacsha512_init(&state, valid_address(key), key.size());
    crypto_auth_hmacsha512_update(&state, message.data(), message.size());
    crypto_auth_hmacsha512_final(&state, code.data());
    sodium_memzero(&state, sizeof(state));
    return code;
}

std::string base64(std::string_view bytes) {
    constexpr int variant = sodium_base64_VARIANT_ORIGINAL;
    std::string text(sodium_base64_encoded_len(bytes.size(), variant), '\0');
    sodium_bin2base64(text.data(), text.size(), as_bytes(bytes).data(), bytes.size(), variant);
    text.pop_back();  // the zero at the end
    return text;
}

std::optional<std::string> bytes_of_base64(std::string_view text) {
    if (text.empty()) return std::string{};
    Bytes bytes(text.size());
    std::size_t size = 0;
    const int status = sodium_base642bin(bytes.data(), bytes.size(), text.data(), text.size(),
                                         nullptr, &size, nullptr, sodium_base64_VARIANT_ORIGINAL);
    if (status != 0) return std::nullopt;
    return std::string{bytes.begin(), bytes.begin() + static_cast<std::ptrdiff_t>(size)};
}

std::uint64_t short_hash(const ShortHashKey& key, ByteView message) {
    static_assert(crypto_shorthash_KEYBYTES == ShortHashKey::size_bytes);
    prepare_sodium();
    std::array<Byte, crypto_shorthash_BYTES> hash{};
    crypto_shorthash(hash.data(), message.data(), message.size(), key.data());
    std::uint64_t number = 0;
    for (std::size_t i = hash.size(); i-- > 0;) number = number << 8U | hash[i];
    return number;
}

SigningKey SigningKey::from_seed(const SecretSeed& seed) {
    prepare_sodium();
    static_assert(crypto_sign_SECRETKEYBYTES == sizeof(SecretBytes<64>));
    SigningKey key;
    PublicKey public_key;
    crypto_sign_seed_keypair(public_key.data(), key.seed_and_public_key_.writable().data(),
                             seed.view().data());
    return key;
}

PublicKey SigningKey::public_key() const {
    return PublicKey::from(seed_and_public_key_.view().last<32>());
}

Signature SigningKey::sign(ByteView message) const {
    Signature signature;
    crypto_sign_detached(signature.data(), nullptr, message.data(), message.size(),
                         seed_and_public_key_.view().data());
    return signature;
}

bool does_libsodium_accept(const SignedHash& signature) {
    prepare_sodium();
    return crypto_sign_verify_detached(signature.signature.data(), signature.message.data(),
                                       Hash256::size_bytes, signature.key.data()) == 0;
}

signatures::Scalar signatures::to_scalar(const Hash512& hash) {
    static_assert(crypto_core_ed25519_NONREDUCEDSCALARBYTES == Hash512::size_bytes);
    Scalar scalar;
    crypto_core_ed25519_scalar_reduce(scalar.data(), hash.data());
    return scalar;
}

signatures::Scalar signatures::multiply_add(const Scalar& a, const Scalar& b, const Scalar& c) {
    Scalar result;
    crypto_core_ed25519_scalar_mul(result.data(), a.data(), b.data());
    crypto_core_ed25519_scalar_add(result.data(), result.data(), c.data());
    return result;
}

std::optional<SealKey> argon2id(ByteView password, const SealSalt& salt, const SealCost& cost) {
    prepare_sodium();
    static_assert(crypto_pwhash_argon2id_SALTBYTES == SealSalt::size_bytes);
    constexpr std::size_t bytes_per_kib = 1024;
    SealKey key;
    const auto bytes = key.writable();
    const int status = crypto_pwhash_argon2id(
        bytes.data(), bytes.size(), reinterpret_cast<const char*>(valid_address(password)),
        password.size(), salt.data(), cost.passes, cost.memory_kib * bytes_per_kib,
        crypto_pwhash_argon2id_ALG_ARGON2ID13);
    if (status != 0) return std::nullopt;
    return key;
}

std::optional<SecretBytes<32>> shared_secret(const SecretSeed& own, const PublicKey& other) {
    prepare_sodium();
    PublicKey point;
    SecretBytes<64> pair;
    SecretBytes<32> scalar;
    SecretBytes<32> shared;
    crypto_sign_seed_keypair(point.data(), pair.writable().data(), own.view().data());
    crypto_sign_ed25519_sk_to_curve25519(scalar.writable().data(), pair.view().data());
    if (crypto_sign_ed25519_pk_to_curve25519(point.data(), other.data()) != 0 ||
        crypto_scalarmult_curve25519(shared.writable().data(), scalar.view().data(),
                                     point.data()) != 0)
        return std::nullopt;
    return shared;
}

Bytes xchacha20_poly1305_encrypt(ByteView secret, const SealKey& key, const SealNonce& nonce,
                                 ByteView associated) {
    static_assert(crypto_aead_xchacha20poly1305_ietf_KEYBYTES == sizeof(SealKey));
    static_assert(crypto_aead_xchacha20poly1305_ietf_NPUBBYTES == SealNonce::size_bytes);
    static_assert(crypto_aead_xchacha20poly1305_ietf_ABYTES == seal_overhead_bytes);
    prepare_sodium();
    Bytes box(secret.size() + seal_overhead_bytes);
    crypto_aead_xchacha20poly1305_ietf_encrypt(box.data(), nullptr, secret.data(), secret.size(),
                                               associated.data(), associated.size(), nullptr,
                                               nonce.data(), key.view().data());
    return box;
}

std::optional<SecretBuffer> xchacha20_poly1305_decrypt(ByteView box, const SealKey& key,
                                                       const SealNonce& nonce,
                                                       ByteView associated) {
    CHECK(box.size() >= seal_overhead_bytes, "a box holds its authenticator");
    prepare_sodium();
    SecretBuffer secret(box.size() - seal_overhead_bytes);
    const int status = crypto_aead_xchacha20poly1305_ietf_decrypt(
        secret.data(), nullptr, nullptr, box.data(), box.size(), associated.data(),
        associated.size(), nonce.data(), key.view().data());
    if (status != 0) return std::nullopt;
    return secret;
}

}  // namespace bezant
