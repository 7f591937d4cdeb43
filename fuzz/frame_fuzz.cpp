// SPDX-License-Identifier: Apache-2.0
// Checks that a stream gives the same messages, up to the same error, whatever pieces it arrives
// in, and that the reader's memory stays bounded. The first byte seeds the choice of pieces.
#include <algorithm>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/random.hpp"
#include "node/peers/frame_reader.hpp"

namespace {

using bezant::Bytes;
using bezant::ByteView;
using bezant::node::FrameError;
using bezant::node::FrameReader;

constexpr std::size_t message_bytes_max = 70'000;
constexpr std::size_t room_max = 4 * message_bytes_max;

struct Outcome {
    std::vector<Bytes> messages{};
    std::optional<FrameError> error{};

    friend bool operator==(const Outcome&, const Outcome&) = default;
};

/// Takes all complete messages from the reader. Returns false after an error.
bool take(FrameReader& reader, Outcome& outcome) {
    while (true) {
        const auto message = reader.next();
        if (!message) {
            outcome.error = message.error();
            return false;
        }
        if (!*message) return true;
        outcome.messages.emplace_back((*message)->begin(), (*message)->end());
    }
}

Outcome read_in_pieces(ByteView stream, bezant::Random random, std::size_t piece_max) {
    FrameReader reader{message_bytes_max};
    Outcome outcome;
    while (!stream.empty()) {
        const auto room = reader.room();
        CHECK(!room.empty() && room.size() <= room_max, "the buffer has room and is bounded");
        const std::size_t piece =
            std::min({room.size(), stream.size(), std::size_t{1} + random.below(piece_max)});
        std::copy_n(stream.begin(), piece, room.begin());
        reader.filled(piece);
        stream = stream.subspan(piece);
        if (!take(reader, outcome)) return outcome;
    }
    return outcome;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    if (size == 0) return 0;
    const ByteView stream{data + 1, size - 1};
    const bezant::Random random{data[0]};
    const Outcome whole = read_in_pieces(stream, random, stream.size() + 1);
    CHECK(read_in_pieces(stream, random, 1) == whole, "the pieces do not change the result");
    CHECK(read_in_pieces(stream, random, 300) == whole, "the pieces do not change the result");
    return 0;
}
