// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/wallet/club/club_driver.hpp"

namespace bezant::cli {

/// Returns the wallet's requests, newest first. The treasurer's include the register's charges.
/// `club` is null without a currency.
[[nodiscard]] Result<std::vector<ListedRequest>> requests_of(WalletBackend& wallet,
                                                             ClubDriver* club);

struct DuesList {
    std::vector<Due> dues;
    std::string note;
    RunTerms run;
};

/// Returns a request for each member of a list, unless hers was withdrawn, and charges it in the
/// register if that is possible. The whole list is checked before the first request is made.
[[nodiscard]] Result<std::vector<ListedRequest>> ask_for_dues(DuesList list, WalletBackend& wallet,
                                                              const WalletLocation& location);

/// Withdraws a request in the wallet, and in the register if that has it.
[[nodiscard]] Result<void> withdraw_everywhere(const std::string& address, WalletBackend& wallet,
                                               const WalletLocation& location);

/// Withdraws all dues of a run, and returns how many those were.
[[nodiscard]] Result<std::size_t> withdraw_run(const std::string& run,
                                               const WalletLocation& location);

}  // namespace bezant::cli
