// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "lab/program.hpp"
#include "wasm/lab_messages.hpp"

namespace bezant::lab {

/// Asks the script that holds the module, and waits for its answer.
json::value ask_host(const page::HostRequest& request);

/// Returns a launcher whose copies run in that script's Python.
[[nodiscard]] Launcher hosted_launcher();

}  // namespace bezant::lab
