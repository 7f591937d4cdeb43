// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "cli/club/club_settings.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant::cli {

/// The flags of `bezant club` that say which club a folder has.
struct ClubOrigin {
    std::filesystem::path folder;
    Currency currency;
    std::string money = "1000000";
    std::string join;  ///< an invitation, or a network file
    std::string password_file;
};

/// Whether the value of --join names a file.
[[nodiscard]] bool is_network_file(const std::string& join);

/// Refuses the folder of a copy, and one that does not exist, and is rather an invitation or one of
/// these commands.
[[nodiscard]] Result<void> check_folder_name(const ClubOrigin& origin,
                                             const std::vector<std::string>& commands);

/// Founds a club, joins one, or checks that the flags fit the club that the folder has. Unless the
/// flags say all, it asks at the terminal. When it succeeds, the folder has the network file, and
/// the stored `settings` have any invitation. A joining node dials the `named_peers`, too.
/// `copy` is the folder of --copy, or empty.
[[nodiscard]] Result<void> make_club(ClubOrigin origin, ClubSettings& settings,
                                     const std::vector<std::string>& named_peers,
                                     const std::filesystem::path& copy);

/// Whether the founding asks questions: at a terminal, unless flags answer them all.
[[nodiscard]] bool asks_questions(const ClubOrigin& origin);

}  // namespace bezant::cli
