// SPDX-License-Identifier: Apache-2.0
// Checks that any text is either refused, or is an address whose own text is read as the same
// address.
#include "core/base/check.hpp"
#include "core/participant/addresses/network_address.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace bezant;
    const std::string_view text{reinterpret_cast<const char*>(data), size};
    const auto address = network_address_from_text(text);
    if (!address) return 0;
    const std::string written = to_text(*address);
    CHECK(written.size() <= 47, "the longest text has eight groups, two brackets and a port");
    CHECK(network_address_from_text(written) == *address, "an address is read as it is written");
    return 0;
}
