// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, with an offset inside them, or decode to a consistent
// address book that encodes to the same bytes. The target sets the right checksum, because a fuzzer
// cannot guess it.
#include <algorithm>

#include "core/base/check.hpp"
#include "core/participant/addresses/address_book_codec.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace bezant;
    Bytes file{data, data + size};
    if (file.size() >= Hash256::size()) {
        const std::size_t end = file.size() - Hash256::size();
        std::ranges::copy(sha256(ByteView{file}.first(end)).bytes,
                          file.begin() + static_cast<std::ptrdiff_t>(end));
    }
    const auto peers = decode_address_book(file, {}, AddressRealm::internet);
    if (!peers) {
        CHECK(peers.error().offset <= size, "the offset of an error is inside the input");
        return 0;
    }
    peers->book.check_invariants();
    CHECK(encode_address_book(peers->book, peers->anchors) == file, "a book has one encoding");
    return 0;
}
