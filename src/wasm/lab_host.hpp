// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/json.hpp"
#include "lab/program.hpp"

namespace bezant::lab {

/// Asks the script that holds the module, and waits for its answer. page/lab/src/protocol.ts
/// describes both.
json::value ask_host(const json::object& request);

/// Returns a launcher whose copies run in that script's Python.
[[nodiscard]] Launcher hosted_launcher();

}  // namespace bezant::lab
