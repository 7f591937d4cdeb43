// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>

#include "core/base/result.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::keys {

// The files of a wallet begin and end like a ledger file: magic and version first, and the SHA-256
// of all bytes last.
using FileMagic = std::array<Byte, 8>;

void begin_file(Encoder& out, const FileMagic& magic, std::uint32_t version);

/// Appends the checksum. `bytes` must be everything that `out` has written.
void end_file(Encoder& out, const Bytes& bytes);

/// Reads the magic, and returns the version, which must be from 1 to `latest`. An incomplete magic
/// counts as a truncated file, anything else as another kind of file.
std::uint32_t read_beginning(Decoder& in, ByteView file, const FileMagic& magic,
                             std::uint32_t latest);

/// Reads the checksum and checks that the file ends there.
[[nodiscard]] Result<void, DecodeError> read_end(Decoder& in, ByteView file);

}  // namespace bezant::keys
