// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace bezant {

/// Gives the bytes of a file, if it has at most `bytes_max`. Code that may not touch a disk gets
/// one of these. Its errors name the file.
using FileReader = std::function<Result<Bytes>(const std::string& path, std::size_t bytes_max)>;

/// Reads each file only once, as a pipe demands, and remembers its bytes or its error.
class KeptFiles {
public:
    /// Without a source it is closed from the start.
    explicit KeptFiles(FileReader source);

    /// The reader may outlive this object.
    [[nodiscard]] FileReader reader() const;
    /// From now on the readers give the files that were read, and forbid all other paths.
    void close();

private:
    struct State;
    std::shared_ptr<State> state_;
};

/// Reads a file, and returns its `decoded_text`. The error names the file and the line.
[[nodiscard]] Result<std::string> read_text(const FileReader& files, const std::string& path,
                                            std::size_t bytes_max);

/// Returns the folder of a file with its last slash, or an empty text if the path names none.
[[nodiscard]] std::string folder_part(const std::string& path);

/// Returns the path of a file whose name is absolute, or relative to what `folder_part` returned.
[[nodiscard]] std::string path_from(const std::string& folder, const std::string& name);

/// The error of a file that has more than `bytes_max` bytes.
[[nodiscard]] Error oversized_file(const std::string& path, std::size_t bytes_max);

/// The error of a file that a scenario names, with this advice or that for a forbidden file.
[[nodiscard]] Error file_problem(const Error& error, std::string advice);

}  // namespace bezant
