// SPDX-License-Identifier: Apache-2.0
#include "cli/client/qr_code.hpp"

#include <fmt/format.h>

#include <array>
#include <qrcodegen.hpp>

namespace bezant::cli {

std::string qr_code_text(const std::string& link, const report::TextStyle& style) {
    constexpr int margin = 4;  // of light modules, which scanners need
    const auto code = qrcodegen::QrCode::encodeText(link.c_str(), qrcodegen::QrCode::Ecc::LOW);
    const int end = code.getSize() + margin;
    if (!style.unicode || static_cast<int>(style.columns) < end + margin)
        return fmt::format("Its QR code needs a terminal with UTF-8 and {} columns.\n",
                           end + margin);
    // A character has two modules, and is inked where they are light. Colours 231 and 16 are white
    // and black in every theme.
    constexpr std::array<std::string_view, 4> by_dark_halves{"█", "▄", "▀", " "};
    std::string text;
    for (int y = -margin; y < end; y += 2) {
        if (style.colour) text += "\x1b[38;5;231;48;5;16m";
        for (int x = -margin; x < end; ++x)
            text += by_dark_halves.at((code.getModule(x, y) ? 1U : 0U) +
                                      (code.getModule(x, y + 1) ? 2U : 0U));
        text += style.colour ? "\x1b[0m\n" : "\n";
    }
    return text;
}

std::optional<std::string> qr_code_svg(const std::string& link) {
    constexpr std::size_t link_bytes_max = 2'331;  // the largest code at this level of correction
    if (link.size() > link_bytes_max) return std::nullopt;
    const auto code = qrcodegen::QrCode::encodeText(link.c_str(), qrcodegen::QrCode::Ecc::MEDIUM);
    std::string squares;
    for (int y = 0; y < code.getSize(); ++y)
        for (int x = 0; x < code.getSize(); ++x)
            if (code.getModule(x, y)) squares += fmt::format("M{} {}h1v1h-1z", x, y);
    return fmt::format(
        "<svg class='qr' viewBox='-4 -4 {0} {0}' role='img' aria-label='QR code'><path "
        "d='{1}'/></svg>",
        code.getSize() + 8, squares);
}

}  // namespace bezant::cli
