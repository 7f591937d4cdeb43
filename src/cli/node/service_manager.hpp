// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace bezant::cli {

/// Tells the service manager that this process is ready: sends a datagram to $NOTIFY_SOCKET, as
/// sd_notify(3) describes it. Does nothing if the variable is not set, and ignores errors.
void notify_ready();

}  // namespace bezant::cli
