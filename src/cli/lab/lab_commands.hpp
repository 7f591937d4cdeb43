// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/common/command.hpp"

namespace bezant::cli {

[[nodiscard]] Command add_lab_init(CLI::App& parent);
[[nodiscard]] Command add_lab_test(CLI::App& parent);
[[nodiscard]] Command add_lab_site(CLI::App& parent);

}  // namespace bezant::cli
