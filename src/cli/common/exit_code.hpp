// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace bezant::cli {

/// The exit codes of the program, as docs/output.md and `bezant --help` list them.
enum class ExitCode : int {
    good = 0,
    check_failed = 1,  ///< participants disagree, a ledger breaks a rule, a replay differs from its
                       ///< record, or a run failed one of its checks
    usage = 2,         ///< the command line is wrong
    input = 3,         ///< a file or a scenario is wrong
    environment = 4,   ///< something outside the program failed: a file, a connection, memory
};

}  // namespace bezant::cli
