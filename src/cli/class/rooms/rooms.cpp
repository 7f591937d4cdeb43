// SPDX-License-Identifier: Apache-2.0
#include "cli/class/rooms/rooms.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "class/room/class_state.hpp"
#include "cli/class/class_folder.hpp"
#include "cli/class/rooms/room_worker.hpp"
#include "core/base/hex.hpp"
#include "core/crypto/hash.hpp"
#include "system/entropy.hpp"
#include "system/files.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

namespace {

namespace fs = std::filesystem;

constexpr std::string_view room_file_name = "room.json";
constexpr std::uint64_t room_file_version = 1;
/// A folder has this ending while it is made or removed, so that a crash leaves no half class.
constexpr std::string_view unfinished_ending = ".unfinished";
/// Anybody on the Internet may guess a code, so it is longer than on a laptop.
constexpr std::size_t room_code_letters = 8;
/// Guesses are not slowed down: behind a proxy, that would let a guesser hold up all teachers.
constexpr std::size_t password_bytes_min = 20;
constexpr std::size_t small_file_bytes_max = 1'000;

std::string hash_of_secret(std::string_view secret) {
    return to_hex(sha256(as_bytes(secret)).view());
}

std::string fresh_letters(std::size_t count) {
    std::string letters;
    while (letters.size() < count) letters += web::new_class(system::random_bytes<Hash256>()).code;
    return letters.substr(0, count);
}

Error folder_error(const fs::path& folder, const std::error_code& error) {
    Error problem = environment_error(error.message(), "check the disk, and who may write there");
    problem.where = folder.string();
    return problem;
}

}  // namespace

Result<Rooms> Rooms::open(const fs::path& folder, RoomLimits limits) {
    if (auto made = system::make_private_folder(folder); !made) return unexpected(made.error());
    auto lock = system::FileLock::to_use(folder / "password");
    if (!lock)
        return unexpected(environment_error(
            lock.error().what, "end the other `bezant class --rooms`, or name another folder"));
    Rooms rooms{folder, *std::move(lock), limits};
    if (!system::is_taken(rooms.password_path())) {
        const std::string fresh = fmt::format("{}-{}-{}-{}\n", fresh_letters(5), fresh_letters(5),
                                              fresh_letters(5), fresh_letters(5));
        const auto written = system::write_private_file(rooms.password_path(), as_bytes(fresh));
        if (!written) return unexpected(written.error());
    }
    if (const auto password = rooms.password(); !password) return unexpected(password.error());
    if (auto read = rooms.read_all(); !read) return unexpected(read.error());
    return rooms;
}

Result<std::string> Rooms::password() const {
    const auto bytes = system::read_file(password_path(), small_file_bytes_max);
    if (!bytes) return unexpected(bytes.error());
    std::string text{bytes->begin(), bytes->end()};
    if (text.starts_with("\xEF\xBB\xBF")) text.erase(0, 3);
    text.erase(0, text.find_first_not_of(" \t\r\n"));
    text.erase(text.find_last_not_of(" \t\r\n") + 1);
    if (text.size() >= password_bytes_min &&
        text.find_first_of(std::string_view{"\n\0", 2}) == std::string::npos)
        return text;
    Error error = input_error("this is not one line of at least 20 characters in UTF-8",
                              "write such a password there, or delete the file and start again");
    error.where = password_path().string();
    return unexpected(std::move(error));
}

Result<Rooms::Entry> Rooms::read_entry(const fs::path& folder) const {
    const auto bytes = system::read_file(folder / room_file_name, small_file_bytes_max);
    if (!bytes) return unexpected(bytes.error());
    const json::value file = json_or_null(std::string{bytes->begin(), bytes->end()});
    const auto used_at = web::number_in(file, "usedAt", UINT32_MAX);
    std::string hash = text_in(file, "secretHash");
    if (web::number_in(file, "version") == room_file_version && used_at && !hash.empty())
        return Entry{
            .secret_hash = std::move(hash),
            .lease = {Time{} + seconds(static_cast<std::int64_t>(*used_at)), limits_.kept_days}};
    return unexpected(
        Error{.where = (folder / room_file_name).string(),
              .what = "it is damaged, or of a later version, so this class is left out",
              .advice = "`bezant class` still opens a copy of its folder"});
}

Result<void> Rooms::write_entry(const fs::path& folder, const Entry& entry) {
    const json::object file{
        {"version", room_file_version},
        {"secretHash", entry.secret_hash},
        {"usedAt", entry.lease.used_at().microseconds / seconds(1).microseconds}};
    return system::write_private_file(folder / room_file_name, as_bytes(json_text(file) + "\n"));
}

