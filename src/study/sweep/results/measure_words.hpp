// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>

#include "study/report/measures.hpp"

namespace bezant::sweep {

using report::is_theory;
using report::theory_of;
using report::Words;
using report::words_of_measure;

/// Returns the words for a key of the scenario, with the unit in which results store its values.
[[nodiscard]] Words words_of_key(std::string_view key);

/// Returns the words for keys that vary together, "ONE with OTHER", if they have words of their
/// own.
[[nodiscard]] std::optional<Words> words_of_tied_keys(std::string_view keys);

}  // namespace bezant::sweep
