// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/bytes.hpp"
#include "core/base/time.hpp"
#include "core/chain/archive.hpp"
#include "core/ledger/codec.hpp"
#include "core/participant/event.hpp"

namespace bezant::node {

/// An event and the time at which it was handled.
struct TimedEvent {
    Event event;
    Time at;
};

/// Encodes an event as the content of a frame (docs/spec/formats.md, "Events"). A message is
/// encoded as the participant would send it; use encode_arrival for the bytes that a peer sent. A
/// submitted payment must be in the archive.
void encode_event(Encoder& out, const Event& event, Time at, const Archive& archive);

/// Encodes the arrival of a message from the bytes that were received, valid or not.
void encode_arrival(Encoder& out, PeerId peer, ByteView message, Time at);

/// Decodes an event. Blocks that it refers to must be in the archive; contents of a message may be
/// added to it (core/participant/messages/message_codec.hpp).
[[nodiscard]] TimedEvent decode_event(Decoder& in, Archive& archive);

}  // namespace bezant::node
