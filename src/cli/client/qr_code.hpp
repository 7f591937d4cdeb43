// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>

#include "study/report/text_style.hpp"

namespace bezant::cli {

/// Returns lines that show a link as a QR code in a terminal, or one line that says why there is
/// none. With colour the code is black on white, whatever the terminal's background. Without, it
/// suits a dark one.
[[nodiscard]] std::string qr_code_text(const std::string& link, const report::TextStyle& style);

/// Returns the code as an element of HTML. Returns nothing if the link is too long for one.
[[nodiscard]] std::optional<std::string> qr_code_svg(const std::string& link);

}  // namespace bezant::cli
