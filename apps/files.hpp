// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "base/bytes.hpp"
#include "base/problem.hpp"
#include "base/result.hpp"
#include "ledger/ledger_file.hpp"

namespace bezant::apps {

/// Why a file could not be read or written. `what` names the file.
struct FileError {
    std::string what;
    bool too_large = false;
    bool is_missing = false;
    bool is_forbidden = false;  ///< the reader does not give it, whether or not it exists
};

/// The error with this advice, or with that for a forbidden file.
[[nodiscard]] Problem file_problem(const FileError& error, std::string advice);

/// A file that is read piece by piece.
class InputFile {
public:
    [[nodiscard]] static Result<InputFile, FileError> open(const std::filesystem::path& path);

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
    [[nodiscard]] const std::optional<FileError>& error() const { return error_; }

private:
    explicit InputFile(std::filesystem::path path) : path_(std::move(path)) {}

    std::filesystem::path path_;
    std::ifstream stream_;
    std::uint64_t bytes_read_ = 0;
    std::optional<FileError> error_;
};

/// Reads a whole file. A file of more than `bytes_max` bytes is an error with `too_large` set.
[[nodiscard]] Result<Bytes, FileError> read_file(const std::filesystem::path& path,
                                                 std::size_t bytes_max);

/// Gives the bytes of a file, as read_file does.
using FileReader =
    std::function<Result<Bytes, FileError>(const std::filesystem::path&, std::size_t bytes_max)>;

/// Reads a text in UTF-8 or UTF-16, and returns it in UTF-8 without a byte order mark. The error of
/// a text in another encoding names its first such line.
[[nodiscard]] Result<std::string, FileError> read_text(const std::filesystem::path& path,
                                                       std::size_t bytes_max);

/// The same through this reader.
[[nodiscard]] Result<std::string, FileError> read_text(const FileReader& files,
                                                       const std::filesystem::path& path,
                                                       std::size_t bytes_max);

/// The error of a file that has more than `bytes_max` bytes.
[[nodiscard]] FileError oversized_file(const std::filesystem::path& path, std::size_t bytes_max);

/// Writes a file atomically: the bytes go to a new file, PATH.new, which then replaces the old one.
[[nodiscard]] Result<void, FileError> write_file(const std::filesystem::path& path, ByteView bytes);

}  // namespace bezant::apps
