// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <string>

#include "cli/wallet/backend/wallet_backend.hpp"

namespace bezant::cli {

/// The members whom a treasurer's wallet knows by name, on a network with a currency. A name is the
/// label of a lasting address, or that of a voucher which has not led to one.
class Members {
public:
    struct Member {
        std::string address{};   ///< empty if it is unknown
        std::string obstacle{};  ///< why it is unknown, as the rest of a sentence about her
    };

    /// Reads the names. It first asks the wallet's server who has redeemed the named vouchers, and
    /// stores each such address under its name once the wallet's chain proves it.
    [[nodiscard]] static Result<Members> of(WalletBackend& wallet);

    [[nodiscard]] const std::multimap<std::string, Member>& all() const { return by_name_; }

    /// Refuses a name that no member has, or that two have.
    [[nodiscard]] Result<void> check(const std::string& name) const;

    /// Does the same, and refuses a member whose address is unknown.
    [[nodiscard]] Result<std::string> address_of(const std::string& name) const;

private:
    std::multimap<std::string, Member> by_name_;
};

/// Whether a text in the place of an address is meant as a name. A mistyped address is none.
[[nodiscard]] bool is_name(std::string_view text);

}  // namespace bezant::cli
