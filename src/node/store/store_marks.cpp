// SPDX-License-Identifier: Apache-2.0
#include "node/store/store_marks.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <fstream>
#include <string_view>

#include "node/store/log_state.hpp"

namespace bezant::store {

namespace {

constexpr std::string_view log_extension = ".log";
constexpr std::string_view expected_extension = ".expected";
constexpr std::string_view closed_extension = ".closed";

std::filesystem::path closed_mark(const std::string& folder) {
    return manifest_of(folder) += closed_extension;
}

void remove_marks(const std::string& folder, std::string_view extension) {
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator{folder, ignored})
        if (entry.path().extension() == extension) std::filesystem::remove(entry.path(), ignored);
}

bool sync_folder(const std::string& folder) {
    const int handle = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (handle < 0) return false;
    const bool is_synced = fsync(handle) == 0;
    close(handle);
    return is_synced;
}

}  // namespace

std::filesystem::path manifest_of(const std::string& folder) {
    std::ifstream current{std::filesystem::path{folder} / "CURRENT"};
    std::string name;
    std::getline(current, name);
    return std::filesystem::path{folder} / name;
}

bool is_log(const std::filesystem::path& file) {
    const std::string number = file.stem().string();
    return file.extension() == log_extension &&
           number.find_first_not_of("0123456789") == std::string::npos;
}

bool is_log_mark(const std::filesystem::path& file) {
    return file.extension() == expected_extension && is_log(log_of_mark(file));
}

std::filesystem::path mark_of_log(std::filesystem::path log) {
    return log.replace_extension(expected_extension);
}

std::filesystem::path log_of_mark(std::filesystem::path mark) {
    return mark.replace_extension(log_extension);
}

bool is_marked_closed(const std::string& folder) {
    std::error_code ignored;
    return std::filesystem::exists(closed_mark(folder), ignored);
}

// An empty log that stayed would hide the loss of a later one. It goes only when no loss of power
// can bring its mark back, or take the new one.
void mark_closed(const std::string& folder) {
    const int mark =
        ::open(closed_mark(folder).c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
    if (mark < 0) return;
    close(mark);
    remove_marks(folder, expected_extension);
    if (!sync_folder(folder)) return;
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator{folder, ignored}) {
        if (is_log(entry.path()) && !has_changes(entry.path()))
            std::filesystem::remove(entry.path(), ignored);
    }
}

void mark_open(const std::string& folder) { remove_marks(folder, closed_extension); }

}  // namespace bezant::store
