// SPDX-License-Identifier: Apache-2.0
#include "cli/lab/plain_file.hpp"
#include "system/os/file.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <fstream>

namespace bezant::cli {

namespace {

unexpected<Error> unwritable_plain_file(const std::filesystem::path& path, int error) {
    return unexpected(
        environment_error(fmt::format("cannot write {}: {}", path.string(), std::strerror(error)),
                          "choose a folder that you can write, on a disk that has room"));
}

}  // namespace

Result<void> write_plain_file(const std::filesystem::path& path, ByteView bytes) {
    // One write covers the old text, with spaces if that is longer. So a process that is killed
    // leaves the old results or the new ones, and never an empty file.
    std::error_code error;
    const std::uintmax_t old_size = std::filesystem::file_size(path, error);
    const bool overwrites =
        !error && old_size < 2 * bytes.size() + 65'536 && system::File::to_read(path).is_open();
    std::string text{bytes.begin(), bytes.end()};
    if (overwrites && old_size > text.size()) text.resize(old_size, ' ');
    std::ofstream file{path, std::ios::binary | (overwrites ? std::ios::in : std::ios::trunc)};
    file << text;
    file.close();
    if (!file) return unwritable_plain_file(path, errno);
    if (overwrites) std::filesystem::resize_file(path, bytes.size(), error);
    if (overwrites && error)
        return unwritable_plain_file(path, error.default_error_condition().value());
    return {};
}

bool is_rewritable(const std::filesystem::path& path) {
    std::error_code error;
    const auto status = std::filesystem::symlink_status(path, error);
    return !path.empty() &&
           (!std::filesystem::exists(status) || std::filesystem::is_regular_file(status));
}

Result<void> check_plain_file(const std::filesystem::path& path) {
    std::error_code error;
    if (std::filesystem::is_directory(path, error)) return unwritable_plain_file(path, EISDIR);
    if (system::may_write(path)) return {};
    if (errno != ENOENT) return unwritable_plain_file(path, errno);
    const std::filesystem::path folder = path.parent_path() / ".";
    if (!system::may_write(folder)) return unwritable_plain_file(path, errno);
    return {};
}

}  // namespace bezant::cli
