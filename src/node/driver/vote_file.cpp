// SPDX-License-Identifier: Apache-2.0
#include "node/driver/vote_file.hpp"

#include <algorithm>
#include <bit>
#include <cerrno>
#include <cstring>

#include "core/participant/signing/vote_record.hpp"
#include "system/private_file.hpp"

namespace bezant::node {

namespace {

constexpr std::uint32_t slotted_version = 3;
/// A multiple of the size of a page, so that a write never touches the other slot.
constexpr std::size_t slot_bytes_min = 65'536;
/// Magic, version, number, two lengths and checksum.
constexpr std::size_t slot_overhead = 8 + 4 + 8 + 4 + 4 + 32;

struct Slot {
    std::uint64_t number = 0;  ///< of the write: even if it was synced, and odd for its copy
    ByteView record;
};

/// Writes 0 to 7 go to the slots 0, 1, 1, 0, 0, 1, 1, 0.
std::size_t slot_of(std::uint64_t number) { return (number + 1) / 2 % 2; }

Bytes encode_slot(const Slot& slot, std::size_t slot_bytes) {
    Bytes bytes;
    Encoder out{bytes};
    begin_file(out, VoteRecord::magic, slotted_version);
    out.u64(slot.number);
    out.u32(static_cast<std::uint32_t>(slot_bytes));
    out.u32(static_cast<std::uint32_t>(slot.record.size()));
    out.raw(slot.record);
    end_file(out, bytes);
    return bytes;
}

/// Returns the slot with this index, if it is intact and in its place.
std::optional<Slot> decode_slot(ByteView file, std::size_t index) {
    const ByteView bytes = file.subspan(index * (file.size() / 2), file.size() / 2);
    Decoder in{bytes};
    read_beginning(in, bytes, VoteRecord::magic, slotted_version);
    Slot slot{in.u64("number"), {}};
    (void)in.u32("slot length");
    slot.record = in.raw(in.u32("record length"), "record");
    if (in.failed() || slot_of(slot.number) != index) return std::nullopt;
    const Bytes expected = encode_slot(slot, bytes.size());
    return expected.size() <= bytes.size() &&
                   std::ranges::equal(expected, bytes.first(expected.size()))
               ? std::optional{slot}
               : std::nullopt;
}

// The next write goes to the slot of the copy. So while a copy is intact, the other slot has not
// been touched since its sync, and must be intact, too.
std::optional<Slot> newest_slot(ByteView file) {
    auto newest = decode_slot(file, 0);
    auto other = decode_slot(file, 1);
    if (!newest || (other && other->number > newest->number)) std::swap(newest, other);
    return newest && !other && newest->number % 2 == 1 ? std::nullopt : newest;
}

}  // namespace

Result<void> VoteFile::write(ByteView record) {
    if (record.size() + slot_overhead > slot_bytes_ || system::stamp_of(path_) != stamp_)
        return replace(record);
    const system::File file = system::File::to_change(path_);
    const auto write_slot = [&](std::uint64_t number) {
        return file.write_at(slot_of(number) * slot_bytes_,
                             encode_slot({number, record}, slot_bytes_));
    };
    if (!file.is_open() || !write_slot(writes_) || !file.sync_data() || !write_slot(writes_ + 1)) {
        return unexpected{
            environment_error("cannot write " + path_.string() + ": " + std::strerror(errno),
                              "check the file's owner and the disk")};
    }
    writes_ += 2;
    stamp_ = system::stamp_of(path_);
    return {};
}

Result<void> VoteFile::replace(ByteView record) {
    const std::size_t slot_bytes =
        std::max(std::bit_ceil(record.size() + slot_overhead), slot_bytes_min);
    Bytes file(2 * slot_bytes);
    for (const std::uint64_t number : {writes_, writes_ + 1}) {
        std::ranges::copy(encode_slot({number, record}, slot_bytes),
                          std::span{file}.subspan(slot_of(number) * slot_bytes).begin());
    }
    auto written = system::write_private_file(path_, file, system::Existing::replace, key_);
    if (!written) return written;
    slot_bytes_ = slot_bytes;
    writes_ += 2;
    stamp_ = system::stamp_of(path_);
    return {};
}

std::optional<Bytes> record_in_vote_file(ByteView file) {
    if (content_in<VoteRecord>(file)) return Bytes{file.begin(), file.end()};
    const auto newest = newest_slot(file);
    if (!newest) return std::nullopt;
    return Bytes{newest->record.begin(), newest->record.end()};
}

std::optional<std::uint64_t> number_in_vote_file(ByteView file) {
    const auto newest = newest_slot(file);
    return newest ? std::optional{newest->number} : std::nullopt;
}

bool is_newer_vote_file(ByteView file) {
    Decoder in{file};
    read_beginning(in, file, VoteRecord::magic, slotted_version);
    return in.failed() && in.error().value().reason == DecodeReason::bad_version &&
           !decode_slot(file, 1);
}

}  // namespace bezant::node
