// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/common/failure.hpp"

namespace bezant::cli {

/// Prevents core files of this process, whatever the settings of the machine: a core file would
/// contain wallet keys, passwords and cookies. On Linux this also prevents other processes of the
/// same user from attaching a debugger. The error has the exit code `environment`.
[[nodiscard]] Result<void> forbid_core_files();

}  // namespace bezant::cli
