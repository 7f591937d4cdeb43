// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <windows.h>

#include <memory>
#include <string>
#include <string_view>

namespace bezant::system {

struct HandleCloser {
    void operator()(HANDLE handle) const { CloseHandle(handle); }
};
using OwnedHandle = std::unique_ptr<void, HandleCloser>;

/// Opens a file or a pipe so that a child can inherit it. Returns null after a failure.
[[nodiscard]] OwnedHandle open_for_child(const wchar_t* name, DWORD access, DWORD disposition);

/// Our end of a pipe to or from a child. No call waits for the child. It is a named pipe, because
/// anonymous ones have no overlapped transfers.
class ChildPipe {
public:
    ChildPipe() = default;
    ChildPipe(const ChildPipe&) = delete;
    ChildPipe& operator=(const ChildPipe&) = delete;
    ~ChildPipe();

    /// These two return the child's end, or null.
    [[nodiscard]] OwnedHandle open_to_read();
    [[nodiscard]] OwnedHandle open_to_write();

    /// Returns what has arrived.
    [[nodiscard]] std::string read_piece();
    /// Queues the bytes, and sends the queue unless the child has yet to read an earlier one.
    void write(std::string_view bytes);
    /// Drops the queue. A call of `write` closes the pipe once the child has read the rest.
    void end_writing();

    [[nodiscard]] bool is_pending() const {
        return is_started_ && WaitForSingleObject(event_.get(), 0) == WAIT_TIMEOUT;
    }
    /// Returns the event that is set when the transfer is done, or null without a transfer.
    [[nodiscard]] HANDLE event() const { return is_started_ ? event_.get() : nullptr; }

private:
    OwnedHandle open(DWORD direction, DWORD child_access, DWORD buffer_bytes);
    void start_reading();
    OVERLAPPED* new_transfer();
    void note_start(BOOL is_done);
    /// Waits for the transfer, and returns its number of bytes.
    DWORD finish();

    OwnedHandle pipe_;
    OwnedHandle event_;
    OVERLAPPED transfer_{};
    std::string buffer_;  ///< belongs to the system during a transfer
    std::string queue_;
    bool is_started_ = false;
    bool is_ending_ = false;
};

}  // namespace bezant::system
