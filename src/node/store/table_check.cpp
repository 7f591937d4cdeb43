// SPDX-License-Identifier: Apache-2.0
// A table ends with the block of properties, the metaindex block and a footer. Five bytes follow
// each block. In version 5, the footer has 53 bytes: the kind of checksum (1), the position of the
// metaindex block as a varint and other numbers (40), the version (4), and a magic number (8).
#include "node/store/table_check.hpp"

#include "core/ledger/codec.hpp"

namespace bezant::store {

namespace {

constexpr std::size_t footer_bytes = 53;
constexpr std::size_t bytes_after_block = 5;
constexpr Byte hash_index_bit = 0x80;  // of a block's last byte

/// Returns fewer bytes if they cannot be read.
Bytes read_at(const rocksdb::FSRandomAccessFile& file, std::uint64_t at, std::size_t count) {
    std::string buffer(count, 0);
    rocksdb::Slice read;
    if (!file.Read(at, count, {}, &read, buffer.data(), nullptr).ok()) return {};
    return {read.data(), read.data() + read.size()};
}

/// Returns 0 if the footer has another form.
std::uint64_t metaindex_position(ByteView footer) {
    Decoder in{footer};
    (void)in.u8("kind of checksum");
    const ByteView numbers = in.raw(40, "positions");
    if (in.u32("version") != table_version) return 0;
    std::uint64_t position = 0;
    for (unsigned i = 0; i < 9; ++i) {
        position |= std::uint64_t{numbers[i] & 0x7fU} << (7 * i);
        if (numbers[i] < 0x80) return position;
    }
    return 0;
}

}  // namespace

bool has_fatal_damage(const rocksdb::FSRandomAccessFile& table, std::uint64_t bytes) {
    if (bytes < footer_bytes) return false;
    const auto metaindex = metaindex_position(read_at(table, bytes - footer_bytes, footer_bytes));
    if (metaindex <= bytes_after_block) return false;
    const Bytes last = read_at(table, metaindex - bytes_after_block - 1, 1);
    return !last.empty() && (last.front() & hash_index_bit) != 0;
}

}  // namespace bezant::store
