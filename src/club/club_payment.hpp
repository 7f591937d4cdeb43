// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/treasury.hpp"

namespace bezant {

/// A guest buys at most so many of a drink at once.
inline constexpr std::uint32_t quantity_max = 20;

/// What a club's register says of a payment that a member is about to make. Nothing of it comes
/// from her link but the address and, where the payer chooses it, the amount.
struct ClubPayment {
    enum class Kind : std::uint8_t { other, sign, dues, cash_out };

    Kind kind{};
    Amount amount{};            ///< what to pay. For dues it is at most what is owed, and may be 0
    Amount requested{};         ///< of dues; see SendOrder::requested
    Amount price{};             ///< of a sign; 0 if the payer chooses
    std::string bar{};          ///< the name of a sign's bar; empty for the club itself
    std::string note{};         ///< the drink, or what the dues are for
    std::string run{};          ///< of dues
    bool is_for_other = false;  ///< the dues are charged to another member than this wallet's
};

/// Returns the present card of the member or the bar that an owner serves or has served; zeros if
/// that member has none now, and nothing if the owner has served neither. An owner that differs
/// from the result is a *former card*: a stranger may hold it, and its member may never see its
/// money.
[[nodiscard]] std::optional<PublicKeyHash> present_card_of(const Register& book,
                                                           const PublicKeyHash& owner);

/// Judges the payment of an address. It refuses a former card, a sign or a charge that is
/// withdrawn, and the wallet's own sign. For dues, the books must have BooksScope::office; the
/// wallet's pending payments count as paid.
[[nodiscard]] Result<ClubPayment> club_payment(const Treasury& treasury, const Address& payee,
                                               Amount amount, std::uint32_t quantity,
                                               const std::function<WalletStatement()>& statement);

/// Returns what the wallet's member still has to pay, oldest first, each with its address. The same
/// holds for the books. A wallet that the register has replaced has no dues. Neither has a
/// program that skips essential records, which may have settled them.
[[nodiscard]] std::vector<std::pair<Address, ClubPayment>> own_dues(
    const Treasury& treasury, const std::function<WalletStatement()>& statement);

}  // namespace bezant
