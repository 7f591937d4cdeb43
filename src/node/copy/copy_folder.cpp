// SPDX-License-Identifier: Apache-2.0
#include "node/copy/copy_folder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <charconv>

#include "core/ledger/file_frame.hpp"
#include "core/participant/signing/signing_messages.hpp"
#include "system/entropy.hpp"
#include "system/files.hpp"

namespace bezant::node {

namespace {

namespace fs = std::filesystem;

constexpr FileMagic record_magic{0x89, 'B', 'Z', 'K', '\r', '\n', 0x1a, '\n'};
/// A synced drive uploads a whole file for each change.
constexpr std::size_t full_file_bytes = 1'000'000;
constexpr std::size_t copy_file_bytes_max = 100'000'000;
constexpr std::size_t copy_network_bytes_max = 4'000'000;

struct BlockRecord {
    SignedBlock block;
    std::size_t bytes = 0;
};

void append_record(Bytes& file, const SignedBlock& block) {
    const Bytes content = encoded(block);
    Bytes record;
    Encoder out{record};
    begin_file(out, record_magic, 1);
    out.u32(static_cast<std::uint32_t>(content.size()));
    record.insert(record.end(), content.begin(), content.end());
    end_file(out, record);
    file.insert(file.end(), record.begin(), record.end());
}

/// Reads the record at the beginning of these bytes, unless it is damaged.
std::optional<BlockRecord> record_at(ByteView rest) {
    constexpr std::size_t frame_bytes = sizeof(FileMagic) + 4 + 4 + sizeof(Hash256);
    Decoder head{rest};
    read_beginning(head, rest, record_magic, 1);
    const std::size_t bytes = frame_bytes + head.u32("length");
    if (head.failed() || bytes > rest.size()) return std::nullopt;
    const ByteView record = rest.first(bytes);
    Decoder in{record};
    (void)in.raw(frame_bytes - sizeof(Hash256), "head");
    SignedBlock block = decode_signed_block(in);
    if (!read_end(in, record)) return std::nullopt;
    return BlockRecord{std::move(block), bytes};
}

unexpected<Error> failure_at(const fs::path& path, const std::error_code& why) {
    return unexpected{environment_error(fmt::format("{}: {}", path.string(), why.message()),
                                        "check that it has room, and that this user may write")};
}

}  // namespace

Result<void> CopyFolder::check_network() const {
    const fs::path path = options_.folder / copy_network_name;
    std::error_code ignored;
    if (!fs::is_regular_file(path, ignored)) {
        std::string advice = "plug it in. For a new stick, put the club's network.toml there";
        if (path.string().starts_with("/media/") || path.string().starts_with("/run/media/")) {
            advice +=
                ". A desktop mounts it only when you log in; the manual's page \"Signers\" says "
                "how "
                "to mount it at each boot";
        }
        return unexpected{
            as_kind(ErrorKind::missing, environment_error(path.string() + " is missing", advice))};
    }
    const auto text = system::read_file(path, copy_network_bytes_max);
    if (!text) return unexpected{text.error()};
    if (options_.is_own_network(std::string{text->begin(), text->end()})) return {};
    return unexpected{
        input_error(path.string() + " is damaged, or of another club", "plug in this club's copy")};
}

Result<CopyFolder::Sizes> CopyFolder::list() const {
    Sizes sizes;
    std::error_code error;
    for (fs::directory_iterator each{options_.folder, error};
         !error && each != fs::directory_iterator{}; each.increment(error)) {
        const std::string name = each->path().filename().string();
        std::error_code unknown;
        if (name.ends_with(copy_file_ending) && (each->is_regular_file(unknown) || unknown))
            sizes[name] = each->file_size(unknown);
    }
    if (error) return failure_at(options_.folder, error);
    return sizes;
}

Result<CopyScan> CopyFolder::scan() {
    unread_.clear();
    own_.clear();
    scanned_.clear();
    if (auto fits = check_network(); !fits) return unexpected{fits.error()};
    auto sizes = list();
    if (!sizes) return unexpected{sizes.error()};
    sizes_ = *std::move(sizes);
    CopyScan found{{}, {}, system::is_same_device(options_.folder, node_folder_)};
    for (const auto& [name, size] : sizes_) {
        const auto file = system::read_file(options_.folder / name, copy_file_bytes_max);
        if (!file) {
            unread_[name] = system::stamp_of(options_.folder / name);
            if (!found.unread) found.unread = file.error();
            continue;
        }
        for (auto at = file->begin(); at != file->end();) {
            const auto record = record_at({at, file->end()});
            if (!record) {
                at = std::search(at + 1, file->end(), record_magic.begin(), record_magic.end());
                continue;
            }
            const BlockHeader& header = record->block.block.header;
            found.blocks.push_back(
                {{record->block.certificate.decision.block.height, block_hash(header)},
                 header.previous,
                 scanned_.size(),
                 static_cast<std::size_t>(at - file->begin())});
            at += static_cast<std::ptrdiff_t>(record->bytes);
        }
        scanned_.push_back(name);
    }
    return found;
}

Result<std::vector<SignedBlock>> CopyFolder::read(std::span<const CopiedBlock> blocks) const {
    const fs::path path = options_.folder / scanned_.at(blocks.front().file);
    const auto file = system::read_file(path, copy_file_bytes_max);
    if (!file) return unexpected{file.error()};
    std::vector<SignedBlock> found;
    std::size_t bytes = 0;
    for (const CopiedBlock& each : blocks) {
        if (each.file != blocks.front().file || found.size() == SignedBlocks::count_max ||
            bytes >= full_file_bytes)
            break;
        auto record = record_at(ByteView{*file}.subspan(std::min(each.offset, file->size())));
        if (!record)
            return unexpected{environment_error(path.string() + " has changed", "check its disk")};
        bytes += record->bytes;
        found.push_back(std::move(record->block));
    }
    return found;
}

// The random part keeps a synced drive from replacing a file that had not arrived here yet.
std::string CopyFolder::next_name() const {
    constexpr std::size_t digits = 8;
    constexpr std::uint32_t number_max = 99'999'999;
    std::uint32_t last = 0;
    for (const auto& [name, size] : sizes_) {
        std::uint32_t number = 0;
        std::from_chars(name.data(), name.data() + std::min(name.size(), digits), number);
        last = std::max(last, number);
    }
    return fmt::format("{:08}-{:08x}{}", std::min(last + 1, number_max),
                       static_cast<std::uint32_t>(system::fresh_number()), copy_file_ending);
}

// The file is opened by its name each time, so that a removed or replaced one is noticed.
Result<void> CopyFolder::append(std::span<const SignedBlock> blocks) {
    if (auto fits = check_network(); !fits) return fits;
    Bytes bytes;
    for (const SignedBlock& block : blocks) append_record(bytes, block);
    std::error_code error;
    const bool is_new = own_.empty() || sizes_[own_] >= full_file_bytes ||
                        fs::file_size(options_.folder / own_, error) != sizes_[own_];
    if (is_new) own_ = next_name();
    const fs::path path = options_.folder / own_;
    const system::File file =
        is_new ? system::File::make_private(path) : system::File::to_change(path);
    if (file.is_open() && file.write_at(sizes_[own_], bytes) && file.sync() &&
        (!is_new || system::sync_folder(options_.folder))) {
        sizes_[own_] += bytes.size();
        return {};
    }
    const std::error_code why{errno, std::generic_category()};
    // A full stick must not collect an empty file at each attempt.
    if (is_new && file.is_open() && fs::file_size(path, error) == 0) fs::remove(path, error);
    return failure_at(path, why);
}

bool CopyFolder::is_unchanged() const {
    return system::is_taken(options_.folder / copy_network_name) && list() == sizes_ &&
           std::ranges::all_of(unread_, [this](const auto& each) {
               return system::stamp_of(options_.folder / each.first) == each.second;
           });
}

}  // namespace bezant::node
