// SPDX-License-Identifier: Apache-2.0
#include "system/files.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>

namespace bezant::system {

namespace {

/// Otherwise a loss of power could leave the new name with a part of the content. Some file systems
/// cannot sync, which is no error.
bool sync_file(const std::filesystem::path& path) {
    const int file = open(path.c_str(), O_WRONLY | O_CLOEXEC);
    if (file < 0) return false;
    const bool is_synced = fsync(file) == 0 || errno == EINVAL;
    close(file);
    return is_synced;
}

Error system_error(const std::filesystem::path& path, std::string_view doing) {
    const int code = errno;
    return {
        .what = fmt::format("cannot {} {}: {}", doing, path.string(), std::strerror(code)),
        .kind = code == ENOENT || code == ENOTDIR ? ErrorKind::missing : ErrorKind::environment};
}

}  // namespace

Result<InputFile> InputFile::open(const std::filesystem::path& path) {
    std::error_code error;
    if (std::filesystem::is_directory(path, error)) {
        return unexpected(
            environment_error(fmt::format("cannot read {}: it is a folder", path.string())));
    }
    InputFile file{path};
    errno = 0;
    file.stream_.open(path, std::ios::binary);
    if (!file.stream_) return unexpected(system_error(path, "read"));
    return file;
}

std::size_t InputFile::read(std::span<Byte> buffer) {
    stream_.read(reinterpret_cast<char*>(buffer.data()),
                 static_cast<std::streamsize>(buffer.size()));
    if (stream_.bad() && !error_) error_ = system_error(path_, "read");
    const auto count = static_cast<std::size_t>(stream_.gcount());
    bytes_read_ += count;
    return count;
}

std::optional<std::uint64_t> InputFile::size() const {
    std::error_code error;
    const std::uint64_t bytes = std::filesystem::file_size(path_, error);
    return error ? std::nullopt : std::optional{bytes};
}

Result<Bytes> read_file(const std::filesystem::path& path, std::size_t bytes_max) {
    auto file = InputFile::open(path);
    if (!file) return unexpected(file.error());
    if (file->size().value_or(0) > bytes_max) return unexpected(oversized_file(path, bytes_max));
    Bytes bytes;
    Bytes chunk(std::size_t{1} << 16U);
    while (const std::size_t count = file->read(chunk)) {
        if (bytes.size() + count > bytes_max) return unexpected(oversized_file(path, bytes_max));
        bytes.insert(bytes.end(), chunk.begin(),
                     chunk.begin() + static_cast<std::ptrdiff_t>(count));
    }
    if (file->error()) return unexpected(*file->error());
    return bytes;
}

Result<void> write_file(const std::filesystem::path& path, ByteView bytes) {
    std::filesystem::path fresh = path;
    fresh += ".new";
    errno = 0;
    std::ofstream file{fresh, std::ios::binary | std::ios::trunc};
    file.write(reinterpret_cast<const char*>(bytes.data()),
               static_cast<std::streamsize>(bytes.size()));
    file.close();
    if (!file || !sync_file(fresh)) return unexpected(system_error(fresh, "write"));
    std::error_code error;
    std::filesystem::rename(fresh, path, error);
    if (error) {
        return unexpected(
            environment_error(fmt::format("cannot write {}: {}", path.string(), error.message())));
    }
    return {};
}

}  // namespace bezant::system
