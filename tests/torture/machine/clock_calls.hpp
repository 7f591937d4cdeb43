// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <ctime>

#include "core/base/time.hpp"

namespace bezant::torture {

/// Rounds up to microseconds.
[[nodiscard]] Duration span_of(const timespec& span);
/// Returns the true time at which a clock of this host shows this.
[[nodiscard]] Time true_time(clockid_t clock, const timespec& shown);

}  // namespace bezant::torture
