// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, with an offset inside them, or are the one encoding of
// a light wallet's request.
#include "core/base/check.hpp"
#include "wallet/light/messages.hpp"

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const bezant::ByteView bytes{data, size};
    const auto request = bezant::light::request_from_bytes(bytes);
    if (!request) {
        CHECK(request.error().offset <= size, "the offset of an error is inside the input");
        return 0;
    }
    CHECK(std::ranges::equal(bezant::encoded(*request), bytes), "a request has one encoding");
    return 0;
}
