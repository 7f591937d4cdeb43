# SPDX-License-Identifier: Apache-2.0
# The libraries of BezantLibraryDependencies.cmake for WebAssembly, under the same names. Boost, fast_float and toml++ are compiled
# from the system's headers; libsodium, Expat and fmt from its source packages.
include(BezantCompiledLibraries)
set(libraries ${PROJECT_BINARY_DIR}/libraries)
execute_process(COMMAND ${PROJECT_SOURCE_DIR}/tools/fetch_sources.sh ${libraries} libsodium expat fmtlib
                COMMAND_ERROR_IS_FATAL ANY)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS /var/lib/dpkg/status)

# Links, because the other headers of the system are for its own processor.
file(MAKE_DIRECTORY ${libraries}/include)
foreach(folder boost fast_float toml++)
  file(CREATE_LINK /usr/include/${folder} ${libraries}/include/${folder} SYMBOLIC)
endforeach()
add_library(module_libraries STATIC ${PROJECT_SOURCE_DIR}/src/wasm/libraries/compiled_parts.cpp
                                    ${PROJECT_SOURCE_DIR}/src/wasm/libraries/toml.cpp)
target_include_directories(module_libraries SYSTEM PUBLIC ${libraries}/include)
target_compile_definitions(module_libraries PUBLIC TOML_HEADER_ONLY=0 BOOST_DISABLE_THREADS BOOST_SYSTEM_DISABLE_THREADS
                                                    BOOST_MATH_DISABLE_THREADS)
# Clang 19 of Debian 13 crashes when it folds a logarithm of WebAssembly's long double.
target_compile_definitions(module_libraries PUBLIC BOOST_MATH_PROMOTE_DOUBLE_POLICY=false)
foreach(name Boost::headers Boost::json tomlplusplus::tomlplusplus Iconv::Iconv)
  add_library(${name} ALIAS module_libraries)
endforeach()

add_library(module_fmt STATIC ${libraries}/fmtlib/src/format.cc)
target_include_directories(module_fmt SYSTEM PUBLIC ${libraries}/fmtlib/include)
# With a fixed separator fmt links no locales, which take 38 kB. No format of ours asks for a separator.
target_compile_definitions(module_fmt PRIVATE "FMT_STATIC_THOUSANDS_SEPARATOR=','")
add_library(fmt::fmt ALIAS module_fmt)

set(sodium ${libraries}/libsodium/src/libsodium)
set(sources sodium/utils.c sodium/codecs.c crypto_verify/sodium/verify.c crypto_hash/sha256/cp/hash_sha256_cp.c
            crypto_hash/sha512/cp/hash_sha512_cp.c crypto_auth/hmacsha256/auth_hmacsha256.c
            crypto_auth/hmacsha512/auth_hmacsha512.c crypto_shorthash/crypto_shorthash.c
            crypto_shorthash/siphash24/ref/shorthash_siphash24_ref.c crypto_sign/crypto_sign.c
            crypto_sign/ed25519/ref10/keypair.c crypto_sign/ed25519/ref10/open.c crypto_sign/ed25519/ref10/sign.c
            crypto_core/ed25519/core_ed25519.c crypto_core/ed25519/ref10/ed25519_ref10.c
            # A wallet's password: Argon2id and XChaCha20-Poly1305.
            crypto_pwhash/argon2/pwhash_argon2id.c crypto_pwhash/argon2/argon2.c crypto_pwhash/argon2/argon2-core.c
            crypto_pwhash/argon2/argon2-encoding.c crypto_pwhash/argon2/argon2-fill-block-ref.c
            crypto_pwhash/argon2/blake2b-long.c crypto_generichash/blake2b/ref/generichash_blake2b.c
            crypto_generichash/blake2b/ref/blake2b-ref.c crypto_generichash/blake2b/ref/blake2b-compress-ref.c
            crypto_aead/xchacha20poly1305/sodium/aead_xchacha20poly1305.c crypto_core/hchacha20/core_hchacha20.c
            crypto_stream/chacha20/stream_chacha20.c crypto_stream/chacha20/ref/chacha20_ref.c
            crypto_onetimeauth/poly1305/onetimeauth_poly1305.c crypto_onetimeauth/poly1305/donna/poly1305_donna.c
            # A treasurer's handover: X25519.
            crypto_scalarmult/curve25519/scalarmult_curve25519.c crypto_scalarmult/curve25519/ref10/x25519_ref10.c)
list(TRANSFORM sources PREPEND ${sodium}/)
add_library(module_sodium STATIC ${sources})
configure_file(${libraries}/libsodium/builds/msvc/version.h ${libraries}/include/sodium/version.h COPYONLY)
target_compile_definitions(module_sodium PRIVATE CONFIGURED NATIVE_LITTLE_ENDIAN HAVE_WEAK_SYMBOLS _WASI_EMULATED_SIGNAL)
target_include_directories(module_sodium SYSTEM PUBLIC ${sodium}/include ${sodium}/include/sodium ${libraries}/include)
add_library(PkgConfig::sodium ALIAS module_sodium)

# The modules ask OpenSSL only for SHA-256 and PBKDF2, which src/wasm/sodium.cpp makes of libsodium.
set(BEZANT_LEFT_OUT ${PROJECT_SOURCE_DIR}/src/core/crypto/sha256.cpp ${PROJECT_SOURCE_DIR}/src/core/crypto/pbkdf2.cpp)
add_library(OpenSSL::Crypto ALIAS module_sodium)

set(expat ${libraries}/expat/expat/lib)
add_library(module_expat STATIC ${expat}/xmlparse.c ${expat}/xmlrole.c ${expat}/xmltok.c)
# Expat salts its hash tables with random bytes, which the worker gives it.
file(CONFIGURE OUTPUT ${libraries}/include/expat_config.h CONTENT "#define BYTEORDER 1234
#define HAVE_ARC4RANDOM_BUF
#define XML_CONTEXT_BYTES 1024
#define XML_DTD 1
#define XML_GE 1
#define XML_NS 1
")
target_compile_definitions(module_expat PRIVATE _GNU_SOURCE)
target_include_directories(module_expat SYSTEM PUBLIC ${expat} ${libraries}/include)
add_library(EXPAT::EXPAT ALIAS module_expat)
set_target_properties(module_sodium module_expat module_fmt PROPERTIES COMPILE_OPTIONS -w)
