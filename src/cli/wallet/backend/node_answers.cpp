// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/backend/node_answers.hpp"

#include <boost/json.hpp>

#include "cli/client/node_answer.hpp"
#include "core/base/hex.hpp"

namespace bezant::cli {

namespace {

/// Returns the value up to `last` whose name this is.
template <class Enum>
std::optional<Enum> named(std::string_view name, Enum last, std::string_view (*name_of)(Enum)) {
    for (std::uint8_t i = 0; i <= std::to_underlying(last); ++i)
        if (name_of(Enum{i}) == name) return Enum{i};
    return std::nullopt;
}

Amount amount_or_zero(const json::value& object, std::string_view name) {
    return amount_in(object, name).value_or(Amount{});
}

std::vector<TransactionId> ids_in(const json::value& object, std::string_view name) {
    std::vector<TransactionId> ids;
    for (const json::value& each : items_of(member_of(object, name)))
        if (const auto id = fixed_from_hex_reversed<TransactionId>(
                each.is_string() ? std::string_view{each.get_string()} : ""))
            ids.push_back(*id);
    return ids;
}

std::vector<rpc::ListedPayment::Party> parties_in(const json::value& object,
                                                  std::string_view name) {
    std::vector<rpc::ListedPayment::Party> parties;
    for (const json::value& each : items_of(member_of(object, name)))
        parties.push_back(
            {text_in(each, "address"), amount_or_zero(each, "amount"), text_in(each, "label")});
    return parties;
}

}  // namespace

std::optional<HistoryItem> state_in(const json::value& answer) {
    const auto id = fixed_from_hex_reversed<TransactionId>(text_in(answer, "txid"));
    const auto status =
        named<PaymentStatus>(text_in(answer, "status"), PaymentStatus::abandoned, to_text);
    if (!id || !status) return std::nullopt;
    const auto number = [&](std::string_view name) {
        return static_cast<std::uint32_t>(std::max<std::int64_t>(count_in(answer, name), 0));
    };
    HistoryItem item{.payment = {},
                     .status = *status,
                     .time = count_in(answer, "time"),
                     .confirmations = number("confirmations"),
                     .weighed_confirmations = number("weighed_confirmations"),
                     .rivals = ids_in(answer, "walletconflicts"),
                     .is_final = member_of(answer, "final") == json::value(true),
                     .is_stuck = member_of(answer, "stuck") == json::value(true),
                     .is_undone = member_of(answer, "undone") == json::value(true)};
    item.payment.id = *id;
    if (!member_of(answer, "blockheight").is_null())
        item.block = Sighting{Height{number("blockheight")}, 0, {}, 0};
    return item;
}

std::optional<rpc::ListedPayment> payment_in(const json::value& answer) {
    auto item = state_in(answer);
    const auto kind = named(text_in(answer, "category"), PaymentKind::ours, rpc::category_name);
    const auto received = amount_in(answer, "received");
    const auto sent = amount_in(answer, "sent");
    if (!item || !kind || !received || !sent) return std::nullopt;
    item->payment = {item->payment.id, *kind, *received, *sent, amount_or_zero(answer, "fee"), {}};
    return rpc::ListedPayment{*item, parties_in(answer, "counterparts"),
                              parties_in(answer, "addresses"), text_in(answer, "comment"),
                              text_in(answer, "to")};
}

std::optional<rpc::ListedRequest> request_in(const json::value& answer) {
    const light::Link link = light::link_from_text(text_in(answer, "link")).value_or(light::Link{});
    const auto address = address_from_text(link.address, prefix_of_address(link.address));
    const auto state =
        named<RequestState>(text_in(answer, "state"), RequestState::withdrawn, to_text);
    if (!address || !state) return std::nullopt;
    return rpc::ListedRequest{{.owner = address->owner,
                               .request = {amount_or_zero(answer, "amount"),
                                           link.kind == light::Link::Kind::standing,
                                           static_cast<std::uint32_t>(count_in(answer, "time")),
                                           {}},
                               .note = text_in(answer, "note"),
                               .state = *state,
                               .received = amount_or_zero(answer, "received"),
                               .waiting = amount_or_zero(answer, "waiting"),
                               .payments = ids_in(answer, "txids"),
                               .topic = address->topic,
                               .run = text_in(answer, "run"),
                               .member = text_in(answer, "member")},
                              link};
}

std::optional<rpc::ListedBalance> balance_in(const json::value& answer) {
    const json::value& mine = member_of(answer, "mine");
    const auto spendable = amount_in(mine, "trusted");
    if (!spendable) return std::nullopt;
    rpc::ListedBalance listed{
        {*spendable, amount_or_zero(mine, "immature"), amount_or_zero(mine, "change"),
         amount_or_zero(mine, "untrusted_pending")},
        amount_or_zero(answer, "spendable_change")};
    for (const json::value& warning : items_of(member_of(answer, "warnings")))
        if (warning.is_string()) listed.warnings.emplace_back(warning.get_string());
    return listed;
}

}  // namespace bezant::cli
