// SPDX-License-Identifier: Apache-2.0
// libsodium in the module. It takes the place of OpenSSL in core/crypto/sha256.cpp and pbkdf2.cpp,
// because OpenSSL is not built for WebAssembly.
#include <sodium.h>

#include <cstdlib>
#include <new>

#include "core/crypto/hash.hpp"
#include "core/crypto/pbkdf2.hpp"

// The library's core.c chooses among implementations and seeds random numbers. The module has one
// implementation of each function and asks for no random number, so these two are enough.
extern "C" int sodium_init() { return 0; }
extern "C" void sodium_misuse() { std::abort(); }

namespace bezant {

using State = crypto_hash_sha256_state;

Hash256 sha256(ByteView message) { return Sha256{}.update(message).finish(); }

Sha256::Sha256() : state_{} {
    static_assert(sizeof(state_) >= sizeof(State) && alignof(State) <= 8);
    crypto_hash_sha256_init(new (state_.data()) State);
}

Sha256& Sha256::update(ByteView piece) {
    crypto_hash_sha256_update(std::launder(reinterpret_cast<State*>(state_.data())), piece.data(),
                              piece.size());
    return *this;
}

Hash256 Sha256::finish() const {
    State copy = *std::launder(reinterpret_cast<const State*>(state_.data()));
    Hash256 hash;
    crypto_hash_sha256_final(&copy, hash.data());
    return hash;
}

// The result is one block of HMAC-SHA512, which has the number 1.
SecretBytes<64> pbkdf2_hmac_sha512(ByteView password, ByteView salt, std::uint32_t rounds) {
    SecretBuffer last = secret_copy(salt);
    last.insert(last.end(), {0, 0, 0, 1});
    SecretBytes<64> key;
    for (std::uint32_t round = 0; round < rounds; ++round) {
        Hash512 code = hmac_sha512(password, last);
        last.assign(code.bytes.begin(), code.bytes.end());
        wipe(code.bytes);
        for (std::size_t i = 0; i < last.size(); ++i) key.writable()[i] ^= last[i];
    }
    return key;
}

}  // namespace bezant
