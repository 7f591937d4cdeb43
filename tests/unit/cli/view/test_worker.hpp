// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/view/run_process.hpp"

namespace bezant::cli {

/// Starts this test program as a worker: "classroom", "endless", "hungry" or "dying".
[[nodiscard]] RunOrder test_worker(const std::string& kind);

}  // namespace bezant::cli
