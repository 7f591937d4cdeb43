// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, or are a record up to some offset. The content of each
// frame is either refused, with an offset inside it, or encodes to the same bytes. The target sets
// the right checksums, because a fuzzer cannot guess them.
#include <algorithm>
#include <sstream>

#include "core/base/check.hpp"
#include "core/participant/messages/message_codec.hpp"
#include "node/record/event_codec.hpp"
#include "node/record/record_frames.hpp"

namespace {

using namespace bezant;

constexpr std::size_t head_bytes = 12;
constexpr std::size_t length_bytes = 4;

/// Sets the right checksum in each complete frame.
Bytes with_right_checksums(Bytes bytes) {
    Mixer mixer;
    if (bytes.size() < head_bytes) return bytes;
    mixer.bytes(ByteView{bytes}.first(head_bytes));
    std::size_t position = head_bytes;
    while (bytes.size() - position >= length_bytes + Mix::size_bytes) {
        const ByteView rest = ByteView{bytes}.subspan(position);
        const std::size_t frame = length_bytes + Decoder{rest}.u32("content length");
        if (rest.size() < frame + Mix::size_bytes) break;
        mixer.bytes(rest.first(frame));
        std::ranges::copy(mixer.mix().bytes,
                          bytes.begin() + static_cast<std::ptrdiff_t>(position + frame));
        position += frame + Mix::size_bytes;
    }
    return bytes;
}

void check_start(ByteView content) {
    const auto start = whole(content, node::decode_record_start);
    if (!start) return;
    Bytes again;
    Encoder out{again};
    node::encode(out, *start);
    // This includes the address book: equal books have equal bytes.
    // A start ends with the writer's protocol version and the dust limit. The first release wrote
    // neither.
    constexpr std::size_t dust_bytes = 8;
    const std::size_t common = again.size() - sizeof(std::uint32_t) - dust_bytes;
    const ByteView read{content};
    const ByteView written{again};
    CHECK(read.size() == common ||
              (read.size() == written.size() &&
               std::ranges::equal(read.last(dust_bytes), written.last(dust_bytes))),
          "a start keeps its dust limit");
    CHECK(std::ranges::equal(read.first(common), written.first(common)),
          "a start has one encoding");
}

void check_end(ByteView content) {
    constexpr std::size_t count_bytes = 8;
    if (content.size() < count_bytes) return;
    content = content.subspan(count_bytes);
    const auto standing = whole(content, node::decode_standing);
    if (!standing) return;
    Bytes again;
    Encoder out{again};
    node::encode(out, *standing);
    CHECK(std::ranges::equal(again, content), "a standing has one encoding");
}

/// Checks that an event encodes to the same bytes. Messages are left out: the record keeps their
/// bytes as they arrived, whatever they decode to.
void check_event(ByteView content, Archive& archive) {
    Decoder in{content};
    const node::TimedEvent event = node::decode_event(in, archive);
    if (!in.finish() || std::holds_alternative<MessageArrived>(event.event)) return;
    Bytes again;
    Encoder out{again};
    node::encode_event(out, event.event, event.at, archive);
    CHECK(std::ranges::equal(again, content), "an event has one encoding");
}

void check(const node::Frame& frame, Archive& archive) {
    if (frame.kind == node::FrameKind::start) check_start(frame.content);
    if (frame.kind == node::FrameKind::event) check_event(frame.content, archive);
    if (frame.kind == node::FrameKind::end) check_end(frame.content);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const Bytes bytes = with_right_checksums({data, data + size});
    std::istringstream in{std::string{bytes.begin(), bytes.end()}};
    auto reader = node::RecordReader::open(in, size);
    if (!reader) return 0;
    static const Parameters network = *built_in_parameters("local");
    DirectVerifier verifier;
    Archive archive{network, verifier};
    while (true) {
        const auto frame = reader->next();
        CHECK(reader->offset() <= size, "nothing outside the input is read");
        if (!frame || !*frame) return 0;
        check(**frame, archive);
    }
}
