// SPDX-License-Identifier: Apache-2.0
// A log consists of blocks of 32 KiB, and a block of records: a checksum (4 bytes), the length of
// the content (2), a kind (1), the content. No record crosses the end of a block, so a long write
// is split into a first, some middle and a last record. The checksum is CRC-32C of kind and
// content, rotated and shifted (RocksDB's wiki, "Write Ahead Log File Format").
#include "node/store/log_state.hpp"

#include <bit>
#include <boost/crc.hpp>
#include <filesystem>
#include <fstream>
#include <optional>
#include <utility>

#include "core/base/bytes.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::store {

namespace {

constexpr std::size_t block_bytes = 32'768;
constexpr std::size_t head_bytes = 7;
constexpr std::size_t kind_position = 6;
constexpr std::size_t empty_write_bytes = 12;  // a sequence number and a count
constexpr Byte whole_write = 1;
constexpr Byte first_of_write = 2;
constexpr Byte last_of_write = 4;
constexpr std::uint32_t checksum_shift = 0xa282ead8;
constexpr int checksum_rotation = 15;

std::uint32_t checksum_of(ByteView kind_and_content) {
    boost::crc_optimal<32, 0x1EDC6F41, 0xFFFFFFFF, 0xFFFFFFFF, true, true> crc;
    crc.process_bytes(kind_and_content.data(), kind_and_content.size());
    return std::rotr(crc.checksum(), checksum_rotation) + checksum_shift;
}

/// Returns whether the record at the start of these bytes, with content of this length, matches its
/// checksum.
bool matches_checksum(ByteView record, std::size_t content_bytes) {
    const std::uint32_t expected = Decoder{record}.u32("checksum");
    return checksum_of(record.subspan(kind_position, 1 + content_bytes)) == expected;
}

/// Returns the length of the record at the start of these bytes, or nothing if it is invalid.
std::optional<std::size_t> valid_record(ByteView rest) {
    if (rest.size() < head_bytes) return std::nullopt;
    const Byte kind = rest[kind_position];
    const std::size_t content = rest[4] + (std::size_t{rest[5]} << 8U);
    // A write begins with an empty record if its block has room only for a head. In RocksDB 9.10
    // and later a manifest begins with an empty write.
    const bool may_be_empty =
        kind == whole_write || (kind == first_of_write && rest.size() == head_bytes);
    const bool is_possible = kind >= whole_write && kind <= last_of_write &&
                             (content != 0 || may_be_empty) && content <= rest.size() - head_bytes;
    if (!is_possible || !matches_checksum(rest, content)) return std::nullopt;
    return head_bytes + content;
}

bool begins_write(ByteView record) {
    return record[kind_position] == whole_write || record[kind_position] == first_of_write;
}

bool ends_write(ByteView record) {
    return record[kind_position] == whole_write || record[kind_position] == last_of_write;
}

/// Checks a log block by block.
class LogCheck {
public:
    void read(ByteView block) {
        std::size_t at = 0;
        while (block.size() - at >= head_bytes && !is_damaged_) {
            const ByteView rest = block.subspan(at);
            if (const auto bytes = valid_record(rest)) {
                is_damaged_ = is_torn_ && begins_write(rest);
                is_in_write_ = !ends_write(rest);
                at += *bytes;
                continue;
            }
            // The content is complete, and only its length is wrong.
            is_damaged_ = matches_checksum(rest, rest.size() - head_bytes);
            if (std::exchange(is_torn_, true)) return;
            at = next_valid_run(block, at + 1);
        }
        // The file ends within the head of a record.
        if (block.size() < block_bytes && at < block.size()) is_in_write_ = true;
    }

    [[nodiscard]] LogState state() const {
        if (is_damaged_) return LogState::damaged;
        return is_torn_ || is_in_write_ ? LogState::torn : LogState::whole;
    }

private:
    /// Returns the position from which all records are valid up to the end of the block. A single
    /// valid record proves nothing: stored data may contain the bytes of a record, even on purpose.
    /// This may be slow, so it is done only once for each log.
    static std::size_t next_valid_run(ByteView block, std::size_t at) {
        for (; at + head_bytes <= block.size(); ++at)
            if (are_valid_to_the_end(block.subspan(at))) return at;
        return block.size();
    }
    static bool are_valid_to_the_end(ByteView rest) {
        while (rest.size() >= head_bytes) {
            const auto bytes = valid_record(rest);
            if (!bytes) return false;
            rest = rest.subspan(*bytes);
        }
        return true;
    }

    bool is_in_write_ = false;
    bool is_torn_ = false;
    bool is_damaged_ = false;
};

}  // namespace

LogState state_of_log(const std::string& file) {
    std::ifstream in{file, std::ios::binary};
    LogCheck check;
    Bytes block(block_bytes);
    while (in) {
        in.read(reinterpret_cast<char*>(block.data()), block_bytes);
        check.read(ByteView{block}.first(static_cast<std::size_t>(in.gcount())));
    }
    return check.state();
}

bool has_changes(const std::string& file) {
    std::error_code failure;
    const std::uintmax_t bytes = std::filesystem::file_size(file, failure);
    return !failure && bytes > head_bytes + empty_write_bytes;
}

}  // namespace bezant::store
