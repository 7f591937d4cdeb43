// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/pbkdf2.hpp"

#include <gtest/gtest.h>
#include <openssl/crypto.h>

#include <algorithm>
#include <cstdlib>
#include <map>

#include "core/base/hex.hpp"

namespace bezant {
namespace {

std::string key_of(std::string_view password, std::string_view salt, std::uint32_t rounds) {
    return to_hex(pbkdf2_hmac_sha512(as_bytes(password), as_bytes(salt), rounds).view());
}

// The inputs of RFC 6070, but with SHA-512. The expected values come from Python's
// hashlib.pbkdf2_hmac.
TEST(Pbkdf2, AgreesWithAnotherImplementation) {
    EXPECT_EQ(key_of("password", "salt", 1),
              "867f70cf1ade02cff3752599a3a53dc4af34c7a669815ae5d513554e1c8cf252"
              "c02d470a285a0501bad999bfe943c08f050235d7d68b1da55e63f73b60a57fce");
    EXPECT_EQ(key_of("password", "salt", 2),
              "e1d9c16aa681708a45f5c7c4e215ceb66e011a2e9f0040713f18aefdb866d53c"
              "f76cab2868a39b9f7840edce4fef5a82be67335c77a6068e04112754f27ccf4e");
    EXPECT_EQ(key_of("passwordPASSWORDpassword", "saltSALTsaltSALTsaltSALTsaltSALTsalt", 4096),
              "8c0511f4c6e597c6ac6315d8f0362e225f3c501495ba23b868c005174dc4ee71"
              "115b59f9e60cd9532fa33e0f75aefe30225c583a186cd82bd4daea9724a3d3b8");
}

/// The sizes of the blocks that OpenSSL has allocated.
std::map<void*, std::size_t>& openssl_blocks() {
    static std::map<void*, std::size_t> sizes;
    return sizes;
}

/// Derives a key, and exits with 1 if OpenSSL frees a block that still holds one of the inputs.
[[noreturn]] void derive_and_watch_freed_memory() {
    static constexpr auto allocate = [](std::size_t size, const char*, int) {
        void* block = std::calloc(size, 1);
        openssl_blocks()[block] = size;
        return block;
    };
    static constexpr auto release = [](void* block, const char*, int) {
        const std::string_view content{static_cast<char*>(block), openssl_blocks()[block]};
        if (content.contains("my secret")) std::_Exit(1);
        std::free(block);
    };
    const auto reallocate = [](void* old, std::size_t size, const char* file, int line) {
        void* block = allocate(size, file, line);
        std::copy_n(static_cast<char*>(old), std::min(size, openssl_blocks()[old]),
                    static_cast<char*>(block));
        release(old, file, line);
        return block;
    };
    if (CRYPTO_set_mem_functions(allocate, reallocate, release) != 1) std::_Exit(2);
    (void)key_of("my secret words", "mnemonicmy secret passphrase", 2);
    std::_Exit(0);
}

TEST(Pbkdf2, LeavesNoPassphraseInFreedMemory) {
    // OpenSSL takes another allocator only in a new process.
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    EXPECT_EXIT(derive_and_watch_freed_memory(), testing::ExitedWithCode(0), "");
}

TEST(Pbkdf2, NoRoundsAreABug) { EXPECT_DEATH((void)key_of("a", "b", 0), "at least one round"); }

}  // namespace
}  // namespace bezant
