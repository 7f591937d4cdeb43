// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace bezant::node {

/// Length of the field before each message that holds its length (docs/spec/formats.md, "Frames").
inline constexpr std::size_t frame_head_bytes = 4;

/// Maximum length of the first message, which is a hello. It bounds the memory that a peer can use
/// before it has introduced itself.
inline constexpr std::size_t first_message_bytes_max = 1'024;

/// Appends a message as a frame.
void append_frame(Bytes& out, ByteView message);

enum class FrameError : std::uint8_t { empty, too_long };

/// Splits a stream of bytes into messages. Memory grows with what has been received, not with the
/// length that a frame announces: at most twice the longest message, and little between messages.
class FrameReader {
public:
    explicit FrameReader(std::size_t message_bytes_max) : message_bytes_max_(message_bytes_max) {}

    /// Returns the buffer for the next bytes, which is never empty. Invalidates the messages that
    /// `next` returned.
    [[nodiscard]] std::span<Byte> room();
    /// Reports how many bytes were written into `room`.
    void filled(std::size_t count) { end_ += count; }

    /// Returns the next complete message, or nothing if more bytes are needed. It is valid until
    /// `room` is called. After an error the stream cannot be read further.
    [[nodiscard]] Result<std::optional<ByteView>, FrameError> next();

    /// Whether part of a message has been received.
    [[nodiscard]] bool is_waiting() const { return begin_ != end_; }
    /// The length of the partly received message, or 0 if it is not known yet.
    [[nodiscard]] std::size_t announced() const;

private:
    [[nodiscard]] std::size_t waiting() const { return end_ - begin_; }

    std::size_t message_bytes_max_;
    bool is_first_ = true;
    Bytes buffer_;
    std::size_t begin_ = 0;
    std::size_t end_ = 0;
};

}  // namespace bezant::node
