// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/user_actions.hpp"

#include <algorithm>
#include <utility>

#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/results/wording.hpp"
#include "sim/workload/keys.hpp"

namespace bezant::sim {

namespace {

/// The run goes on for so long after the payment of an action. Otherwise it could end at once,
/// because it waits for messages, but not for the timers that announce payments.
constexpr Duration spreading_time = seconds(3);
/// Stands for that moment in place of an action's number.
constexpr std::size_t end_of_spreading = SIZE_MAX;

OrderRefusal refusal_for(PayError error) {
    if (error == PayError::insufficient_funds) return OrderRefusal::insufficient_funds;
    return error == PayError::refused_by_pool ? OrderRefusal::refused_by_mempool
                                              : OrderRefusal::invalid_amount;
}

/// A wallet spends its own change before that is confirmed, but not what others have paid it.
OrderResult::Funds funds_of(const Participant& payer, const Archive& archive) {
    std::uint64_t change = 0;
    for (const TransactionIndex payment : payer.mempool().payments()) {
        const TransactionFact& fact = archive.transactions()[payment];
        if (!payer.wallet().is_payer_of(fact.transaction)) continue;
        for (std::size_t i = 0; i < fact.creates.size(); ++i) {
            const Output& output = fact.transaction.outputs[i];
            if (output.owner == payer.wallet().owner() && !payer.mempool().spender(fact.creates[i]))
                change += output.amount.value;
        }
    }
    const Balance balance = payer.balance();
    return {.spendable = Amount{balance.spendable.value + change},
            .unconfirmed = checked_subtract(balance.incoming, Amount{change}).value_or(Amount{}),
            .immature = balance.immature};
}

}  // namespace

void UserActions::begin() {
    for (std::size_t i = 0; i < scenario_.actions.size(); ++i) schedule(i, scenario_.actions[i].at);
}

void UserActions::schedule(std::size_t number, Duration after) {
    ++to_come_;
    engine_.schedule_for_world(engine_.timeline().now() + after, ActionDue{number});
}

void UserActions::perform(std::size_t number) {
    --to_come_;
    if (number == end_of_spreading) return;
    const Action& action = scenario_.actions[number];
    const Order order{.source = OrderSource::action, .table = number, .what = action};
    if (action.kind == ActionKind::mine) return mine(order);
    if (!engine_.is_running(action.participant))
        return host_.report({.order = order, .refusal = OrderRefusal::offline});
    schedule(end_of_spreading, spreading_time);
    if (action.kind == ActionKind::hand) return host_.report(hand_over(order));
    pay(order, {});
}

std::uint64_t UserActions::pay(const Order& order, Duration after) {
    const auto& action = std::get<Action>(order.what);
    const std::uint64_t number = host_.pay(action.participant, action.payee,
                                           {.amount = action.amount, .fee = action.fee}, after);
    payments_.emplace(number, OrderResult{.order = order});
    return number;
}

void UserActions::noticed(ParticipantId who, const Notice& notice) {
    if (const auto* paid = std::get_if<OrderPaid>(&notice)) {
        if (payments_.contains(paid->order)) payments_.at(paid->order).payment = paid->payment;
    } else if (const auto* failed = std::get_if<OrderFailed>(&notice)) {
        if (payments_.contains(failed->order))
            payments_.at(failed->order).refusal = refusal_for(failed->error);
    } else if (const auto* mined = std::get_if<BlockMined>(&notice)) {
        const auto miner = miners_.extract(who);
        if (miner && !engine_.is_mining()) engine_.stop_miner(who);
        if (miner && miner.mapped()) end_mining({.order = *miner.mapped(), .block = mined->block});
    }
}

void UserActions::order_ended(std::uint64_t number) {
    auto ended = payments_.extract(number);
    if (!ended) return;
    OrderResult& result = ended.mapped();
    const ParticipantId who = std::get<Action>(result.order.what).participant;
    if (!result.refusal && result.payment == no_transaction)
        result.refusal = engine_.is_running(who) ? OrderRefusal::attacker : OrderRefusal::offline;
    // A program can ask for the balance itself, and may order very many payments.
    if (result.refusal == OrderRefusal::insufficient_funds && engine_.participant(who) != nullptr &&
        result.order.source != OrderSource::program)
        result.funds = funds_of(*engine_.participant(who), engine_.archive());
    host_.report(result);
}

// Payments that wait are not looked at, so a second such action spends the same coin again.
OrderResult UserActions::hand_over(const Order& order) {
    const auto& action = std::get<Action>(order.what);
    const Participant* signer = engine_.participant(action.participant);
    if (signer == nullptr) return {.order = order, .refusal = OrderRefusal::attacker};
    if (!engine_.is_running(action.payee))
        return {.order = order, .refusal = OrderRefusal::payee_offline};
    Archive& archive = engine_.archive();
    const Keys keys{scenario_.seed};
    const PublicKey owner =
        keys.of_participant(action.owner.value_or(action.participant)).public_key();
    const auto coin = largest_coin(archive, signer->chain().tip(), public_key_hash(owner));
    const auto cost = checked_add(action.amount, action.fee);
    if (!coin || !cost || coin->output.amount < *cost)
        return {.order = order, .refusal = OrderRefusal::insufficient_funds};
    const PublicKey payee = keys.of_participant(action.payee).public_key();
    std::vector<Output> outputs{{.amount = action.amount, .owner = public_key_hash(payee)}};
    if (const Amount change{coin->output.amount.value - cost->value}; change > Amount{})
        outputs.push_back({.amount = change, .owner = coin->output.owner});
    const SigningKey key = keys.of_participant(action.participant);
    const Transaction payment =
        craft_payment(*coin, std::move(outputs), {.public_key = owner, .key = key},
                      archive.parameters().genesis_hash);
    const TransactionIndex index = archive.add_transaction(payment);
    engine_.submit(action.payee, index, engine_.timeline().now());
    return {.order = order, .payment = index};
}

std::optional<OrderRefusal> UserActions::obstacle_to_mining(ParticipantId who) const {
    if (scenario_.network.signers > 0) return OrderRefusal::signed_network;
    if (!engine_.is_running(who)) return OrderRefusal::offline;
    if (rates_.rate_of(who).per_million_seconds == 0) return OrderRefusal::no_hash_rate;
    return std::nullopt;
}

PossibleOrders UserActions::possible_for(ParticipantId who) const {
    if (!engine_.is_running(who)) return {.limit = sentence("{} is offline", named(who))};
    if (!engine_.is_honest(who))
        return {.limit = sentence("{} is an attacker, and follows its own plan", named(who))};
    const OrderResult::Funds funds = funds_of(*engine_.participant(who), engine_.archive());
    const Amount fee = scenario_.network.currency ? Amount{} : Action{}.fee;
    const Amount payable = checked_subtract(funds.spendable, fee).value_or(Amount{});
    const std::string most = payable == Amount{} ? "nothing now"
                                                 : fmt::format("up to {} BZT, plus a fee of {}",
                                                               to_text(payable), to_text(fee));
    return {.payable = payable,
            .limit = sentence("{} can pay {}{}", named(who), most, text_of_locked(funds)),
            .can_mine = !obstacle_to_mining(who) && !is_mining(who)};
}

void UserActions::mine(const Order& order) {
    const ParticipantId who = std::get<Action>(order.what).participant;
    auto refusal = obstacle_to_mining(who);
    if (!refusal && is_mining(who)) refusal = OrderRefusal::already_mining;
    // The round would wait for a block that an attacker may never find.
    if (!refusal && order.source == OrderSource::round && !engine_.is_honest(who))
        refusal = OrderRefusal::attacker;
    refusal ? host_.report({.order = order, .refusal = refusal}) : start_miner(who, order);
}

bool UserActions::mine(ParticipantId who) {
    if (obstacle_to_mining(who)) return false;
    if (!is_mining(who)) start_miner(who, std::nullopt);
    return true;
}

void UserActions::start_miner(ParticipantId who, std::optional<Order> order) {
    if (miners_.empty()) stops_seen_ = engine_.mining_stops();
    // A round takes as long with its one miner as with all.
    if (order && order->source == OrderSource::round)
        engine_.set_hash_rate(who, {scenario_.mining.hash_rate * one_million});
    miners_.emplace(who, std::move(order));
    host_.miner_changed(who);
    if (!engine_.is_mining()) engine_.switch_miner(who, true);
}

void UserActions::end_mining(const OrderResult& result) {
    const ParticipantId who = std::get<Action>(result.order.what).participant;
    if (result.order.source == OrderSource::round) engine_.set_hash_rate(who, rates_.rate_of(who));
    host_.report(result);
}

void UserActions::keep_mining() {
    std::erase_if(miners_, [&](const auto& miner) {
        const auto& [who, order] = miner;
        const auto refusal = obstacle_to_mining(who);
        if (refusal == OrderRefusal::no_hash_rate && !engine_.is_mining()) engine_.stop_miner(who);
        if (refusal && order) end_mining({.order = *order, .refusal = refusal});
        return refusal.has_value();
    });
    if (std::exchange(stops_seen_, engine_.mining_stops()) == engine_.mining_stops()) return;
    for (const auto& [who, order] : miners_) engine_.switch_miner(who, true);
}

}  // namespace bezant::sim
