// SPDX-License-Identifier: Apache-2.0
#include "system/private_file.hpp"

#include <cerrno>
#include <cstring>

namespace bezant::system {

namespace {

constexpr int links_max = 40;  ///< in a row, as Linux follows them

/// Reads at most this many bytes. Returns nothing if reading fails.
std::optional<SecretBuffer> read_up_to(const File& file, std::size_t bytes_max) {
    SecretBuffer bytes(bytes_max);
    std::size_t filled = 0;
    while (filled < bytes_max) {
        const auto count = read_some(file.descriptor(), std::span{bytes}.subspan(filled));
        if (!count) return std::nullopt;
        if (*count == 0) break;
        filled += *count;
    }
    bytes.resize(filled);
    return bytes;
}

Error system_error(const std::filesystem::path& path, const char* doing) {
    return environment_error(
        std::string{"cannot "} + doing + " " + path.string() + ": " + std::strerror(errno),
        "check the folder's owner and the disk, or choose another folder");
}

Error taken_error(const std::filesystem::path& path) {
    return input_error(path.string() + " exists and is not replaced", "choose another name");
}

std::filesystem::path folder_of(const std::filesystem::path& path) {
    return path.has_parent_path() ? path.parent_path() : ".";
}

}  // namespace

std::filesystem::path resolve_links(std::filesystem::path path) {
    std::error_code failure;
    for (int links = 0; links < links_max; ++links) {
        const auto target = std::filesystem::read_symlink(path, failure);
        if (failure) break;
        path = folder_of(path) / target;
    }
    return path;
}

Result<void> make_private_folder(const std::filesystem::path& folder) {
    std::error_code failure;
    const auto whole = std::filesystem::absolute(folder, failure).lexically_normal();
    // A process that was killed may have made it without flushing its name to the disk.
    if (std::filesystem::is_directory(folder, failure)) {
        (void)sync_folder(folder_of(whole));
        return {};
    }
    auto there = whole.parent_path();
    while (there.has_relative_path() && !std::filesystem::exists(there, failure))
        there = there.parent_path();
    std::filesystem::create_directories(whole.parent_path(), failure);
    if (!make_own_folder(folder) && errno != EEXIST)
        return unexpected{system_error(folder, "make the folder")};
    for (auto parent = whole.parent_path();; parent = parent.parent_path()) {
        if (!sync_folder(parent)) return unexpected{system_error(folder, "make the folder")};
        if (parent == there) return {};
    }
}

void close_to_others(const std::filesystem::path& folder) {
    using std::filesystem::perms;
    std::error_code ignored;
    if ((std::filesystem::status(folder, ignored).permissions() & perms::others_all) != perms::none)
        std::filesystem::permissions(folder, perms::group_all | perms::others_all,
                                     std::filesystem::perm_options::remove, ignored);
}

Result<void> rename_folder(const std::filesystem::path& from, const std::filesystem::path& to) {
    if (rename_file(from, to, Existing::replace) && sync_folder(folder_of(to))) return {};
    return unexpected{system_error(from, "rename the folder")};
}

Result<std::optional<SecretBuffer>> read_private_file(const std::filesystem::path& path,
                                                      std::size_t bytes_max) {
    const File file = File::to_read(path);
    if (!file.is_open() && errno == ENOENT) return std::nullopt;
    if (!file.is_open()) return unexpected{system_error(path, "read")};
    if (!file.is_private()) {
        return unexpected{input_error(path.string() + " can be read by other users",
                                      command_to_make_private(path))};
    }
    auto bytes = read_up_to(file, bytes_max + 1);
    if (!bytes) return unexpected{system_error(path, "read")};
    if (bytes->size() > bytes_max) {
        return unexpected{input_error(path.string() + " is larger than such a file can be",
                                      "move it away, or restore the original file")};
    }
    return bytes;
}

Result<void> write_private_file(const std::filesystem::path& path, ByteView bytes,
                                Existing existing, const std::filesystem::path& owned_like) {
    // An early check. A file that appears after it is detected when renaming.
    if (existing == Existing::keep && is_taken(path)) return unexpected{taken_error(path)};
    std::filesystem::path fresh = path;
    File file = File::make_unique(fresh);
    if (!file.is_open()) return unexpected{system_error(path, "write")};
    const bool is_written =
        file.take_owner_of(owned_like) && write_all(file.descriptor(), bytes) && file.sync();
    file = File{};
    if (is_written && rename_file(fresh, path, existing)) {
        if (sync_folder(folder_of(path))) return {};
        return unexpected{system_error(path, "write")};
    }
    const Error error = errno == EEXIST ? taken_error(path) : system_error(path, "write");
    std::error_code ignored;
    std::filesystem::remove(fresh, ignored);
    return unexpected{error};
}

Result<PrivateStream> PrivateStream::make(const std::filesystem::path& path) {
    if (File file = File::make_private(path); file.is_open()) return PrivateStream{std::move(file)};
    return unexpected{errno == EEXIST ? taken_error(path) : system_error(path, "write")};
}

Result<void> PrivateStream::append(ByteView bytes) {
    if (write_all(file_.descriptor(), bytes)) return {};
    return unexpected{environment_error(std::strerror(errno))};
}

}  // namespace bezant::system
