// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>

#include "core/base/result.hpp"
#include "core/ledger/codec.hpp"

namespace bezant {

// Our small files begin and end like a ledger file: magic and version first, and the SHA-256
// of all bytes last.
using FileMagic = std::array<Byte, 8>;

void begin_file(Encoder& out, const FileMagic& magic, std::uint32_t format);

/// Appends the checksum. `bytes` must be everything that `out` has written.
void end_file(Encoder& out, const Bytes& bytes);

/// Reads the magic, and returns the version, which must be from 1 to `latest`. An incomplete magic
/// counts as a truncated file, anything else as another kind of file.
std::uint32_t read_beginning(Decoder& in, ByteView file, const FileMagic& magic,
                             std::uint32_t latest);

/// Reads the checksum and checks that the file ends there.
[[nodiscard]] Result<void, DecodeError> read_end(Decoder& in, ByteView file);

/// A content with several versions names the `latest_version`, says in `version` which one it
/// needs, and is given that in `decode`.
template <class Content>
concept HasVersions = requires { Content::latest_version; };

/// Returns a file with this content, whose type names its `magic`.
template <class Content>
[[nodiscard]] Bytes file_with(const Content& content) {
    Bytes bytes;
    Encoder out{bytes};
    if constexpr (HasVersions<Content>)
        begin_file(out, Content::magic, content.version());
    else
        begin_file(out, Content::magic, 1);
    content.encode(out);
    end_file(out, bytes);
    return bytes;
}

/// Reads what `file_with` has written.
template <class Content>
[[nodiscard]] Result<Content, DecodeError> content_in(ByteView file) {
    Decoder in{file};
    Content content = [&] {
        if constexpr (HasVersions<Content>) {
            return Content::decode(
                in, read_beginning(in, file, Content::magic, Content::latest_version));
        } else {
            read_beginning(in, file, Content::magic, 1);
            return Content::decode(in);
        }
    }();
    if (const auto end = read_end(in, file); !end) return unexpected{end.error()};
    return content;
}

}  // namespace bezant
