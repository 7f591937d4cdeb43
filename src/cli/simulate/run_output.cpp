// SPDX-License-Identifier: Apache-2.0
#include "cli/simulate/run_output.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include "study/report/wrapped_text.hpp"
#include "system/files.hpp"

namespace bezant::cli {

Result<RunOutput> RunOutput::open(const std::filesystem::path& folder) {
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    if (error) {
        return unexpected(environment_error(
            fmt::format("cannot make the folder {}: {}", folder.string(), error.message()),
            "choose another folder for --out"));
    }
    // Not every run writes these, and an earlier run's must not pass for this one's.
    if (exists(folder / "summary.json", error)) {
        for (const char* name : {"arrivals.csv", "events.jsonl", "ledger.bzt", "messages.csv",
                                 "participants.json", "payments.csv", "votes.csv"})
            std::filesystem::remove(folder / name, error);
    }
    return RunOutput{folder};
}

Result<report::LineSink> RunOutput::open_file(const std::string& name) {
    std::ofstream& file = growing_[name];
    file.open(folder_ / name, std::ios::binary | std::ios::trunc);
    if (!file) {
        return unexpected(
            environment_error(fmt::format("cannot write to the folder {}", folder_.string()),
                              "choose a folder that you can write, on a disk that has room"));
    }
    return report::LineSink{[&file](std::string_view line) { file << line; }};
}

Result<void> RunOutput::finish(const std::vector<report::Table>& files) {
    for (auto& [name, file] : growing_) {
        file.close();
        if (!file)
            return unexpected(
                environment_error(fmt::format("cannot write {}", (folder_ / name).string()),
                                  "choose a folder that you can write, on a disk that has room"));
        names_.push_back(name);
    }
    for (const auto& [name, text] : files) {
        if (auto done = system::write_file(folder_ / name, as_bytes(text)); !done) return done;
        names_.push_back(name);
    }
    return {};
}

std::string RunOutput::listing(const report::TextStyle& style, std::string_view also) const {
    std::vector<std::string> names = names_;
    if (!also.empty()) names.emplace_back(also);
    std::ranges::sort(names);
    return fmt::format("  written to {}:\n", folder_.string()) +
           report::wrapped(style, "    ", fmt::format("{}", fmt::join(names, ", ")));
}

}  // namespace bezant::cli
