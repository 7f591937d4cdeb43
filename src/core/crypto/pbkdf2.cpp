// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/pbkdf2.hpp"

#include <openssl/kdf.h>
#include <openssl/params.h>

#include <array>
#include <memory>
#include <string>

#include "core/base/check.hpp"

namespace bezant {

SecretBytes<64> pbkdf2_hmac_sha512(ByteView password, ByteView salt, std::uint32_t rounds) {
    CHECK(rounds > 0, "a key takes at least one round");
    const std::unique_ptr<EVP_KDF, decltype(&EVP_KDF_free)> kdf{
        EVP_KDF_fetch(nullptr, "PBKDF2", nullptr), EVP_KDF_free};
    const std::unique_ptr<EVP_KDF_CTX, decltype(&EVP_KDF_CTX_free)> context{
        EVP_KDF_CTX_new(kdf.get()), EVP_KDF_CTX_free};
    // OpenSSL takes non-const parameters.
    SecretBuffer password_copy = secret_copy(password);
    SecretBuffer salt_copy = secret_copy(salt);
    std::string digest = "SHA512";
    const std::array inputs{
        OSSL_PARAM_construct_octet_string("pass", password_copy.data(), password.size()),
        OSSL_PARAM_construct_octet_string("salt", salt_copy.data(), salt.size()),
        OSSL_PARAM_construct_uint32("iter", &rounds),
        OSSL_PARAM_construct_utf8_string("digest", digest.data(), 0), OSSL_PARAM_construct_end()};
    // The salt of BIP 39 holds the passphrase. OpenSSL 3.0 wipes its copy of a salt when another
    // replaces it, but not when it frees it; so PKCS5_PBKDF2_HMAC would leave it in memory.
    const std::array public_salt{
        OSSL_PARAM_construct_octet_string("salt", digest.data(), digest.size()),
        OSSL_PARAM_construct_end()};
    SecretBytes<64> key;
    const auto out = key.writable();
    const bool good = context != nullptr &&
                      EVP_KDF_derive(context.get(), out.data(), out.size(), inputs.data()) == 1 &&
                      EVP_KDF_CTX_set_params(context.get(), public_salt.data()) == 1;
    CHECK(good, "OpenSSL derives keys with PBKDF2");
    return key;
}

}  // namespace bezant
