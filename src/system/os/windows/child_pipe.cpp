// SPDX-License-Identifier: Apache-2.0
#include "system/os/windows/child_pipe.hpp"

#include <array>
#include <utility>

#include "core/base/hex.hpp"
#include "system/os/file.hpp"
#include "system/os/machine.hpp"

namespace bezant::system {

namespace {

constexpr DWORD pipe_piece_bytes = 65'536;

OwnedHandle owned_or_null(HANDLE file) {
    return OwnedHandle{file == INVALID_HANDLE_VALUE ? nullptr : file};
}

}  // namespace

OwnedHandle open_for_child(const wchar_t* name, DWORD access, DWORD disposition) {
    SECURITY_ATTRIBUTES inherited{sizeof inherited, nullptr, TRUE};
    return owned_or_null(CreateFileW(name, access, FILE_SHARE_READ | FILE_SHARE_WRITE, &inherited,
                                     disposition, FILE_ATTRIBUTE_NORMAL, nullptr));
}

ChildPipe::~ChildPipe() {
    if (!is_started_) return;
    CancelIoEx(pipe_.get(), &transfer_);
    finish();
}

// The pipe has one instance. So if a stranger connects first, the child's end does not open.
OwnedHandle ChildPipe::open(DWORD direction, DWORD child_access, DWORD buffer_bytes) {
    std::array<Byte, 16> random{};
    fill_with_entropy(random);
    const auto name = path_from_utf8(R"(\\.\pipe\LOCAL\bezant-)" + to_hex(random));
    event_.reset(CreateEventW(nullptr, TRUE, FALSE, nullptr));
    if (!event_) return nullptr;
    pipe_ = owned_or_null(CreateNamedPipeW(
        name.c_str(), direction | FILE_FLAG_OVERLAPPED | FILE_FLAG_FIRST_PIPE_INSTANCE,
        PIPE_TYPE_BYTE | PIPE_REJECT_REMOTE_CLIENTS, 1, buffer_bytes, buffer_bytes, 0, nullptr));
    return pipe_ ? open_for_child(name.c_str(), child_access, OPEN_EXISTING) : nullptr;
}

OwnedHandle ChildPipe::open_to_read() {
    OwnedHandle other =
        open(PIPE_ACCESS_INBOUND, GENERIC_WRITE | FILE_READ_ATTRIBUTES, pipe_piece_bytes);
    buffer_.resize(pipe_piece_bytes);
    if (other) start_reading();
    return other;
}

// Without a buffer a write is pending until the child has read it. PeekNamedPipe on the child's end
// cannot tell that: it blocks while the child waits for input.
OwnedHandle ChildPipe::open_to_write() {
    return open(PIPE_ACCESS_OUTBOUND, GENERIC_READ | FILE_WRITE_ATTRIBUTES, 0);
}

std::string ChildPipe::read_piece() {
    std::string piece;
    while (piece.empty() && is_started_ && !is_pending()) {  // a child may write zero bytes
        piece = buffer_.substr(0, finish());
        if (pipe_) start_reading();
    }
    return piece;
}

void ChildPipe::write(std::string_view bytes) {
    if (!pipe_) return;
    queue_ += bytes;
    if (is_pending()) return;
    if (is_started_) finish();
    if (is_ending_) pipe_.reset();
    if (!pipe_ || queue_.empty()) return;
    buffer_ = std::exchange(queue_, {});
    note_start(WriteFile(pipe_.get(), buffer_.data(), static_cast<DWORD>(buffer_.size()), nullptr,
                         new_transfer()));
}

void ChildPipe::end_writing() {
    is_ending_ = true;
    write({});
}

void ChildPipe::start_reading() {
    note_start(ReadFile(pipe_.get(), buffer_.data(), pipe_piece_bytes, nullptr, new_transfer()));
}

OVERLAPPED* ChildPipe::new_transfer() {
    transfer_ = {};
    transfer_.hEvent = event_.get();
    return &transfer_;
}

void ChildPipe::note_start(BOOL is_done) {
    is_started_ = is_done != FALSE || GetLastError() == ERROR_IO_PENDING;
    if (!is_started_) pipe_.reset();
}

DWORD ChildPipe::finish() {
    is_started_ = false;
    DWORD count = 0;
    if (GetOverlappedResult(pipe_.get(), &transfer_, &count, TRUE) != FALSE) return count;
    pipe_.reset();
    return 0;
}

}  // namespace bezant::system
