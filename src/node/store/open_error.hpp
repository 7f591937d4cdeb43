// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/error.hpp"

namespace bezant::store {

/// Returns why a store was not opened. The text begins with the folder; `what` is the rest of the
/// sentence, and says what to do. The store was not changed.
[[nodiscard]] inline Error open_error(ErrorKind kind, const std::string& folder,
                                      const std::string& what) {
    return {.what = "the store in \"" + folder + "\" " + what, .kind = kind};
}

}  // namespace bezant::store
