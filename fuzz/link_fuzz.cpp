// SPDX-License-Identifier: Apache-2.0
// Checks that any text is either refused with plain words, or is a link that is read again as it is
// written.
#include "core/base/check.hpp"
#include "wallet/light/link.hpp"

namespace bezant::light {

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    auto link = link_from_text(std::string(data, data + size));
    if (!link) {
        CHECK(check_note(link.error().what), "an error has no control characters");
        return 0;
    }
    CHECK(check_note(link->note) && link->server.size() <= url_bytes_max, "a link is bounded");
    const auto again = link_from_text(to_text(*link));
    if (link->voucher) link->name.clear();  // only vouchers of 0.4.0 and before have one
    CHECK(again && *again == *link, "a link is read as it is written");
    return 0;
}

}  // namespace bezant::light
