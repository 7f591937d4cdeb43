// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string_view>

namespace bezant::system {

/// A file of the page, which is part of the program.
struct PageFile {
    std::string_view name;  ///< "index.html", "languages/de.json"
    std::string_view gzip;
    std::string_view brotli;  ///< 15 % smaller
};

/// Returns all files of the page.
[[nodiscard]] std::span<const PageFile> page_files();

}  // namespace bezant::system
