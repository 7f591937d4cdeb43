// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

namespace bezant {

/// A word as a shell reads it: in quotes if it needs them.
[[nodiscard]] std::string shell_word(std::string_view word);

}  // namespace bezant
