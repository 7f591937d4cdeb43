// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <istream>
#include <optional>
#include <string>

#include "core/base/mixer.hpp"
#include "core/base/result.hpp"
#include "node/record/record_format.hpp"

namespace bezant::node {

/// Produces the bytes of a record, frame by frame (docs/spec/formats.md, "Record"). Each frame ends
/// with a checksum of everything before it, so that no frame can be changed, removed or moved
/// unnoticed.
class FrameChain {
public:
    /// Returns the bytes at the start of a record.
    [[nodiscard]] Bytes head();
    [[nodiscard]] Bytes frame(FrameKind kind, ByteView content);

private:
    Mixer mixer_;
};

struct Frame {
    std::uint64_t offset = 0;  ///< position of its content in the file
    FrameKind kind{};
    Bytes content;
};

/// Reads a record frame by frame. Holds one frame in memory, which cannot be longer than the file.
class RecordReader {
public:
    /// Opens a record. `in` must be at its beginning, have `bytes` bytes and outlive the reader.
    /// Fails if the file is not a record, or was written by a later version.
    [[nodiscard]] static Result<RecordReader> open(std::istream& in, std::uint64_t bytes);

    /// Returns the next frame, or nothing at the end of the record. The end may be an incomplete
    /// frame (`is_torn`). A frame with a wrong checksum is an error, and no frame after it can be
    /// read.
    [[nodiscard]] Result<std::optional<Frame>> next();

    /// Returns whether the last frame is incomplete because the writer was killed or the disk was
    /// full.
    [[nodiscard]] bool is_torn() const { return torn_; }
    /// The number of bytes read so far.
    [[nodiscard]] std::uint64_t offset() const { return offset_; }
    [[nodiscard]] std::uint64_t size() const { return bytes_; }

private:
    RecordReader(std::istream& in, std::uint64_t bytes) : in_(&in), bytes_(bytes) {}
    [[nodiscard]] Result<void> read_head();
    [[nodiscard]] bool read(std::span<Byte> bytes);
    [[nodiscard]] std::uint64_t left() const { return bytes_ - offset_; }

    std::istream* in_;
    std::uint64_t bytes_;
    std::uint64_t offset_ = 0;
    bool torn_ = false;
    Mixer mixer_;
};

/// Describes an invalid field in a frame whose checksum is correct.
[[nodiscard]] Error error_in(const Frame& frame, const DecodeError& error);

}  // namespace bezant::node
