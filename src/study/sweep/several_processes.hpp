// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>

#include "study/sweep/coordinator.hpp"
#include "study/sweep/message_port.hpp"
#include "study/sweep/messages.hpp"

namespace bezant::sweep {

/// In the first process: gives runs to the other processes and passes their results to the
/// coordinator, until there are no more runs. Threads of this process can work at the same time. If
/// a process cannot take part, all end, and the error says which process it was and why.
[[nodiscard]] Result<void> serve(MessagePort& port, Coordinator& coordinator,
                                 const Hash256& plan_hash);

/// In the first process, if it cannot start the sweep: ends the others.
void dismiss_helpers(MessagePort& port);

/// In the other processes: does runs for the first process until there are no more. `hello`
/// describes this process.
void run_remote_jobs(MessagePort& port, const Hello& hello, const Plan& plan,
                     const Preparation& prepare);

/// In one of the other processes, if it cannot take part: tells the first process why. All
/// processes then end.
void decline_to_help(MessagePort& port, const std::string& why);

}  // namespace bezant::sweep
