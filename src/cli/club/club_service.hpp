// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <string>

#include "core/base/result.hpp"

namespace bezant::cli {

/// The systemd unit that runs a club's folder. It is a unit of this user, so the folder stays where
/// it is, and her commands find the node as before.
class ClubService {
public:
    /// The folder must exist.
    explicit ClubService(const std::filesystem::path& folder);

    [[nodiscard]] const std::string& name() const { return name_; }
    /// Whether the unit of this name is for a folder that is gone, as after a move.
    [[nodiscard]] bool is_stale() const { return is_stale_; }
    /// Whether it starts with the user's services.
    [[nodiscard]] bool is_enabled() const;
    [[nodiscard]] bool is_running() const;

    /// Whether its unit, which `install` has written, starts another file than this program.
    [[nodiscard]] bool names_other_program() const;

    /// Writes the unit for the running program, and enables it.
    [[nodiscard]] Result<void> install() const;
    /// Stops it, and lets it start no more.
    void disable() const;
    /// Starts it, and returns when the node answers. With `anew`, a running node stops first. An
    /// error has the node's last words, if the journal has them.
    [[nodiscard]] Result<void> start(bool anew) const;

private:
    std::filesystem::path folder_;
    std::string name_;
    bool is_stale_ = false;
};

/// Lets this user's services start at boot, and outlast her logout. It uses sudo if need be.
[[nodiscard]] Result<void> start_services_at_boot();

}  // namespace bezant::cli
