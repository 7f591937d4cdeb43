// SPDX-License-Identifier: Apache-2.0
#include "node/store/folder_state.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <ranges>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/error.hpp"
#include "node/store/log_state.hpp"
#include "node/store/open_error.hpp"
#include "node/store/store_marks.hpp"

namespace bezant::store {

namespace {

using std::filesystem::path;

/// Returns whether RocksDB creates such a file before it stores any data.
bool is_of_beginning(const path& file) {
    constexpr std::array<std::string_view, 5> beginnings{"LOCK", "LOG", "IDENTITY", "MANIFEST-",
                                                         "OPTIONS-"};
    const std::string name = file.filename().string();
    return file.extension() == ".dbtmp" ||
           std::ranges::any_of(beginnings, [&](auto begin) { return name.starts_with(begin); });
}

/// Returns the files of a folder. Logs are in the order of their numbers.
std::vector<path> files_in(const std::string& folder) {
    std::vector<path> files;
    std::error_code failure;
    for (const auto& entry : std::filesystem::directory_iterator{folder, failure})
        files.push_back(entry.path());
    std::ranges::sort(files, {},
                      [](const path& file) { return std::pair{file.native().size(), file}; });
    return files;
}

bool has_file_named(const std::vector<path>& files, std::string_view beginning) {
    return std::ranges::any_of(
        files, [&](const path& file) { return file.filename().string().starts_with(beginning); });
}

/// A file that cannot be reached for another reason is not missing.
bool is_missing(const path& file) {
    std::error_code failure;
    return !std::filesystem::exists(file, failure) && !failure;
}

Damage invalid_record(const path& file) {
    return {"the file " + file.filename().string() + " has an invalid record"};
}

bool is_manifest(const path& file) {
    constexpr std::string_view beginning = "MANIFEST-";
    const std::string name = file.filename().string();
    return name.starts_with(beginning) &&
           name.find_first_not_of("0123456789", beginning.size()) == std::string::npos;
}

std::optional<Damage> manifest_damage(const std::string& folder) {
    if (is_missing(path{folder} / "CURRENT")) return missing_file("CURRENT");
    const path manifest = manifest_of(folder);
    if (!is_manifest(manifest)) return Damage{"the file CURRENT names no manifest"};
    if (is_missing(manifest)) return missing_file(manifest);
    const LogState state = state_of_log(manifest.string());
    if (state == LogState::damaged || (state == LogState::torn && is_marked_closed(folder)))
        return invalid_record(manifest);
    return std::nullopt;
}

/// Finds missing logs even if their marks are lost, or are those of older logs. RocksDB writes its
/// options after it has created its first log, and has a log from then on.
std::optional<Damage> loss_of_all_logs(const std::string& folder, const std::vector<path>& files) {
    if (!has_file_named(files, "OPTIONS-") || std::ranges::any_of(files, is_log) ||
        is_marked_closed(folder))
        return std::nullopt;
    for (const path& file : files | std::views::reverse)
        if (is_log_mark(file)) return missing_file(log_of_mark(file));
    Damage damage = missing_file(manifest_of(folder) += ".closed");
    damage.what +=
        ", which a normal stop leaves; or else its file NUMBER.log, which has the newest data, "
        "is missing";
    return damage;
}

bool was_emptied(const path& log) {
    std::error_code failure;
    return std::filesystem::file_size(log, failure) == 0 &&
           std::filesystem::file_size(mark_of_log(log), failure) == 1;
}

/// Only the last write can be incomplete. Each recovery that was interrupted leaves a later log,
/// but without changes.
void check_logs(const std::vector<path>& files, FolderState& state) {
    bool do_changes_follow = false;
    for (const path& file : files | std::views::reverse) {
        if (is_log_mark(file) && is_missing(log_of_mark(file)))
            state.log_errors[log_of_mark(file).filename()] = missing_file(log_of_mark(file));
        if (!is_log(file)) continue;
        const LogState log = state_of_log(file.string());
        if (was_emptied(file))
            state.log_errors[file.filename()] =
                Damage{"the file " + file.filename().string() + " was emptied"};
        else if (log == LogState::damaged || (log == LogState::torn && do_changes_follow))
            state.log_errors[file.filename()] = invalid_record(file);
        else if (log == LogState::torn)
            state.is_torn = true;
        do_changes_follow = do_changes_follow || has_changes(file.string());
    }
}

}  // namespace

Damage missing_file(const path& file) {
    return {.what = "the file " + file.filename().string() + " is missing", .is_missing = true};
}

bool is_database(const std::string& folder) {
    std::error_code failure;
    if (std::filesystem::exists(path{folder} / "CURRENT", failure)) return true;
    const std::vector<path> files = files_in(folder);
    return std::ranges::any_of(files, is_manifest) &&
           std::ranges::any_of(
               files, [](const path& file) { return is_log(file) || file.extension() == ".sst"; });
}

std::optional<Error> make_folder(const std::string& folder) {
    std::error_code failure;
    std::filesystem::create_directories(folder, failure);
    if (!failure) (void)std::filesystem::is_empty(folder, failure);
    if (failure) {
        return open_error(ErrorKind::environment, folder,
                          "cannot be created or read (" + failure.message() +
                              "): choose a folder that this user can write to");
    }
    // A store with only these files was never finished, so nothing can be lost.
    if (is_database(folder) || std::ranges::all_of(files_in(folder), is_of_beginning))
        return std::nullopt;
    return open_error(ErrorKind::input, folder,
                      "is a folder with other files in it: choose an empty or a new folder");
}

FolderState state_of_folder(const std::string& folder) {
    FolderState state;
    if (!is_database(folder)) return state;
    const std::vector<path> files = files_in(folder);
    // If CURRENT is there but cannot be opened, RocksDB fails, and the system's error is reported.
    if (const path current = path{folder} / "CURRENT";
        is_missing(current) || std::ifstream{current}.is_open()) {
        state.damage = manifest_damage(folder);
        if (!state.damage) state.damage = loss_of_all_logs(folder, files);
    }
    check_logs(files, state);
    return state;
}

}  // namespace bezant::store
