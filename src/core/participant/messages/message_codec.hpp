// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/bytes.hpp"
#include "core/chain/archive.hpp"
#include "core/participant/message.hpp"

namespace bezant {

/// Returns the length of the longest encoded message of this network: a compact block or headers,
/// and the byte for the kind.
[[nodiscard]] std::size_t message_bytes_max(const Parameters& parameters);

/// Encodes a message: one byte for its kind, then its fields (docs/spec/formats.md, "Messages").
/// The transport adds length and checksum. Malformed, which only simulated attackers send, is
/// encoded as bytes that decode to Malformed.
[[nodiscard]] Bytes encode_message(const Message& message, const Archive& archive);

/// Encodes a message with a block that is already encoded.
[[nodiscard]] Bytes encode_block_message(ByteView block);

/// Encodes a NotFound for this payment, which need not be in an archive.
[[nodiscard]] Bytes encode_not_found(const FullTransactionId& payment);

/// Returns the length of the encoded message, without encoding it.
[[nodiscard]] std::size_t encoded_size(const Message& message, const Archive& archive);

/// Decodes a message from a peer. A payment that is announced for the first time gets an index in
/// the archive (for a limited number of them); nothing else is added to it. New headers, blocks and
/// payments stay whole in the message (NewHeaders, NewBlock, NewPayment, NewCompactBlock). The
/// participant decides whether they become facts, by what it knows and has requested. So a stranger
/// can fill our memory only with what cost it work, or what we requested.
///
/// Returns Malformed for bytes that are no message, headers that are not a chain, a body that does
/// not belong to its known header, a payment that is not well formed, and a message about a single
/// unknown block, since no such block was announced. All other unknown ids are left out, since
/// nothing could be done with them.
[[nodiscard]] Message decode_message(ByteView bytes, Archive& archive);

}  // namespace bezant
