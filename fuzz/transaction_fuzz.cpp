// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, with an offset inside them, or are the one encoding of
// a transaction.
#include "core/base/check.hpp"
#include "core/ledger/codec.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const bezant::ByteView bytes{data, size};
    const auto transaction = bezant::transaction_from_bytes(bytes);
    if (!transaction) {
        CHECK(transaction.error().offset <= size, "the offset of an error is inside the input");
        return 0;
    }
    CHECK(std::ranges::equal(bezant::encoded(*transaction), bytes),
          "a transaction has one encoding");
    CHECK(bezant::encoded_size(*transaction) == size, "encoded_size predicts the size");
    CHECK(size != 64, "no transaction is as long as two merkle nodes");
    return 0;
}
