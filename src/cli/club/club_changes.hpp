// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/club/club_settings.hpp"

namespace bezant::cli {

// What a change of the settings `public` and `copy` needs besides the file.

/// Comes before anything is written. It checks that Caddy is there, and tells the operator who can
/// read a public club's ledger. At a terminal she must agree, if it `asks`.
[[nodiscard]] Result<void> confirm_public(const ClubSettings& before, const ClubSettings& after,
                                          bool asks);

/// If members keep their wallets at the plain address, it warns, and adds `keep-plain` unless
/// `after` has that key.
[[nodiscard]] Result<void> keep_plain_if_used(const ClubSettings& before, ClubSettings& after);

/// Gives Caddy the site. From then on the Internet reaches whatever node runs at that port.
[[nodiscard]] Result<void> publish(const ClubSettings& settings);

/// Warns if `after` lacks the public name of `before`, because Caddy still has that site.
void warn_of_left_site(const ClubSettings& before, const ClubSettings& after);

/// Comes before anything is written. A copy's parent must exist, because a stick may be missing.
[[nodiscard]] Result<void> check_copy_place(const std::filesystem::path& copy,
                                            const std::filesystem::path& club);

/// Makes a folder a copy of this club, unless it is one.
[[nodiscard]] Result<void> begin_copy(const std::filesystem::path& copy,
                                      const std::filesystem::path& club);

/// Asks the founder at the terminal for the folder of a second copy, and sets it if she names one.
[[nodiscard]] Result<void> offer_copy(ClubSettings& settings, const std::filesystem::path& club);

}  // namespace bezant::cli
