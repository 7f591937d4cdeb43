// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, with an offset inside them, or are the one encoding of
// a Merkle proof, which leads no two leaves to one root.
#include "core/base/check.hpp"
#include "core/ledger/merkle_branch.hpp"

namespace bezant {

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const ByteView bytes{data, size};
    const auto proof = whole(bytes, decode_merkle_proof);
    if (!proof) {
        CHECK(proof.error().offset <= size, "the offset of an error is inside the input");
        return 0;
    }
    CHECK(std::ranges::equal(encoded(*proof), bytes), "a proof has one encoding");
    FullTransactionId leaf;
    const auto steps = merkle_path(leaf, *proof);
    if (!steps) return 0;
    CHECK(steps->size() <= 32, "a tree has at most 2^32 leaves");
    const MerkleRoot root{steps->empty() ? leaf.bytes : steps->back().parent.bytes};
    CHECK(proves(*proof, leaf, root), "a proof leads to the end of its path");
    leaf.bytes[0] = 1;
    CHECK(!proves(*proof, leaf, root), "a proof holds for no other leaf");
    return 0;
}

}  // namespace bezant
