// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/time.hpp"

namespace bezant::sim::test {

/// The start of simulated time in tests: the beginning of 2026.
inline constexpr Time start{1'767'225'600'000'000};

}  // namespace bezant::sim::test
