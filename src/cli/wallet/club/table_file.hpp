// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/wallet/backend/wallet_location.hpp"
#include "wallet/light/link.hpp"

namespace bezant::cli {

/// A row of a table, as the link that would ask for it. It has an amount.
struct ListedRow {
    std::string where;  ///< file and line
    light::Link link;
    std::string member{};  ///< if the row has her name in place of an address

    [[nodiscard]] unexpected<Error> refusal(std::string what, std::string advice) const {
        return unexpected{
            Error{.where = where, .what = std::move(what), .advice = std::move(advice)}};
    }
};

/// So many payees fit into one payment, with room for its coins.
inline constexpr std::size_t payees_max = 1'000;

/// Adds --encoding, which the functions below obey.
void add_encoding_flag(CLI::App& app, WalletLocation& flags);

/// Reads the columns address, amount and note. Addresses are in lower case, and not yet checked.
/// With a currency, a row may have the `name` of a member in place of an address.
[[nodiscard]] Result<std::vector<ListedRow>> read_payees(const std::string& path,
                                                         const std::optional<Currency>& currency,
                                                         const WalletLocation& flags);
/// Reads the columns name and amount, for at most `payees_max` different names. `amount` replaces
/// that column.
[[nodiscard]] Result<std::vector<ListedRow>> read_members(const std::string& path,
                                                          std::optional<Amount> amount,
                                                          const std::optional<Currency>& currency,
                                                          const WalletLocation& flags);

}  // namespace bezant::cli
