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
/// Size of a payment with one input and two outputs: docs/spec/formats.md, "Transaction".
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

Result<sim::OrderResult::Funds> funds_of(Fleet& fleet, sim::ParticipantId who) {
    sim::OrderResult::Funds funds;
    for (const auto& [sum, member] : {std::pair{&funds.spendable, std::string_view{"trusted"}},
                                      {&funds.unconfirmed, "untrusted_pending"},
                                      {&funds.immature, "immature"}}) {
        const auto amount = sum_of(fleet, who, std::array{member});
        if (!amount) return unexpected{amount.error()};
        *sum = *amount;
    }
    return funds;
}

Result<bool> try_to_mine(Fleet& fleet, sim::ParticipantId who) {
    const Preparation& preparation = fleet.preparation();
    const std::string address =
        address_of(preparation.members[who].owner, preparation.parameters.address_prefix);
    const auto hashes = fleet.call(who, "generatetoaddress", std::array{std::string{"1"}, address});
    if (!hashes) return unexpected{hashes.error()};
    const json::value found = json_or_null(*hashes);
    return found.is_array() && !found.get_array().empty();
}

namespace {

std::vector<std::string> words_to_send(Fleet& fleet, const sim::RoundPayment& payment) {
    const Preparation& preparation = fleet.preparation();
    const std::uint64_t rate =
        payment.sum.fee == Amount{}
            ? 0
            : std::max<std::uint64_t>(1, payment.sum.fee.value / payment_bytes_typical);
    // The scenario determines the fee, so the wallet must not limit it.
    const Amount fee_max{std::max<std::uint64_t>(rate, 1) *
                         preparation.parameters.transaction_bytes_max};
    std::vector words{
        address_of(preparation.members[payment.payee].owner, preparation.parameters.address_prefix),
        to_text(payment.sum.amount), std::to_string(rate), std::string{"false"}, to_text(fee_max)};
    if (preparation.parameters.currency) words.resize(2);
    return words;
}

}  // namespace

Result<std::string> send(Fleet& fleet, const sim::RoundPayment& payment) {
    return fleet.call(payment.payer, "sendtoaddress", words_to_send(fleet, payment));
}

Result<Result<std::string, sim::OrderRefusal>> try_to_send(Fleet& fleet,
                                                           const sim::Action& action) {
    using Sent = Result<std::string, sim::OrderRefusal>;
    if (!fleet.is_running(action.participant)) return Sent{unexpected{sim::OrderRefusal::offline}};
    const sim::RoundPayment payment{
        action.participant, action.payee, {action.amount, action.fee}, {}};
    const auto answer =
        fleet.node(action.participant).ask("sendtoaddress", words_to_send(fleet, payment));
    if (!answer) return unexpected{answer.error()};
    if (!answer->error) return Sent{answer->text()};
    if (answer->error->code == rpc::ErrorCode::wallet_insufficient_funds)
        return Sent{unexpected{sim::OrderRefusal::insufficient_funds}};
    if (answer->error->code == rpc::ErrorCode::verify_rejected)
        return Sent{unexpected{sim::OrderRefusal::refused_by_mempool}};
    return unexpected{environment_error(
        fmt::format("participant {} cannot pay: {}", action.participant, answer->error->message))};
}

}  // namespace bezant::fleet
