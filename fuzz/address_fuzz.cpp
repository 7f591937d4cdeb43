// SPDX-License-Identifier: Apache-2.0
// Checks that any text is either refused with an explanation, or is the one text of its address.
#include <string>
#include <string_view>

#include "core/base/check.hpp"
#include "core/ledger/address.hpp"

namespace {

std::string in_lower_case(std::string_view text) {
    std::string lower{text};
    for (char& letter : lower) {
        if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
    }
    return lower;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text{reinterpret_cast<const char*>(data), size};
    const auto address = bezant::address_from_text(text, "tbzt");
    if (address) {
        CHECK(bezant::address_of(*address, "tbzt") == in_lower_case(text),
              "an address has one text");
    } else {
        CHECK(!address.error().text.empty(), "an error has an explanation");
    }
    CHECK(bezant::owner_of_address(text, "tbzt").has_value() == (address && !address->has_topic()),
          "no topic is dropped");
    return 0;
}
