// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <utility>

#include "core/crypto/hash.hpp"
#include "core/ledger/certificate.hpp"
#include "core/ledger/codec.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant {

// A ledger as one file (`.bzt`): the network's parameters, one chain of blocks, and a checksum. See
// docs/spec/formats.md, "Ledger file".

/// The first eight bytes of the file. They contain a byte outside ASCII and both kinds of line end,
/// as in PNG (RFC 2083, section 12.11), so a transfer in text mode is detected.
inline constexpr std::array<Byte, 8> ledger_file_magic{0x89, 'B', 'Z', 'T', '\r', '\n', 0x1a, '\n'};
inline constexpr std::uint32_t ledger_file_version = 1;

/// Receives bytes in order, for example to write them to a file.
using ByteSink = std::function<void(ByteView)>;

/// Gives bytes in order, for example from a file.
struct ByteSource {
    /// Fills the buffer with the next bytes, and returns their number. It is less only at the end.
    std::function<std::size_t(std::span<Byte>)> read;
    std::optional<std::uint64_t> size;  ///< of all bytes; not known of a pipe
};

/// Gives these bytes, which must outlive the source.
[[nodiscard]] ByteSource memory_source(ByteView bytes);

/// Writes a ledger file piece by piece. It keeps only one block's bytes in memory.
class LedgerWriter {
public:
    /// Writes everything before the blocks. The parameters must be valid (parameters_codec.hpp).
    /// `block_count` does not include the genesis block, which is part of the parameters.
    LedgerWriter(const Parameters& parameters, std::uint32_t block_count, ByteSink sink);

    /// Writes the next block, from height 1 on. There must be exactly `block_count` calls.
    /// A signed network needs its certificate.
    void add(const Block& block, const std::optional<Certificate>& certificate = {});

    /// Writes the checksum, after the last block.
    void finish();

private:
    void write(ByteView bytes);

    ByteSink sink_;
    Sha256 hasher_;
    std::uint32_t blocks_left_;
};

/// A block read from a file.
struct LedgerBlock {
    Height height;           ///< by its position in the file; the block itself may claim another
    std::size_t offset = 0;  ///< of its first byte in the file
    Block block;
    std::optional<Certificate> certificate{};  ///< on a signed network
};

/// Reads a ledger file piece by piece. It keeps only the parameters and one block in memory, and
/// checks formats, not rules. The checksum has its own call: a caller that checks each block first
/// can name the altered one, instead of only reporting that something was altered.
class LedgerReader {
public:
    /// Reads everything before the blocks. A file of another kind is refused after 4,096 bytes.
    [[nodiscard]] static Result<LedgerReader, DecodeError> open(ByteSource file);
    /// The same for a file in memory, which must outlive the reader.
    [[nodiscard]] static Result<LedgerReader, DecodeError> open(ByteView file) {
        return open(memory_source(file));
    }

    [[nodiscard]] const Parameters& parameters() const { return parameters_; }
    [[nodiscard]] std::uint32_t block_count() const { return block_count_; }
    [[nodiscard]] std::uint32_t blocks_left() const { return block_count_ - blocks_read_; }

    /// Reads the next block. There must be one left. After an error nothing more can be read.
    [[nodiscard]] Result<LedgerBlock, DecodeError> next_block();

    /// Checks that the checksum after the last block matches all bytes before it and ends the file.
    /// All blocks must have been read.
    [[nodiscard]] Result<void, DecodeError> check_trailer();

private:
    explicit LedgerReader(ByteSource file) : file_(std::move(file)) {}

    void decode_head(Decoder& in);
    /// Returns the next bytes without moving on; fewer at the end. Earlier views become invalid.
    [[nodiscard]] ByteView peek(std::size_t count);
    /// Moves past bytes that `peek` has returned, and adds them to the checksum.
    void skip(std::size_t count);
    /// Turns an error in the bytes that `peek` has returned into one with its offset in the file.
    [[nodiscard]] unexpected<DecodeError> in_file(DecodeError error) const;

    ByteSource file_;
    Bytes buffer_;
    std::size_t skipped_ = 0;  ///< bytes at the front of the buffer
    std::size_t offset_ = 0;   ///< of the next byte in the file
    Sha256 hasher_;
    Parameters parameters_;
    std::uint32_t block_count_ = 0;
    std::uint32_t blocks_read_ = 0;
};

}  // namespace bezant
