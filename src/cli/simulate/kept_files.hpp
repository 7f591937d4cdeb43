// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <map>

#include "system/files.hpp"

namespace bezant::cli {

/// Files that were read once, so that requests from outside can use them and no others.
class KeptFiles {
public:
    /// Reads from the disk what is not kept yet, and keeps it. It must not outlive this object.
    [[nodiscard]] FileReader collecting_reader();

    /// Gives what is kept, and forbids all other paths. It never touches the disk.
    [[nodiscard]] FileReader closed_reader() &&;

private:
    std::map<std::filesystem::path, Bytes> files_;
};

}  // namespace bezant::cli
