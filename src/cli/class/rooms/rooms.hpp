// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "class/lease.hpp"
#include "cli/class/class_command.hpp"
#include "cli/class/rooms/room_process.hpp"
#include "system/file_lock.hpp"

namespace bezant::cli {

/// The classes of a server, each in a folder that is named after its code. docs/design/class.md
/// describes the files. One program at a time can use them.
class Rooms {
public:
    /// Makes the folder and its password if they do not exist. A class that cannot be read is
    /// reported on standard error, and left alone.
    [[nodiscard]] static Result<Rooms> open(const std::filesystem::path& folder, RoomLimits limits);

    [[nodiscard]] std::filesystem::path password_path() const { return folder_ / "password"; }
    /// Reads the teachers' password, so that a new one counts at once.
    [[nodiscard]] Result<std::string> password() const;
    [[nodiscard]] std::size_t size() const { return rooms_.size(); }

    struct Made {
        std::string code;
        std::string secret;  ///< of its wall; only its hash is kept
    };
    [[nodiscard]] Result<Made> make(Time now);
    [[nodiscard]] Result<void> remove(const std::string& code);
    /// Removes the classes that have expired, and forgets processes that have ended. To be called
    /// at each Lease::check_interval.
    void tend(Time now);

    /// Returns the code of the class whose wall has this secret, and keeps that class longer.
    [[nodiscard]] std::optional<std::string> unlock(std::string_view secret, Time now);
    [[nodiscard]] bool has(const std::string& code) const { return rooms_.contains(code); }
    /// The class must exist, here and in `process_of`.
    [[nodiscard]] Time expiry_of(const std::string& code) const;
    /// Starts the process of a class unless it runs, or says that too many do.
    [[nodiscard]] Result<std::shared_ptr<RoomProcess>> process_of(const std::string& code);

private:
    struct Entry {
        std::string secret_hash;
        web::Lease lease;
        std::shared_ptr<RoomProcess> process{};
    };

    Rooms(std::filesystem::path folder, system::FileLock lock, RoomLimits limits)
        : folder_(std::move(folder)), lock_(std::move(lock)), limits_(limits) {}

    [[nodiscard]] Result<Entry> read_entry(const std::filesystem::path& folder) const;
    [[nodiscard]] static Result<void> write_entry(const std::filesystem::path& folder,
                                                  const Entry& entry);
    [[nodiscard]] Result<void> read_all();

    std::filesystem::path folder_;
    system::FileLock lock_;
    RoomLimits limits_;
    std::map<std::string, Entry> rooms_;  ///< by code
};

}  // namespace bezant::cli
