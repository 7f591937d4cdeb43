// SPDX-License-Identifier: Apache-2.0
#include "system/files.hpp"
#include "system/os/file.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <fstream>

namespace bezant::system {

namespace {

Error system_error(const std::filesystem::path& path, std::string_view doing) {
    const int code = errno;
    return {
        .what = fmt::format("cannot {} {}: {}", doing, utf8_of(path), std::strerror(code)),
        .advice =
            code == ENOENT || code == ENOTDIR ? "check the name, and in which folder you are" : "",
        .kind = code == ENOENT || code == ENOTDIR ? ErrorKind::missing : ErrorKind::environment};
}

}  // namespace

Result<InputFile> InputFile::open(const std::filesystem::path& path) {
    std::error_code error;
    if (std::filesystem::is_directory(path, error)) {
        return unexpected(environment_error(
            fmt::format("cannot read {}: it is a folder", utf8_of(path)), "name a file"));
    }
    InputFile file{path};
    file.file_ = File::to_read(path);
    if (!file.file_.is_open()) return unexpected(system_error(path, "read"));
    return file;
}

std::size_t InputFile::read(std::span<Byte> buffer) {
    std::size_t count = 0;
    while (count < buffer.size() && !error_) {
        const auto piece = read_some(file_.descriptor(), buffer.subspan(count));
        if (!piece) error_ = system_error(path_, "read");
        if (piece.value_or(0) == 0) break;
        count += piece.value_or(0);
    }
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
    if (file->size().value_or(0) > bytes_max)
        return unexpected(oversized_file(utf8_of(path), bytes_max));
    Bytes bytes;
    Bytes chunk(std::size_t{1} << 16U);
    while (const std::size_t count = file->read(chunk)) {
        if (bytes.size() + count > bytes_max)
            return unexpected(oversized_file(utf8_of(path), bytes_max));
        bytes.insert(bytes.end(), chunk.begin(),
                     chunk.begin() + static_cast<std::ptrdiff_t>(count));
    }
    if (file->error()) return unexpected(*file->error());
    return bytes;
}

Result<Bytes> read_named_file(const std::string& path, std::size_t bytes_max) {
    return read_file(path_from_utf8(path), bytes_max);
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
    if (!rename_file(fresh, path, Existing::replace))
        return unexpected(system_error(path, "write"));
    return {};
}

}  // namespace bezant::system
