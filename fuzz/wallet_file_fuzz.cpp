// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, with an offset inside them, or are the one encoding of
// a wallet file, whose keyring can be built and whose password check has a bounded cost.
#include "core/base/check.hpp"
#include "wallet/keys/wallet_file.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace bezant;
    // Few inputs have the right checksum by chance, so each is also tried with it appended.
    for (const bool mend : {false, true}) {
        Bytes bytes{data, data + size};
        if (mend) {
            const Hash256 checksum = sha256(bytes);
            bytes.insert(bytes.end(), checksum.bytes.begin(), checksum.bytes.end());
        }
        const auto file = keys::wallet_file_from_bytes(bytes);
        if (!file) {
            CHECK(file.error().offset <= bytes.size(),
                  "the offset of an error is inside the input");
            continue;
        }
        CHECK(encoded(*file) == bytes, "a wallet file has one encoding");
        CHECK(!file->secret || is_acceptable(file->secret->lock.cost), "the cost is bounded");
        const keys::Keyring keyring = file->keyring();
        CHECK(keyring.key_count() * PublicKey::size() < bytes.size(), "each key is there once");
    }
    return 0;
}
