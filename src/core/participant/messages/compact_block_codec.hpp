// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>

#include "core/ledger/codec.hpp"
#include "core/participant/message.hpp"

namespace bezant {

// Encodes and decodes the fields of messages about compact blocks (docs/spec/formats.md, "Compact
// block") that need no archive.

/// Writes all fields after the header.
void encode_outline(Encoder& out, const CompactBlock& message);
[[nodiscard]] std::size_t encoded_outline_size(const CompactBlock& message);
/// Reads all fields after the header, and leaves `block` empty. Fails unless the coinbase is
/// prefilled and every position is within the block, which has at most `transactions_max`
/// transactions.
[[nodiscard]] CompactBlock decode_outline(Decoder& in, std::size_t transactions_max);

/// Writes increasing positions, each as its distance from the lowest possible one.
void encode_positions(Encoder& out, std::span<const std::uint32_t> positions);
[[nodiscard]] std::size_t encoded_positions_size(std::span<const std::uint32_t> positions);
/// Reads positions. Fails if there is none, or one is not below `transactions_max`.
[[nodiscard]] std::vector<std::uint32_t> decode_positions(Decoder& in,
                                                          std::size_t transactions_max);

void encode_transactions(Encoder& out, std::span<const Transaction> transactions);
[[nodiscard]] std::size_t encoded_transactions_size(std::span<const Transaction> transactions);
[[nodiscard]] std::vector<Transaction> decode_transactions(Decoder& in,
                                                           std::size_t transactions_max);

}  // namespace bezant
