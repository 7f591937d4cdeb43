// SPDX-License-Identifier: Apache-2.0
// A library to be loaded before libsodium (LD_PRELOAD). It keeps the results of Argon2id in the
// folder BEZANT_KEY_CACHE. A test opens the same wallet dozens of times, and would spend most of
// its time on one key. Each different key is still derived by libsodium, at the shipped cost.
#include <dlfcn.h>
#include <sodium.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <string>
#include <tuple>

namespace {

std::string hex_of(const void* bytes, std::size_t size) {
    std::string text(2 * size + 1, '\0');
    sodium_bin2hex(text.data(), text.size(), static_cast<const unsigned char*>(bytes), size);
    text.pop_back();
    return text;
}

}  // namespace

// A result is the target of a symbolic link, which appears whole or not at all.
// NOLINTNEXTLINE(readability-function-size): libsodium has chosen the parameters
extern "C" int crypto_pwhash_argon2id(unsigned char* const out, unsigned long long outlen,
                                      const char* const passwd, unsigned long long passwdlen,
                                      const unsigned char* const salt, unsigned long long opslimit,
                                      size_t memlimit, int alg) {
    const std::string entry = std::string{std::getenv("BEZANT_KEY_CACHE")} + '/' +
                              hex_of(salt, crypto_pwhash_argon2id_SALTBYTES) + '-' +
                              std::to_string(opslimit) + '-' + std::to_string(memlimit) + '-' +
                              hex_of(passwd, passwdlen);
    std::array<char, 256> known{};
    if (readlink(entry.c_str(), known.data(), known.size()) == static_cast<ssize_t>(2 * outlen))
        return sodium_hex2bin(out, outlen, known.data(), 2 * outlen, nullptr, nullptr, nullptr);
    const auto derive = reinterpret_cast<decltype(&crypto_pwhash_argon2id)>(
        dlsym(RTLD_NEXT, "crypto_pwhash_argon2id"));
    const int status = derive(out, outlen, passwd, passwdlen, salt, opslimit, memlimit, alg);
    if (status == 0) std::ignore = symlink(hex_of(out, outlen).c_str(), entry.c_str());
    return status;
}
