// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/error.hpp"
#include "core/base/result.hpp"
#include "study/report/tables/table_rows.hpp"
#include "study/report/text_style.hpp"

namespace bezant::cli {

/// The folder into which a run writes its results.
class RunOutput {
public:
    /// Creates the folder if it does not exist.
    [[nodiscard]] static Result<RunOutput> open(const std::filesystem::path& folder);

    /// Opens a file that grows while the run goes on. `finish` reports later errors.
    [[nodiscard]] Result<report::LineSink> open_file(const std::string& name);
    /// Adds a file that the caller has written to the listing.
    void add_name(std::string name) { names_.push_back(std::move(name)); }

    /// Closes these files, and writes the others.
    [[nodiscard]] Result<void> finish(const std::vector<report::Table>& files);
    /// Says which files were written, and besides them this one, unless it is empty.
    [[nodiscard]] std::string listing(const report::TextStyle& style,
                                      std::string_view also = {}) const;

private:
    explicit RunOutput(std::filesystem::path folder) : folder_(std::move(folder)) {}

    std::filesystem::path folder_;
    std::map<std::string, std::ofstream> growing_;
    std::vector<std::string> names_;
};

}  // namespace bezant::cli
