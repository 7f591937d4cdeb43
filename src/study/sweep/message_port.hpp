// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <memory>
#include <optional>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace bezant::sweep {

/// A message from another process.
struct ReceivedMessage {
    int from = 0;
    Bytes bytes;
};

/// Sends messages between the processes of a sweep, which are numbered from 0. Only one thread may
/// use it at a time. If a process dies, the program that started them (such as mpirun) ends the
/// others.
class MessagePort {
public:
    MessagePort() = default;
    /// Blocks until all processes have reached this point.
    virtual ~MessagePort() = default;
    MessagePort(const MessagePort&) = delete;
    MessagePort& operator=(const MessagePort&) = delete;

    /// The number of this process.
    [[nodiscard]] virtual int rank() const = 0;
    /// The number of processes.
    [[nodiscard]] virtual int size() const = 0;
    /// Sends a message. It may block until the other process receives it.
    virtual void send(int to, ByteView message) = 0;
    /// Returns the next message, or nothing if none has arrived. Messages from one process arrive
    /// in the order in which they were sent.
    [[nodiscard]] virtual std::optional<ReceivedMessage> receive() = 0;
};

/// The function that the library for MPI (src/study/mpi) exports. It returns a port to all
/// processes that mpirun started, which the caller must delete. It returns null if MPI does not
/// support calls from several threads in turn.
using OpenMessagePort = MessagePort*();
inline constexpr const char* open_message_port_name = "bezant_open_message_port";

/// Whether this process was started by mpirun or another launcher for MPI.
[[nodiscard]] bool is_started_by_mpirun();
/// Whether nothing in the environment says that the launcher has started other processes, too.
[[nodiscard]] bool may_be_only_process();

/// Opens the port to those processes. The library for MPI is loaded only here, because it would
/// slow down each start of the program. It is looked for near `program`, the path of the running
/// program. An error if that was built without MPI.
[[nodiscard]] Result<std::unique_ptr<MessagePort>> open_message_port(
    const std::filesystem::path& program);

}  // namespace bezant::sweep
