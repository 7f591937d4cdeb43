// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

namespace bezant::report {

/// The text for HTML and SVG, in an element or in a quoted attribute: characters that mean
/// something there are written as entities, and control characters, which neither may have, as
/// U+FFFD.
[[nodiscard]] std::string escaped(std::string_view text);

/// An address that contains the text itself, for a link that saves it as a file.
[[nodiscard]] std::string data_address(std::string_view text);

}  // namespace bezant::report
