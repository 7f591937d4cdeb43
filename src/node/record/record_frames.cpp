// SPDX-License-Identifier: Apache-2.0
#include "node/record/record_frames.hpp"

#include <algorithm>

namespace bezant::node {

namespace {

/// A byte outside ASCII, then "BZR", and both kinds of line end.
struct MagicTag;
using Magic = FixedBytes<MagicTag, 8>;
constexpr Magic magic{.bytes = {0x89, 'B', 'Z', 'R', 0x0d, 0x0a, 0x1a, 0x0a}};
constexpr std::uint32_t format_version = 1;
constexpr std::size_t head_bytes = Magic::size_bytes + 4;
constexpr std::size_t length_bytes = 4;
constexpr const char* damaged_advice =
    "the file was changed or damaged; everything before this position is good";

std::string at_byte(std::uint64_t offset) { return " at byte " + std::to_string(offset); }

}  // namespace

Bytes FrameChain::head() {
    Bytes bytes;
    Encoder out{bytes};
    out.raw(magic.view());
    out.u32(format_version);
    mixer_.bytes(ByteView{bytes});
    return bytes;
}

Bytes FrameChain::frame(FrameKind kind, ByteView content) {
    Bytes bytes;
    bytes.reserve(length_bytes + 1 + content.size() + Mix::size_bytes);
    Encoder out{bytes};
    out.u32(static_cast<std::uint32_t>(1 + content.size()));
    out.u8(static_cast<std::uint8_t>(kind));
    out.raw(content);
    mixer_.bytes(ByteView{bytes});
    out.raw(mixer_.mix().view());
    return bytes;
}

Result<RecordReader> RecordReader::open(std::istream& in, std::uint64_t bytes) {
    RecordReader reader{in, bytes};
    if (auto read = reader.read_head(); !read) return unexpected{read.error()};
    return reader;
}

Result<void> RecordReader::read_head() {
    Bytes head(std::min<std::uint64_t>(head_bytes, bytes_));
    if (!read(head)) head.clear();
    mixer_.bytes(ByteView{head});
    Decoder fields{head};
    if (fields.fixed<Magic>("magic") != magic) {
        return unexpected{input_error("this is not a node's record",
                                      "give a file that 'bezant node --record' wrote")};
    }
    const std::uint32_t version = fields.u32("format version");
    if (fields.failed() || version == 0) {
        return unexpected{
            input_error("the record ends within its first bytes", "it has nothing to replay")};
    }
    if (version != format_version) {
        return unexpected{input_error("the record has format " + std::to_string(version) +
                                          ", which this version of Bezant cannot read",
                                      "replay it with the version that wrote it, or a later one")};
    }
    return {};
}

Result<std::optional<Frame>> RecordReader::next() {
    if (torn_ || left() == 0) return std::nullopt;
    torn_ = true;  // until the frame proves to be complete
    Bytes bytes(length_bytes);
    if (left() < length_bytes || !read(bytes)) return std::nullopt;
    const std::uint32_t length = Decoder{bytes}.u32("content length");
    if (left() < std::uint64_t{length} + Mix::size_bytes) return std::nullopt;
    Frame frame{.offset = offset_ + 1, .kind = {}, .content = {}};
    bytes.resize(length_bytes + length);
    Mix check;
    if (!read(std::span{bytes}.subspan(length_bytes)) || !read(check.bytes)) return std::nullopt;
    torn_ = false;
    mixer_.bytes(ByteView{bytes});
    if (check != mixer_.mix() || length == 0) {
        return unexpected{input_error(
            "the record is damaged" + at_byte(frame.offset - 1 - length_bytes), damaged_advice)};
    }
    frame.kind = static_cast<FrameKind>(bytes[length_bytes]);
    frame.content.assign(bytes.begin() + length_bytes + 1, bytes.end());
    return frame;
}

bool RecordReader::read(std::span<Byte> bytes) {
    in_->read(reinterpret_cast<char*>(bytes.data()), static_cast<std::streamsize>(bytes.size()));
    offset_ += bytes.size();
    return in_->gcount() == static_cast<std::streamsize>(bytes.size());
}

Error error_in(const Frame& frame, const DecodeError& error) {
    return input_error("the record's " + std::string{error.field} +
                           at_byte(frame.offset + error.offset) + " is invalid (" +
                           std::string{to_text(error.reason)} + ")",
                       "replay it with the version of Bezant that wrote it");
}

}  // namespace bezant::node
