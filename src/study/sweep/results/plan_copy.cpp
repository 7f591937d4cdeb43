// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/plan_copy.hpp"
#include "system/os/file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

namespace bezant::sweep {

namespace {

constexpr std::string_view copy_mark = "# A copy of the plan of this command: ";

bool is_plan_copy(const std::string& path) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(system::path_from_utf8(path), ignored)) return false;
    std::ifstream file{system::path_from_utf8(path)};
    std::string last;
    for (std::string line; std::getline(file, line);) last = line;
    return last.starts_with(copy_mark);
}

}  // namespace

Result<void> write_plan_copy(const SweepSource& source, const std::string& folder) {
    const std::string path = folder + "/plan.sweep.toml";
    std::error_code ignored;
    if (source.command.empty() ||
        (std::filesystem::exists(system::path_from_utf8(path), ignored) && !is_plan_copy(path)))
        return {};
    std::string text = source.plan;
    if (!text.empty() && !text.ends_with('\n')) text += '\n';
    std::string command = source.command;
    std::ranges::replace_if(
        command, [](unsigned char letter) { return letter < ' ' || letter == 0x7f; }, ' ');
    const std::string comment = fmt::format("{}{}\n", copy_mark, command);
    // The plan may be this very file.
    if (text.ends_with(comment)) text.resize(text.size() - comment.size());
    std::ofstream file{system::path_from_utf8(path + ".new"), std::ios::binary | std::ios::trunc};
    file << text << comment;
    file.close();
    std::error_code error;
    if (file)
        std::filesystem::rename(system::path_from_utf8(path + ".new"), system::path_from_utf8(path),
                                error);
    if (file && !error) return {};
    return unexpected(environment_error(fmt::format("cannot write {}", path),
                                        "choose another folder with --out"));
}

}  // namespace bezant::sweep