Result<void> Rooms::read_all() {
    std::error_code error;
    for (fs::directory_iterator next{folder_, error}; !error && next != fs::directory_iterator{};
         next.increment(error)) {
        const fs::path& path = next->path();
        std::error_code ignored;
        if (path.stem().string().size() != room_code_letters || !next->is_directory(ignored))
            continue;
        if (path.extension() == unfinished_ending) {
            fs::remove_all(path, ignored);
        } else if (path.has_extension()) {
            continue;  // somebody's copy
        } else if (auto entry = read_entry(path)) {
            rooms_.emplace(path.filename().string(), *std::move(entry));
        } else {
            log_of_rooms(to_text(entry.error()));
        }
    }
    if (error) return unexpected(folder_error(folder_, error));
    return {};
}

Result<Rooms::Made> Rooms::make(Time now) {
    if (rooms_.size() >= limits_.kept_max) {
        return unexpected(input_error(
            plural_phrase("This server is full: it keeps {count} class",
                          "This server is full: it keeps {count} classes", limits_.kept_max),
            phrase("Delete one that is over")));
    }
    web::ClassState state = web::new_class(system::random_bytes<Hash256>());
    state.code = fresh_letters(room_code_letters);
    Made made{.code = state.code,
              .secret = to_hex(system::random_bytes<Hash256>().view().first(16))};
    const Entry entry{.secret_hash = hash_of_secret(made.secret),
                      .lease = {now, limits_.kept_days}};
    const fs::path unfinished = folder_ / (made.code + std::string{unfinished_ending});
    auto done = ClassFolder::make(unfinished, state);
    if (done) done = write_entry(unfinished, entry);
    if (done) done = system::rename_folder(unfinished, folder_ / made.code);
    if (std::error_code ignored; !done) {
        fs::remove_all(unfinished, ignored);
        return unexpected(done.error());
    }
    rooms_.emplace(made.code, entry);
    return made;
}

Result<void> Rooms::remove(const std::string& code) {
    if (const auto& process = rooms_.at(code).process) process->kill_process();
    const fs::path unfinished = folder_ / (code + std::string{unfinished_ending});
    if (system::is_taken(folder_ / code))
        if (auto done = system::rename_folder(folder_ / code, unfinished); !done) return done;
    rooms_.erase(code);
    std::error_code error;
    fs::remove_all(unfinished, error);
    if (error) return unexpected(folder_error(unfinished, error));
    return {};
}

void Rooms::tend(Time now) {
    std::vector<std::string> expired;
    for (auto& [code, entry] : rooms_) {
        if (entry.process && entry.process->may_be_replaced()) entry.process.reset();
        if (entry.lease.is_over(now)) expired.push_back(code);
    }
    for (const std::string& code : expired) {
        const auto removed = remove(code);
        log_of_rooms(removed ? fmt::format("The class {} has expired, and is deleted", code)
                             : to_text(removed.error()));
    }
}

std::optional<std::string> Rooms::unlock(std::string_view secret, Time now) {
    const std::string hash = hash_of_secret(secret);
    const auto found = std::ranges::find_if(
        rooms_, [&](const auto& room) { return room.second.secret_hash == hash; });
    if (found == rooms_.end()) return std::nullopt;
    auto& [code, entry] = *found;
    if (entry.lease.renew(now))
        if (const auto written = write_entry(folder_ / code, entry); !written)
            log_of_rooms(to_text(written.error()));
    return code;
}

Time Rooms::expiry_of(const std::string& code) const { return rooms_.at(code).lease.expiry(); }

Result<std::shared_ptr<RoomProcess>> Rooms::process_of(const std::string& code) {
    std::shared_ptr<RoomProcess>& process = rooms_.at(code).process;
    if (process && !process->may_be_replaced()) return process;
    const auto running = std::ranges::count_if(rooms_, [](const auto& room) {
        return room.second.process && room.second.process->is_running();
    });
    if (std::cmp_greater_equal(running, limits_.running_max)) {
        return unexpected(environment_error(
            plural_phrase("This server is busy: {count} class runs already",
                          "This server is busy: {count} classes run already", limits_.running_max),
            phrase("Try again when another lesson is over")));
    }
    process = std::make_shared<RoomProcess>(folder_ / code);
    return process;
}

}  // namespace bezant::cli
