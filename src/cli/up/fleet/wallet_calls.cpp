// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/wallet_calls.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/ledger/address.hpp"
#include "core/text/json.hpp"

namespace bezant::fleet {

namespace {

constexpr std::string_view for_ever = "100000000";  // seconds
/// Size of a payment with one input and two outputs: docs/formats.md, "Transaction".
constexpr std::uint64_t payment_bytes_typical = 4 + 1 + 132 + 1 + 2 * 40 + 4;

/// Adds up these members of `mine` in a reply to getbalances, exactly.
Result<Amount> sum_of(Fleet& fleet, sim::ParticipantId who,
                      std::span<const std::string_view> members) {
    const auto balances = fleet.call(who, "getbalances");
    if (!balances) return unexpected{balances.error()};
    const json::value answer = json_or_null(*balances);
    Amount sum;
    for (const std::string_view member : members) {
        const auto amount = amount_from_json(member_of(member_of(answer, "mine"), member));
        const auto more = amount ? checked_add(sum, *amount) : std::nullopt;
        if (!more) {
            return unexpected{
                check_error(fmt::format("participant {} did not return its balance", who))};
        }
        sum = *more;
    }
    return sum;
}

}  // namespace

Result<void> unlock_wallets(Fleet& fleet) {
    return fleet.call_all("walletpassphrase",
                          std::array{std::string{wallet_password}, std::string{for_ever}});
}

Result<Amount> spendable_of(Fleet& fleet, sim::ParticipantId who) {
    return sum_of(fleet, who, std::array<std::string_view, 1>{"trusted"});
}

Result<Amount> balance_of(Fleet& fleet, sim::ParticipantId who) {
    return sum_of(fleet, who, std::array<std::string_view, 2>{"trusted", "immature"});
}

Result<std::string> send(Fleet& fleet, const sim::RoundPayment& payment) {
    const Preparation& preparation = fleet.preparation();
    const std::uint64_t rate =
        std::max<std::uint64_t>(1, payment.sum.fee.value / payment_bytes_typical);
    // The scenario determines the fee, so the wallet must not limit it.
    const Amount fee_max{rate * preparation.parameters.transaction_bytes_max};
    const std::array words{
        address_of(preparation.members[payment.payee].owner, preparation.parameters.address_prefix),
        to_text(payment.sum.amount), std::to_string(rate), std::string{"false"}, to_text(fee_max)};
    return fleet.call(payment.payer, "sendtoaddress",
                      std::span{words}.first(preparation.parameters.currency ? 2 : words.size()));
}

}  // namespace bezant::fleet
