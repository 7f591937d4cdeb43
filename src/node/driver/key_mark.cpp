// SPDX-License-Identifier: Apache-2.0
#include "node/driver/key_mark.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <charconv>
#include <sstream>
#include <utility>

#include "system/files.hpp"
#include "system/private_file.hpp"

namespace bezant::node {

namespace {

constexpr std::size_t mark_bytes_max = 100;

/// Whether `note` has the birth stamp of `file`. Some file systems number their inodes anew at each
/// mount, so the inode counts only where no time of birth is known.
bool has_stamp_of(const std::filesystem::path& note, const std::filesystem::path& file) {
    const Bytes bytes = system::read_file(note, mark_bytes_max).value_or(Bytes{});
    std::istringstream text{std::string{bytes.begin(), bytes.end()}};
    system::BirthStamp noted;
    if (!(text >> noted.inode >> noted.time.first >> noted.time.second)) return false;
    const system::BirthStamp present = system::birth_stamp_of(file);
    return noted.has_time() && present.has_time() ? noted.time == present.time
                                                  : noted.inode == present.inode;
}

bool is_restored_without_mark(const KeyMark::Unmarked& files) {
    const std::filesystem::path former = former_mark_in(files.folder);
    return system::is_copy_with_old_time(files.record) ||
           (!files.folder.empty() && system::is_taken(former) &&
            !has_stamp_of(former, files.folder / "identity.key"));
}

unexpected<Error> failure_of_mark(const std::filesystem::path& key, const std::error_code& why) {
    return unexpected{environment_error(
        fmt::format("cannot keep the mark beside {}: {}", key.string(), why.message()),
        "check the folder's owner and the disk")};
}

}  // namespace

std::filesystem::path former_mark_in(const std::filesystem::path& folder) {
    return folder / "copy.place";
}

KeyMark::KeyMark(const std::filesystem::path& key)
    : key_(key.has_parent_path() ? key : "." / key) {}

std::filesystem::path KeyMark::path_with(std::uint64_t number) const {
    return fmt::format("{}.mark-{}", key_.string(), number);
}

Result<std::vector<std::uint64_t>> KeyMark::list() const {
    std::vector<std::uint64_t> numbers;
    std::error_code error;
    for (std::filesystem::directory_iterator each{key_.parent_path(), error};
         !error && each != std::filesystem::directory_iterator{}; each.increment(error)) {
        const std::string name = each->path().filename().string();
        std::uint64_t number = 0;
        std::from_chars(name.data() + (name.rfind('-') + 1), name.data() + name.size(), number);
        if (name == path_with(number).filename()) numbers.push_back(number);
    }
    if (error) return failure_of_mark(key_, error);
    return numbers;
}

Result<bool> KeyMark::is_restored(std::optional<std::uint64_t> number, const Unmarked& unmarked) {
    const auto marks = list();
    if (!marks) return unexpected{marks.error()};
    if (marks->empty())
        return number >= first_number ||
               ((number || unmarked.is_used) && is_restored_without_mark(unmarked));
    const std::filesystem::path mark = path_with(marks->front());
    if (marks->size() > 1 || marks->front() > number.value_or(0) || !has_stamp_of(mark, mark))
        return true;
    number_ = marks->front();
    return false;
}

// Somebody may have removed the mark while the node runs.
Result<void> KeyMark::advance(std::uint64_t number) {
    if (number_ == number) return {};
    const auto now = std::chrono::steady_clock::now();
    const bool has_paused = now - std::exchange(renamed_at_, now) > std::chrono::seconds{1};
    if (number_ &&
        system::rename_file(path_with(*number_), path_with(number), system::Existing::replace)) {
        if (has_paused && !system::sync_folder(key_.parent_path()))
            return failure_of_mark(key_, {errno, std::generic_category()});
    } else if (number_ && errno != ENOENT) {
        return failure_of_mark(key_, {errno, std::generic_category()});
    } else {
        if (auto removed = remove_all(); !removed) return removed;
        if (auto made = make(number); !made) return made;
    }
    number_ = number;
    return {};
}

Result<void> KeyMark::remove_all() const {
    const auto marks = list();
    if (!marks) return unexpected{marks.error()};
    std::error_code error;
    for (const std::uint64_t number : *marks)
        if (!std::filesystem::remove(path_with(number), error) && error)
            return failure_of_mark(key_, error);
    return {};
}

// The file gets its name only with its content, so that a crash leaves no false mark.
Result<void> KeyMark::make(std::uint64_t number) const {
    const std::filesystem::path fresh = key_.string() + ".mark";
    std::error_code ignored;
    std::filesystem::remove(fresh, ignored);
    const system::File file = system::File::make_private(fresh);
    if (file.is_open() && file.take_owner_of(key_)) {
        const system::BirthStamp stamp = system::birth_stamp_of(fresh);
        const std::string text =
            fmt::format("{} {} {}\n", stamp.inode, stamp.time.first, stamp.time.second);
        if (system::write_all(file.descriptor(), as_bytes(text)) && file.sync() &&
            system::rename_file(fresh, path_with(number), system::Existing::replace) &&
            system::sync_folder(key_.parent_path()))
            return {};
    }
    return failure_of_mark(key_, {errno, std::generic_category()});
}

}  // namespace bezant::node
