// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "study/report/text_style.hpp"

namespace bezant::cli {

enum class Colour { automatic, always, never };

/// The style of text on standard output. By default a terminal gets colour unless NO_COLOR is set
/// (no-color.org). Box characters need a UTF-8 locale. Lines are as wide as the terminal, but at
/// least 80 and at most 120 columns.
[[nodiscard]] report::TextStyle output_style(Colour colour);

/// Whether standard error is a terminal, so that a progress line can be overwritten in place.
[[nodiscard]] bool errors_go_to_terminal();

}  // namespace bezant::cli
