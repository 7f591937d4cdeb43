// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/order.hpp"

#include <fmt/format.h>

#include <array>
#include <utility>

#include "sim/faults/fault_event.hpp"
#include "sim/results/wording.hpp"

namespace bezant::sim {

namespace {

struct KindWords {
    FaultEvent::Kind event;
    std::string_view wish;       ///< before the participants: "the link of"
    std::string_view verb;       ///< after them: "cannot be cut"
    std::string_view unchanged;  ///< why it changes nothing
};

/// In the order of FaultKind.
constexpr auto fault_words = [] {
    using enum FaultEvent::Kind;
    return std::to_array<KindWords>({
        {partition, "", " cannot be cut off", ""},
        {heal, "", "the network cannot be healed", "there is no partition"},
        {crash, "", " cannot crash", "already offline"},
        {restart, "", " cannot restart", "already running"},
        {disconnect, "the link of ", " cannot be cut", "it is cut already"},
        {reconnect, "the link of ", " cannot be repaired", "it is not cut"},
        {clock_skew, "the clock of ", " cannot be set", ""},
        {leave, "", " cannot leave", "already offline"},
        {reconnect_all, "", "the network cannot be healed", "nothing is cut"},
    });
}();

const KindWords& words_of(const Fault& fault) {
    return fault_words.at(std::to_underlying(fault.kind));
}

/// Returns those whom a fault strikes; none if it is for the whole network.
std::vector<ParticipantId> subjects_of(const Fault& fault) {
    if (fault.is_for_whole_network()) return {};
    std::vector<ParticipantId> them = fault.participants;
    if (fault.neighbour) them.push_back(*fault.neighbour);
    return them;
}

Sentence fault_refusal_text(const Fault& fault, OrderRefusal refusal) {
    const std::vector<ParticipantId> them = subjects_of(fault);
    const KindWords& words = words_of(fault);
    return sentence("{}{}{}: {}", words.wish, them.empty() ? Sentence{} : named(them), words.verb,
                    refusal == OrderRefusal::no_such_link ? "there is none" : words.unchanged);
}

Sentence lack_of_funds(const Action& action, const std::optional<OrderResult::Funds>& funds) {
    if (action.kind == ActionKind::hand) return "no single confirmed coin covers that and the fee";
    if (!funds) return sentence("{} has too little confirmed money", named(action.participant));
    Sentence text =
        sentence("{} can spend only {} BZT", named(action.participant), to_text(funds->spendable));
    if (funds->spendable >= action.amount)
        text.add(fmt::format(", and the fee is {}", to_text(action.fee)));
    text.add(text_of_locked(*funds));
    return text;
}

Sentence reason_for(const Action& action, const OrderResult& refused) {
    const Sentence who = named(action.participant);
    switch (refused.refusal.value()) {
        case OrderRefusal::insufficient_funds:
            return lack_of_funds(action, refused.funds);
        case OrderRefusal::refused_by_mempool:
            return "the payer's own mempool refuses it, for its size, its fee or its many "
                   "unconfirmed parents";
        case OrderRefusal::offline:
            return sentence("{} is offline", who);
        case OrderRefusal::payee_offline:
            return sentence("{} is offline", named(action.payee));
        case OrderRefusal::attacker:
            return sentence("{} is an attacker, and takes no orders; see attack.attacker", who);
        case OrderRefusal::no_hash_rate:
            return sentence("{} has no hash rate; see mining.miners and mining.shares", who);
        case OrderRefusal::signed_network:
            return "nobody mines, because network.signers is not 0";
        case OrderRefusal::already_mining:
            return sentence("{} still mines for an earlier order", who);
        default:
            return "the amount is 0 or too large";
    }
}

}  // namespace

std::vector<Order> payments_of_round(const Round& round, std::size_t table) {
    std::vector<Order> orders;
    if (!round.payments) return orders;
    for (const auto& [payer, payee, amount, fee] : *round.payments) {
        const Action action{.kind = ActionKind::pay,
                            .participant = payer,
                            .payee = payee,
                            .amount = amount,
                            .fee = fee};
        orders.push_back({.source = OrderSource::round, .table = table, .what = action});
    }
    return orders;
}

Order mining_of_round(const Round& round, std::size_t table) {
    return {.source = OrderSource::round,
            .table = table,
            .what = Action{.kind = ActionKind::mine, .participant = round.miner.value()}};
}

bool is_payment(const Order& order) {
    const auto* action = std::get_if<Action>(&order.what);
    return action != nullptr && action->kind != ActionKind::mine;
}

std::string_view to_text(OrderSource source) {
    constexpr std::array names{"round", "action", "fault", "program"};
    return names.at(std::to_underlying(source));
}

std::string_view to_text(OrderRefusal refusal) {
    constexpr std::array names{
        "insufficient_funds", "refused_by_mempool", "invalid_amount",   "offline",
        "payee_offline",      "attacker",           "no_hash_rate",     "signed_network",
        "already_mining",     "no_such_link",       "nothing_to_change"};
    return names.at(std::to_underlying(refusal));
}

std::string_view kind_of(const Order& order) {
    constexpr std::array actions{"pay", "mine", "hand"};
    if (const auto* fault = std::get_if<Fault>(&order.what)) return to_text(words_of(*fault).event);
    return actions.at(std::to_underlying(std::get<Action>(order.what).kind));
}

std::string text_of_locked(const OrderResult::Funds& funds) {
    std::string text;
    if (funds.unconfirmed > Amount{})
        text += fmt::format("; another {} wait for a block", to_text(funds.unconfirmed));
    if (funds.immature > Amount{})
        text += fmt::format("; rewards of {} are too new (network.coinbase_maturity)",
                            to_text(funds.immature));
    return text;
}

Sentence result_text(const OrderResult& result) {
    if (result.refusal) return refusal_text(result);
    if (const auto* fault = std::get_if<Fault>(&result.order.what))
        return sentence_of({words_of(*fault).event, subjects_of(*fault), fault->skew});
    const auto& action = std::get<Action>(result.order.what);
    const Sentence who = named(action.participant);
    if (action.kind == ActionKind::mine) return sentence("{} mines, and finds a block", who);
    if (action.kind == ActionKind::pay)
        return sentence("{} pays {} {} BZT", who, named(action.payee), to_text(action.amount));
    return sentence("{} hands {} a payment of {} BZT from the coin of {}", who, named(action.payee),
                    to_text(action.amount), named(action.owner.value_or(action.participant)));
}

Sentence refusal_text(const OrderResult& refused) {
    if (const auto* fault = std::get_if<Fault>(&refused.order.what))
        return fault_refusal_text(*fault, refused.refusal.value());
    const auto& action = std::get<Action>(refused.order.what);
    const Sentence wish =
        action.kind == ActionKind::mine
            ? Sentence{"mine"}
            : sentence("pay {} {} BZT", named(action.payee), to_text(action.amount));
    return sentence("{} cannot {}: {}", named(action.participant), wish,
                    reason_for(action, refused));
}

std::string place_of(const Order& order) {
    if (order.source == OrderSource::program) return {};
    if (order.source == OrderSource::round) return fmt::format("in round {}", order.table + 1);
    return "at " + seconds_text(std::visit([](const auto& what) { return what.at; }, order.what));
}

}  // namespace bezant::sim
