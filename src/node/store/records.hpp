// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/chain/archive.hpp"
#include "core/ledger/codec.hpp"
#include "core/rules/block_rules.hpp"
#include "core/rules/coin_view.hpp"

namespace bezant::store {

// The records of a store, as docs/spec/formats.md, "Store", specifies them.

/// The version of the store's format. It rises when a record changes its form or meaning, and each
/// store contains its own.
inline constexpr std::uint32_t format_version = 1;
/// The version of a store in which blocks were set aside: its tip need not have the most work.
inline constexpr std::uint32_t format_version_with_set_aside = 2;
/// Older programs would take the parameters of a signed network for damage.
inline constexpr std::uint32_t format_version_with_signers = 3;

/// The record of a block without its transactions. It is enough to know the block without reading
/// them.
struct BlockRecord {
    BlockHeader header;
    Archive::Sums sums;

    friend bool operator==(const BlockRecord&, const BlockRecord&) = default;
};

/// Returns the key of a block record. Keys sort like their numbers, so blocks are read in order of
/// arrival.
[[nodiscard]] Bytes sequence_key(std::uint64_t sequence);
[[nodiscard]] Result<std::uint64_t, DecodeError> sequence_from_key(ByteView key);

/// Writes a number into a key, highest byte first, so that keys sort like numbers.
void put_big_endian(Encoder& out, std::uint32_t number);
[[nodiscard]] std::uint32_t read_big_endian(Decoder& in, std::string_view field);

/// The lengths of a coin's key and of its record.
inline constexpr std::size_t coin_key_bytes = 32 + 4;
inline constexpr std::size_t coin_bytes = 4 + 1 + 8 + 32;
void encode_coin_key(Encoder& out, const OutPoint& outpoint);
[[nodiscard]] Bytes coin_key(const OutPoint& outpoint);
[[nodiscard]] OutPoint decode_coin_key(Decoder& in);

/// Writes whether a coinbase or a payment created a coin.
void encode_origin(Encoder& out, bool coinbase);
[[nodiscard]] bool decode_origin(Decoder& in);

void encode(Encoder& out, const Coin& coin);
void encode(Encoder& out, const BlockRecord& record);
void encode(Encoder& out, const std::vector<SpentCoin>& spent);
[[nodiscard]] Coin decode_coin(Decoder& in);
[[nodiscard]] BlockRecord decode_block_record(Decoder& in);
[[nodiscard]] std::vector<SpentCoin> decode_spent_coins(Decoder& in);

/// Returns the bytes of a record. Like bezant::encoded, for the types of this layer.
template <class Record>
[[nodiscard]] Bytes bytes_of(const Record& record) {
    constexpr std::size_t usual_bytes = 64;
    Bytes bytes;
    bytes.reserve(usual_bytes);
    Encoder out{bytes};
    encode(out, record);
    return bytes;
}
[[nodiscard]] Bytes bytes_of(const std::vector<SpentCoin>& spent);

}  // namespace bezant::store
