// SPDX-License-Identifier: Apache-2.0
#include "core/ledger/file_frame.hpp"

#include <algorithm>

#include "core/crypto/hash.hpp"

namespace bezant {

void begin_file(Encoder& out, const FileMagic& magic, std::uint32_t format) {
    out.raw(magic);
    out.u32(format);
}

void end_file(Encoder& out, const Bytes& bytes) { out.raw(sha256(bytes).view()); }

std::uint32_t read_beginning(Decoder& in, ByteView file, const FileMagic& magic,
                             std::uint32_t latest) {
    const std::size_t count = std::min(file.size(), magic.size());
    if (!std::ranges::equal(file.first(count), ByteView{magic}.first(count))) {
        in.fail(DecodeReason::bad_magic, "magic");
    }
    (void)in.raw(magic.size(), "magic");
    const std::uint32_t format = in.u32("format version");
    if (format == 0 || format > latest) in.fail(DecodeReason::bad_version, "format version");
    return format;
}

Result<void, DecodeError> read_end(Decoder& in, ByteView file) {
    const ByteView covered = file.first(in.offset());
    if (in.fixed<Hash256>("checksum") != sha256(covered)) {
        in.fail(DecodeReason::bad_checksum, "checksum");
    }
    return in.finish();
}

}  // namespace bezant
