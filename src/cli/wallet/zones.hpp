// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "core/base/time_zone.hpp"

namespace bezant::cli {

/// Returns a zone of the IANA database, such as Europe/Berlin, with its changes from 1970 to 2106.
/// The name may come from outside: a path is refused. "UTC" needs no zone data.
[[nodiscard]] Result<TimeZone> zone_named(const std::string& name);

/// Returns the name of this machine's zone: that of the variable TZ if it is set, or else the
/// system's. It is empty if `zone_named` would refuse it.
[[nodiscard]] std::string local_zone_name();

}  // namespace bezant::cli
