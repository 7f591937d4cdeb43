// SPDX-License-Identifier: Apache-2.0
#include "wallet/light/picture.hpp"

#include <fmt/format.h>

namespace bezant::light {

// Draws 5 x 5 squares, mirrored left to right. Bytes 1 to 15 of the hash each decide a square, and
// byte 0 chooses one of 16 hues, 22 degrees apart.
std::string picture_of(const PublicKeyHash& owner) {
    std::string squares;
    for (std::size_t y = 0; y < 5; ++y)
        for (std::size_t x = 0; x < 5; ++x)
            if (owner.bytes[1 + 3 * y + std::min(x, 4 - x)] % 2 == 1)
                squares += fmt::format("M{} {}h1v1h-1z", x + 1, y + 1);
    return fmt::format(
        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 7 7'><rect width='7' height='7' "
        "rx='1' fill='hsl({},65%,35%)'/><path fill='white' d='{}'/></svg>",
        owner.bytes[0] % 16 * 22, squares);
}

}  // namespace bezant::light
