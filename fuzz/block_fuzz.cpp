// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, with an offset inside them, or are the one encoding of
// a block.
#include "core/base/check.hpp"
#include "core/ledger/codec.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const bezant::ByteView bytes{data, size};
    const auto block = bezant::block_from_bytes(bytes);
    if (!block) {
        CHECK(block.error().offset <= size, "the offset of an error is inside the input");
        return 0;
    }
    CHECK(std::ranges::equal(bezant::encoded(*block), bytes), "a block has one encoding");
    CHECK(bezant::encoded_size(*block) == size, "encoded_size predicts the size");
    return 0;
}
