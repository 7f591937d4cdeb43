// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>

#include "cli/common/flag_values.hpp"

namespace bezant::cli {

/// Returns the host name in the value of --public, in lower case. The value may be a URL with
/// https. It returns nothing for a text that no certificate can be for.
[[nodiscard]] std::optional<std::string> public_name_in(const std::string& text);

[[nodiscard]] ValueCheck allow_public_name();

}  // namespace bezant::cli
