// SPDX-License-Identifier: Apache-2.0
#include "node/store/index/index_records.hpp"

#include "node/store/records.hpp"

namespace bezant::store {

namespace {

enum class Kind : std::uint8_t { history = 0, coin = 1 };

Bytes prefix_of(const PublicKeyHash& owner, Kind kind) {
    constexpr std::size_t longest_key = 32 + 1 + 4 + 32 + 4;
    Bytes key;
    key.reserve(longest_key);
    Encoder out{key};
    out.raw(owner.view());
    out.u8(static_cast<std::uint8_t>(kind));
    return key;
}

void skip_prefix(Decoder& in, Kind kind) {
    static_cast<void>(in.fixed<PublicKeyHash>("owner"));
    if (in.u8("kind") != static_cast<std::uint8_t>(kind)) in.fail(DecodeReason::bad_value, "kind");
}

}  // namespace

ByteView index_tip_key() { return as_bytes("tip"); }

Bytes history_prefix(const PublicKeyHash& owner) { return prefix_of(owner, Kind::history); }
Bytes coins_prefix(const PublicKeyHash& owner) { return prefix_of(owner, Kind::coin); }

Bytes history_end(const PublicKeyHash& owner, Height height) {
    Bytes key = history_prefix(owner);
    Encoder out{key};
    put_big_endian(out, height.value);
    return key;
}

Bytes history_key(const PublicKeyHash& owner, const TransactionLocation& location) {
    Bytes key = history_end(owner, location.height);
    Encoder out{key};
    put_big_endian(out, location.position);
    return key;
}

Bytes address_coin_key(const PublicKeyHash& owner, Height height, const OutPoint& outpoint) {
    Bytes key = coins_prefix(owner);
    Encoder out{key};
    put_big_endian(out, height.value);
    out.raw(outpoint.transaction.view());
    put_big_endian(out, outpoint.index);
    return key;
}

Bytes end_of(Bytes prefix) {
    ++prefix.back();
    return prefix;
}

Result<TransactionLocation, DecodeError> location_from_key(ByteView key) {
    Decoder in{key};
    skip_prefix(in, Kind::history);
    TransactionLocation location;
    location.height = Height{read_big_endian(in, "height")};
    location.position = read_big_endian(in, "position");
    if (const auto end = in.finish(); !end) return unexpected{end.error()};
    return location;
}

Result<std::pair<Height, OutPoint>, DecodeError> coin_from_key(ByteView key) {
    Decoder in{key};
    skip_prefix(in, Kind::coin);
    const Height height{read_big_endian(in, "height")};
    OutPoint outpoint;
    outpoint.transaction = in.fixed<TransactionId>("transaction id");
    outpoint.index = read_big_endian(in, "output index");
    if (const auto end = in.finish(); !end) return unexpected{end.error()};
    return std::pair{height, outpoint};
}

void encode(Encoder& out, const TransactionLocation& location) {
    out.u32(location.height.value);
    out.u32(location.position);
}

TransactionLocation decode_transaction_location(Decoder& in) {
    TransactionLocation location;
    location.height = Height{in.u32("height")};
    location.position = in.u32("position");
    return location;
}

void encode(Encoder& out, const AddressEntry& entry) {
    out.raw(entry.id.view());
    out.u64(entry.received.value);
    out.u64(entry.spent.value);
    out.u64(entry.balance.value);
    out.u32(entry.number);
}

AddressEntry decode_address_entry(Decoder& in) {
    AddressEntry entry;
    entry.id = in.fixed<TransactionId>("transaction id");
    entry.received = Amount{in.u64("received")};
    entry.spent = Amount{in.u64("spent")};
    entry.balance = Amount{in.u64("balance")};
    entry.number = in.u32("number");
    return entry;
}

void encode(Encoder& out, const AddressCoin& coin) {
    out.u64(coin.amount.value);
    encode_origin(out, coin.coinbase);
}

AddressCoin decode_address_coin(Decoder& in) {
    AddressCoin coin;
    coin.amount = Amount{in.u64("amount")};
    coin.coinbase = decode_origin(in);
    return coin;
}

}  // namespace bezant::store
