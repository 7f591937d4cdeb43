// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <concepts>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/ledger/block.hpp"
#include "core/ledger/transaction.hpp"

namespace bezant {

/// Why bytes could not be decoded.
enum class DecodeReason : std::uint8_t {
    truncated,           ///< the bytes end before the field does
    trailing_bytes,      ///< bytes follow after the last field
    non_canonical_size,  ///< a count written in more bytes than necessary
    too_many,            ///< a count above its bound, or above what the remaining bytes can hold
    bad_magic,           ///< a file of another kind
    bad_version,         ///< an unknown version
    bad_checksum,
    bad_value,  ///< a value that the field does not allow
};
[[nodiscard]] std::string_view to_text(DecodeReason reason);

/// A decoding error with its position.
struct DecodeError {
    DecodeReason reason{};
    std::size_t offset = 0;  ///< of the field's first byte
    std::string_view field;  ///< as docs/spec/formats.md names it
};
[[nodiscard]] std::string to_text(const DecodeError& error);

/// Appends fields to a byte string. Integers are little-endian; a size is Bitcoin's CompactSize.
class Encoder {
public:
    explicit Encoder(Bytes& out) : out_(out) {}

    void u8(std::uint8_t value) { out_.push_back(value); }
    void u16(std::uint16_t value) { integer(value, 2); }
    void u32(std::uint32_t value) { integer(value, 4); }
    void u48(std::uint64_t value) { integer(value, 6); }  ///< the lower 48 bits
    void u64(std::uint64_t value) { integer(value, 8); }
    void size(std::uint64_t value);
    void raw(ByteView bytes);
    void text(std::string_view value);  ///< a size and the bytes

    /// Writes unsigned integers and FixedBytes in one step, which is faster than one by one.
    template <class... Fields>
    void fields(const Fields&... values) {
        std::array<Byte, (sizeof(Fields) + ...)> bytes;
        Byte* next = bytes.data();
        ((store(next, values), next += sizeof(Fields)), ...);
        raw(bytes);
    }

private:
    template <std::unsigned_integral Integer>
    static void store(Byte* destination, Integer value) {
        for (unsigned i = 0; i < sizeof(value); ++i)
            destination[i] = static_cast<Byte>(value >> (8 * i));
    }
    template <class Tag, std::size_t N>
    static void store(Byte* destination, const FixedBytes<Tag, N>& value) {
        std::memcpy(destination, value.data(), N);
    }

    void integer(std::uint64_t value, unsigned width);

    Bytes& out_;
};

/// Reads fields in order. After the first failure all reads return zeros, and `error` says where
/// and why it failed. So a decoder can read like the grammar and check once, at the end. It never
/// reads outside the input, and never allocates more than the remaining bytes could fill.
class Decoder {
public:
    explicit Decoder(ByteView in) : in_(in) {}

    [[nodiscard]] std::uint8_t u8(std::string_view field);
    [[nodiscard]] std::uint16_t u16(std::string_view field);
    [[nodiscard]] std::uint32_t u32(std::string_view field);
    [[nodiscard]] std::uint64_t u48(std::string_view field);
    [[nodiscard]] std::uint64_t u64(std::string_view field);
    /// Reads a count of items that take at least `least_bytes_each` bytes, which must not be 0.
    /// Fails if the remaining bytes cannot hold that many.
    [[nodiscard]] std::size_t size(std::string_view field, std::size_t least_bytes_each);
    /// Reads a number in the format of sizes. Fails if it is above `value_max`.
    [[nodiscard]] std::uint64_t number(std::string_view field, std::uint64_t value_max);
    [[nodiscard]] ByteView raw(std::size_t count, std::string_view field);
    [[nodiscard]] std::string text(std::size_t bytes_max, std::string_view field);
    template <class Fixed>
    [[nodiscard]] Fixed fixed(std::string_view field) {
        Fixed value;
        const ByteView bytes = raw(Fixed::size_bytes, field);
        std::ranges::copy(bytes, value.bytes.begin());
        return value;
    }

    /// Records a failure at the field that was read last, unless there is one already.
    void fail(DecodeReason reason, std::string_view field);
    [[nodiscard]] bool failed() const { return failed_; }
    /// Returns the first failure, if there was one.
    [[nodiscard]] std::optional<DecodeError> error() const {
        return failed_ ? std::optional{error_} : std::nullopt;
    }
    [[nodiscard]] std::size_t offset() const { return offset_; }
    [[nodiscard]] std::size_t left() const { return in_.size() - offset_; }
    [[nodiscard]] ByteView rest() const { return in_.subspan(offset_); }

    /// Ends the decoding. Returns the first failure, or an error if bytes are left.
    [[nodiscard]] Result<void, DecodeError> finish();

private:
    ByteView take(std::size_t count, std::string_view field);
    std::uint64_t compact_size(std::string_view field);

    ByteView in_;
    std::size_t offset_ = 0;
    std::size_t field_offset_ = 0;
    bool failed_ = false;
    DecodeError error_;
};

/// Writes a value as docs/spec/formats.md specifies it.
void encode(Encoder& out, const BlockHeader& header);
void encode(Encoder& out, const Output& output);
void encode(Encoder& out, const Transaction& transaction);
void encode(Encoder& out, const Block& block);
/// Writes a transaction without its signatures: each input ends after the public key. This form is
/// what transaction ids and signatures cover.
void encode_without_signatures(Encoder& out, const Transaction& transaction);
/// Reads a value; the decoder keeps the error.
[[nodiscard]] BlockHeader decode_header(Decoder& in);
[[nodiscard]] Transaction decode_transaction(Decoder& in);
[[nodiscard]] Block decode_block(Decoder& in);

template <class Value>
[[nodiscard]] Bytes encoded(const Value& value) {
    Bytes bytes;
    if constexpr (requires { encoded_size(value); }) bytes.reserve(encoded_size(value));
    Encoder out{bytes};
    encode(out, value);
    return bytes;
}

/// Reads a value with this function. It must use up all bytes.
template <class Value>
[[nodiscard]] Result<Value, DecodeError> whole(ByteView bytes, Value (*decode)(Decoder&)) {
    Decoder in{bytes};
    Value value = decode(in);
    if (const auto end = in.finish(); !end) return unexpected{end.error()};
    return value;
}

/// The size of the shortest transaction, without inputs and outputs. (The format allows it; the
/// rules do not.)
inline constexpr std::size_t transaction_bytes_min = 10;

/// Returns how many bytes a size takes: 1, 3, 5 or 9.
[[nodiscard]] std::size_t encoded_size_of_size(std::uint64_t value);

/// Each input and each output adds this much to a transaction.
inline constexpr std::size_t input_bytes = 132;
inline constexpr std::size_t output_bytes = 40;

/// Returns the length of an encoding without making it. For a transaction, the numbers of inputs
/// and outputs are enough.
[[nodiscard]] std::size_t encoded_size_of_transaction(std::size_t inputs, std::size_t outputs);
[[nodiscard]] std::size_t encoded_size(const Transaction& transaction);
[[nodiscard]] std::size_t encoded_size(const Block& block);

/// Reads a value that must use up all bytes.
[[nodiscard]] Result<BlockHeader, DecodeError> header_from_bytes(ByteView bytes);
[[nodiscard]] Result<Transaction, DecodeError> transaction_from_bytes(ByteView bytes);
[[nodiscard]] Result<Block, DecodeError> block_from_bytes(ByteView bytes);

}  // namespace bezant
