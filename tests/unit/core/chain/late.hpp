// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/time.hpp"

namespace bezant::test {

/// A time after that of every block in the tests.
inline constexpr Time late = from_unix_seconds(4'000'000'000);

}  // namespace bezant::test
