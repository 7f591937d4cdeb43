// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace bezant::cli {

/// Whether the name ends in .html or .htm, in capitals or not.
[[nodiscard]] bool is_name_of_page(const std::filesystem::path& path);

/// Reads a file that cmake/BezantSite.cmake has built: one that is installed with the program, or
/// lies beside it.
[[nodiscard]] Result<std::string> site_file(std::string_view name);

/// The page with the simulator as WebAssembly. cmake/BezantSite.cmake builds its files.
class StaticSite {
public:
    /// Reads the files that are installed with the program, or built beside it.
    [[nodiscard]] static Result<StaticSite> installed();
    /// Reads the files of the lab's page instead, which cmake/BezantLabSite.cmake builds.
    [[nodiscard]] static Result<StaticSite> installed_lab();

    /// Makes the folder if necessary. Other files in it stay. Files of the same names that are not
    /// Bezant's are an error.
    [[nodiscard]] Result<void> write_to_folder(const std::filesystem::path& folder) const;
    /// Writes the page with all other files in it, as data URLs (RFC 2397). It replaces only such a
    /// page.
    [[nodiscard]] Result<void> write_as_one_file(const std::filesystem::path& path) const;

    struct File {
        std::string_view name;
        std::string_view type;
        std::string content{};
    };
    [[nodiscard]] const std::vector<File>& files() const { return files_; }

private:
    /// Reads these files, and those that every page has, from a folder of the site.
    [[nodiscard]] static Result<StaticSite> read(std::string_view folder, std::vector<File> files);

    std::vector<File> files_;  ///< the page is the last, so that it never names a missing file
};

}  // namespace bezant::cli
