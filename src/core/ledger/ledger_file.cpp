// SPDX-License-Identifier: Apache-2.0
#include "core/ledger/ledger_file.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "core/ledger/stated_rules.hpp"

namespace bezant {

namespace {

constexpr std::size_t length_bytes = 4;
constexpr std::size_t least_block_bytes = length_bytes + header_bytes + 1;
/// What precedes the blocks is as long as the genesis block makes it. The reader tries the least
/// size first, and doubles it up to the most.
constexpr std::size_t head_bytes_least = 4'096;
constexpr std::size_t head_bytes_most = std::size_t{1} << 30U;
/// The buffer grows by at most this much at a time, so a wrong length alone allocates little.
constexpr std::size_t piece_bytes_max = std::size_t{1} << 20U;

// An incomplete magic counts as a truncated file, anything else as another kind of file.
bool begins_as_ledger_file(ByteView file) {
    const std::size_t count = std::min(file.size(), ledger_file_magic.size());
    return std::ranges::equal(file.first(count), ByteView{ledger_file_magic}.first(count));
}

/// Returns how long a head must be that is truncated in this way, as far as it says so.
std::uint64_t least_head_bytes(ByteView head, const DecodeError& error) {
    if (error.field != genesis_field || error.offset < length_bytes) return 0;
    Decoder in{head.subspan(error.offset - length_bytes)};
    return std::uint64_t{error.offset} + in.u32("genesis length");
}

/// So an older program asks for an update, and does not suspect damage.
constexpr std::uint32_t signed_ledger_version = 2;
constexpr std::uint32_t sampled_ledger_version = 3;

std::uint32_t version_for(const Parameters& parameters) {
    if (is_sampled(parameters)) return sampled_ledger_version;
    return parameters.is_signed() ? signed_ledger_version : ledger_file_version;
}

}  // namespace

ByteSource memory_source(ByteView bytes) {
    const auto read = [rest = bytes](std::span<Byte> buffer) mutable {
        const std::size_t count = std::min(buffer.size(), rest.size());
        std::ranges::copy(rest.first(count), buffer.begin());
        rest = rest.subspan(count);
        return count;
    };
    return {.read = read, .size = bytes.size()};
}

LedgerWriter::LedgerWriter(const Parameters& parameters, std::uint32_t block_count, ByteSink sink)
    : sink_(std::move(sink)), blocks_left_(block_count) {
    CHECK(!invalid_field(parameters), "a ledger file contains valid parameters");
    CHECK(!is_sampled(parameters) || commits_to_rules(parameters),
          "the genesis block of a ledger file commits to sampled work");
    Bytes bytes;
    Encoder out{bytes};
    out.raw(ledger_file_magic);
    out.u32(version_for(parameters));
    encode(out, parameters);
    out.u32(block_count);
    write(bytes);
}

void LedgerWriter::add(const Block& block, const std::optional<Certificate>& certificate) {
    CHECK(blocks_left_ > 0, "a ledger file contains as many blocks as announced");
    --blocks_left_;
    Bytes bytes;
    Encoder out{bytes};
    const Bytes votes = certificate ? encoded(*certificate) : Bytes{};
    out.u32(static_cast<std::uint32_t>(encoded_size(block) + votes.size()));
    encode(out, block);
    out.raw(votes);
    write(bytes);
}

void LedgerWriter::finish() {
    CHECK(blocks_left_ == 0, "a ledger file contains as many blocks as announced");
    sink_(hasher_.finish().view());
}

void LedgerWriter::write(ByteView bytes) {
    hasher_.update(bytes);
    sink_(bytes);
}

Result<LedgerReader, DecodeError> LedgerReader::open(ByteSource file) {
    LedgerReader reader{std::move(file)};
    for (std::size_t count = head_bytes_least;; count *= 2) {
        const ByteView head = reader.peek(count);
        Decoder in{head};
        reader.decode_head(in);
        auto error = in.error();
        if (!error) {
            reader.skip(in.offset());
            return reader;
        }
        if (error->reason != DecodeReason::truncated || head.size() < count)
            return unexpected{*error};
        const std::uint64_t least = least_head_bytes(head, *error);
        if (reader.file_.size && least > *reader.file_.size) return unexpected{*error};
        error->reason = DecodeReason::too_many;
        if (count == head_bytes_most || least > head_bytes_most) return unexpected{*error};
    }
}

void LedgerReader::decode_head(Decoder& in) {
    if (!begins_as_ledger_file(in.rest())) in.fail(DecodeReason::bad_magic, "magic");
    (void)in.raw(ledger_file_magic.size(), "magic");
    const std::uint32_t format = in.u32("format version");
    Decoder refusing = in;
    refusing.fail(DecodeReason::bad_version, "format version");
    if (format < ledger_file_version || format > sampled_ledger_version) in = refusing;
    parameters_ =
        format == sampled_ledger_version ? decode_marked_parameters(in) : decode_parameters(in);
    if (!in.error() && format != version_for(parameters_)) in = refusing;
    block_count_ = in.u32("block count");
    if (file_.size && in.offset() + block_count_ * least_block_bytes > *file_.size) {
        in.fail(DecodeReason::too_many, "block count");
    }
}

Result<LedgerBlock, DecodeError> LedgerReader::next_block() {
    CHECK(blocks_left() > 0, "a block is left to be read");
    Decoder in{peek(length_bytes)};
    const std::uint32_t length = in.u32("block length");
    if (length > block_bytes_most) in.fail(DecodeReason::too_many, "block length");
    if (const auto error = in.error()) return in_file(*error);
    skip(length_bytes);
    const ByteView bytes = peek(length);
    if (bytes.size() < length) return in_file({DecodeReason::truncated, 0, "block"});
    Decoder content{bytes};
    LedgerBlock entry{
        .height = Height{blocks_read_ + 1}, .offset = offset_, .block = decode_block(content)};
    if (parameters_.is_signed()) entry.certificate = decode_certificate(content);
    if (const auto end = content.finish(); !end) return in_file(end.error());
    skip(length);
    ++blocks_read_;
    return entry;
}

Result<void, DecodeError> LedgerReader::check_trailer() {
    CHECK(blocks_left() == 0, "the checksum is read after the last block");
    Decoder in{peek(Hash256::size() + 1)};
    if (in.fixed<Hash256>("checksum") != hasher_.finish())
        in.fail(DecodeReason::bad_checksum, "checksum");
    if (const auto end = in.finish(); !end) return in_file(end.error());
    return {};
}

ByteView LedgerReader::peek(std::size_t count) {
    if (buffer_.size() - skipped_ < count) {
        buffer_.erase(buffer_.begin(), buffer_.begin() + static_cast<std::ptrdiff_t>(skipped_));
        skipped_ = 0;
    }
    while (buffer_.size() < count) {
        const std::size_t before = buffer_.size();
        const std::size_t wanted = std::min(count - before, piece_bytes_max);
        buffer_.resize(before + wanted);
        buffer_.resize(before + file_.read(std::span{buffer_}.subspan(before)));
        if (buffer_.size() < before + wanted) break;
    }
    return ByteView{buffer_}.subspan(skipped_, std::min(count, buffer_.size() - skipped_));
}

void LedgerReader::skip(std::size_t count) {
    hasher_.update(ByteView{buffer_}.subspan(skipped_, count));
    skipped_ += count;
    offset_ += count;
}

unexpected<DecodeError> LedgerReader::in_file(DecodeError error) const {
    error.offset += offset_;
    return unexpected{error};
}

}  // namespace bezant
