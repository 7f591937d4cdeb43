// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <optional>
#include <span>
#include <utility>

#include "core/base/bytes.hpp"
#include "core/base/file_reader.hpp"
#include "core/base/result.hpp"
#include "core/ledger/ledger_file.hpp"
#include "system/os/file.hpp"

namespace bezant::system {

/// A file that is read piece by piece. The errors of this header name the file.
class InputFile {
public:
    [[nodiscard]] static Result<InputFile> open(const std::filesystem::path& path);

    /// Fills the buffer with the next bytes, and returns their number. It is less only at the end,
    /// or after an error.
    std::size_t read(std::span<Byte> buffer);

    /// Nothing if it is no regular file, but for example a pipe.
    [[nodiscard]] std::optional<std::uint64_t> size() const;
    /// Reads through this object, which must not move meanwhile.
    [[nodiscard]] ByteSource source() {
        return {.read = [this](std::span<Byte> buffer) { return read(buffer); }, .size = size()};
    }
    [[nodiscard]] std::uint64_t bytes_read() const { return bytes_read_; }
    /// Why a read has failed, if one has.
    [[nodiscard]] const std::optional<Error>& error() const { return error_; }

private:
    explicit InputFile(std::filesystem::path path) : path_(std::move(path)) {}

    std::filesystem::path path_;
    File file_;
    std::uint64_t bytes_read_ = 0;
    std::optional<Error> error_;
};

/// Reads a whole file. A file of more than `bytes_max` bytes is an error of the kind `too_large`.
[[nodiscard]] Result<Bytes> read_file(const std::filesystem::path& path, std::size_t bytes_max);

/// The `FileReader` of the disk, for paths in UTF-8.
[[nodiscard]] Result<Bytes> read_named_file(const std::string& path, std::size_t bytes_max);

/// Writes a file atomically: the bytes go to a new file, PATH.new, which then replaces the old one.
[[nodiscard]] Result<void> write_file(const std::filesystem::path& path, ByteView bytes);

}  // namespace bezant::system
