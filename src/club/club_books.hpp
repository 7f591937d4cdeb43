// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/register.hpp"
#include "wallet/books/statement.hpp"

namespace bezant {

/// An amount of a club's money that may be negative, in hundredths.
using Cents = std::int64_t;

[[nodiscard]] inline Cents cents_of(Amount amount) {
    return static_cast<Cents>(amount.value / hundredth.value);
}
/// Returns what goes into the cash box.
[[nodiscard]] inline Cents cents_of(const CashRecord& cash) {
    return cash.is_out ? -cents_of(cash.amount) : cents_of(cash.amount);
}
/// Returns 0 for less.
[[nodiscard]] inline Amount amount_of(Cents cents) {
    return Amount{static_cast<std::uint64_t>(std::max<Cents>(cents, 0)) * hundredth.value};
}

/// Returns such as "-2.50".
[[nodiscard]] inline std::string cents_text(Cents cents) {
    return std::string{cents < 0 ? "-" : ""}.append(to_text(amount_of(std::abs(cents))));
}
[[nodiscard]] inline json::value cents_in_json(Cents cents) {
    return difference_in_json(amount_of(cents), amount_of(-cents));
}

/// The lines of a report that sums of bookings give.
enum class Heading : std::uint8_t {
    // Who holds the money.
    treasurer,
    former_treasurers,
    bar,
    board,
    members,       ///< at their present addresses
    lost_wallets,  ///< members' other addresses
    vouchers,
    // What has moved between the club, which is its treasurers and bars, and all others. Refunds
    // and vouchers that came back are subtracted.
    starting_money,
    top_ups,
    expenses,  ///< all else that the club has paid
    takings,
    dues,
    cash_outs,
    // What only the register says.
    charged,
    dues_in_cash,
    other_cash,
};
inline constexpr std::size_t heading_count = static_cast<std::size_t>(Heading::other_cash) + 1;

/// What a club's confirmed payments and its register mean together. It needs no secret, and is a
/// function of the chain alone.
struct ClubBooks {
    struct Booking {
        std::uint32_t time = 0;  ///< of its block
        Heading heading{};
        Cents amount = 0;
    };
    /// A voucher of a treasurer, or of the reading wallet.
    struct Funding {
        OutPoint coin;
        Output output;
        OrderId id;
        PublicKeyHash issuer;
        bool is_official = false;             ///< see Register::is_official
        std::optional<PublicKeyHash> user{};  ///< to whom its coin has gone
        bool is_back = false;                 ///< that is its issuer, or a later treasurer
    };
    /// What treasurers have got under one topic of a request.
    struct Takings {
        Cents paid = 0;              ///< less refunds
        Cents smallest = INT64_MAX;  ///< of the payments that were not wholly refunded
        Cents in_cash = 0;
        Height first{UINT32_MAX};
        std::vector<TransactionId> payments{};  ///< oldest first
    };

    /// The payments are those of a ClubChain. The cost is linear in them.
    [[nodiscard]] static ClubBooks of(const ClubIdentity& club,
                                      std::span<const ChainPayment> payments);

    /// Returns what an owner has. That is right only if she is followed.
    [[nodiscard]] Amount balance_of(const PublicKeyHash& owner) const {
        return balances.contains(owner) ? amount_of(balances.at(owner)) : Amount{};
    }

    ClubIdentity club;
    Register book;
    std::map<PublicKeyHash, Cents> balances{};
    std::vector<Funding> vouchers{};  ///< in the order of the chain
    std::map<PaymentTopic, Takings> requests{};
    std::vector<Booking> bookings{};
    /// A treasurer has spent a coin that these payments lack, so a server has left one out.
    bool has_gap = false;
};

/// Returns the rows that the statements of the other treasurers have: what they paid in office, and
/// all that they got. None counts for a balance, and none has a note.
[[nodiscard]] WalletStatement rows_of_other_treasurers(const ClubBooks& books,
                                                       std::span<const ChainPayment> payments);

}  // namespace bezant
