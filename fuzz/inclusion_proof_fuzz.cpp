// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, with an offset inside them, or are the one encoding of
// an inclusion proof, which proves all its transactions or none.
#include "core/base/check.hpp"
#include "node/rpc/inclusion_proof.hpp"

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const bezant::ByteView bytes{data, size};
    auto proof = bezant::rpc::inclusion_proof_from_bytes(bytes);
    if (!proof) {
        CHECK(proof.error().offset <= size, "the offset of an error is inside the input");
        return 0;
    }
    CHECK(std::ranges::equal(bezant::encoded(*proof), bytes), "a proof has one encoding");
    const auto ids = proven_ids(*proof);
    if (ids.empty()) return 0;
    CHECK(ids.size() == proof->entries.size(), "a proof holds as a whole");
    ++proof->entries.back().transaction.version;
    CHECK(proven_ids(*proof).empty(), "a proof holds for no other transaction");
    return 0;
}
