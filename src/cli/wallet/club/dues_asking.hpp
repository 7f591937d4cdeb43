// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/wallet/club/club_driver.hpp"

namespace bezant::cli {

/// Returns the wallet's payment requests, newest first. For the treasurer they include the
/// *charges*: the dues that the register records. `club` is null on a network without a currency.
[[nodiscard]] Result<std::vector<ListedRequest>> requests_of(WalletBackend& wallet,
                                                             ClubDriver* club);

struct DuesList {
    std::vector<Due> dues;
    std::string note;
    RunTerms run;
};

/// Returns a payment request for each member of a list, except for withdrawn ones. A repeat of a
/// run reuses its requests. The whole list is checked before the first request is made. New charges
/// go into the register if possible; if that fails, it only warns.
[[nodiscard]] Result<std::vector<ListedRequest>> ask_for_dues(DuesList list, WalletBackend& wallet,
                                                              const WalletLocation& location);

/// Withdraws a request in the wallet, and in the register if that has it.
[[nodiscard]] Result<void> withdraw_everywhere(const std::string& address, WalletBackend& wallet,
                                               const WalletLocation& location);

/// Withdraws all dues of a run, even paid ones, and returns their number. It refunds nothing.
[[nodiscard]] Result<std::size_t> withdraw_run(const std::string& run,
                                               const WalletLocation& location);

}  // namespace bezant::cli
