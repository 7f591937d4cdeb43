// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/wallet/backend/wallet_location.hpp"
#include "wallet/light/link.hpp"

namespace bezant::cli {

// Reads a treasurer's CSV file of payees or members. Both readers print warnings, and may ask at a
// terminal whether the last row is a total. An error in a row names the file and the line.

/// A row of a table. Its address or name, amount and note are kept as a payment link, whose amount
/// is always set.
struct ListedRow {
    std::string where;  ///< file and line
    light::Link link;
    std::string member{};  ///< the member's name, if the row has no address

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
/// Reads the columns name and amount. It refuses a repeated name, and more than `payees_max` names.
/// If `amount` is given, each row gets it, whatever its cell says.
[[nodiscard]] Result<std::vector<ListedRow>> read_members(const std::string& path,
                                                          std::optional<Amount> amount,
                                                          const std::optional<Currency>& currency,
                                                          const WalletLocation& flags);

}  // namespace bezant::cli
