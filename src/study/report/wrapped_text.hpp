// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "study/report/text_style.hpp"

namespace bezant::report {

/// Breaks a paragraph into lines that fit the page, each with a newline. The first begins with
/// `lead`, and the others are indented as far. A word that is longer than a line is not broken. If
/// the style has no Unicode, dashes, dots and arrows are written in ASCII.
[[nodiscard]] std::string wrapped(const TextStyle& style, std::string_view lead,
                                  std::string_view text, std::optional<Tone> lead_tone = {});

}  // namespace bezant::report
