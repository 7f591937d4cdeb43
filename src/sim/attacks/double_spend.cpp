// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/double_spend.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/topology/graph_distance.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

void DoubleSpend::prepare(Scenario& scenario, Graph& graph) {
    SplitAttack::prepare(scenario, graph);
    spread_time_ = scenario.workload.spread_time;
}

Sentence DoubleSpend::describe_payments(const World& world) const {
    const auto hops = hop_distances(world.graph(), settings_.attacker)[trade_.victim()];
    return sentence(
        "{0} signs two payments of {1} BZT from the same coin: one to {2}, one back to itself. {0} "
        "hands the first directly to {2}, {3} away, and sends the second to its own peers",
        named(settings_.attacker), to_text(trade_.amount()), named(trade_.victim()),
        counted(hops, "hop"));
}

Sentence DoubleSpend::name_payment(bool is_to_victim) const {
    return is_to_victim ? sentence("the payment to {}", named(trade_.victim()))
                        : sentence("the payment back to {}", named(settings_.attacker));
}

Duration DoubleSpend::spread_time() const { return Duration{spread_time_.microseconds * 2 / 3}; }

void DoubleSpend::payments_spread(const World& world, const std::vector<Holder>& holders) {
    const auto to_victim = std::ranges::count_if(holders, &Holder::has_to_victim);
    const auto to_self = std::ranges::count_if(holders, &Holder::has_to_self);
    const auto both = to_victim + to_self - std::ssize(holders);
    const auto have = [](std::ptrdiff_t count) {
        return fmt::format("{} {}", count, count == 1 ? "has" : "have");
    };
    story_.tell(
        StepKind::observation, world.elapsed(),
        sentence("{} of {} participants {} {} in their mempool, {} {}, and {} both", to_victim,
                 world.size(), to_victim == 1 ? "has" : "have", name_payment(true), have(to_self),
                 name_payment(false), both == 0 ? "none has" : have(both)));
}

void DoubleSpend::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    watch_progress(control, notice);
    if (!trade_.is_signed()) return;
    const World& world = control.world();
    if (const auto* attempt = std::get_if<DoubleSpendAttempted>(&notice))
        attempt_seen(world.elapsed(), who, *attempt);
    if (const auto* moved = std::get_if<TipMoved>(&notice))
        for (const BlockIndex block : moved->change.connected) look_into_block(world, block);
}

void DoubleSpend::attempt_seen(Duration at, ParticipantId who,
                               const DoubleSpendAttempted& attempt) {
    if (!trade_.is_one_of_both(attempt.held) || !trade_.is_one_of_both(attempt.offered)) return;
    const bool is_first = !is_seen_;
    is_seen_ = true;
    const bool warns_victim = who == trade_.victim() && !victim_warned_at_;
    if (warns_victim) victim_warned_at_ = at;
    if (is_first) {
        story_.tell(StepKind::refusal, at,
                    sentence("The two payments meet at {}. It keeps the one that it saw "
                             "first, and refuses the other as a double spend",
                             named(who)));
    } else if (warns_victim) {
        story_.tell(StepKind::observation, at,
                    sentence("{} is offered both payments, and so is warned of the double "
                             "spend",
                             named(who)));
    }
}

void DoubleSpend::look_into_block(const World& world, BlockIndex block) {
    const Archive& archive = world.archive();
    const bool is_to_victim = holds(archive, block, trade_.to_victim());
    if (!is_to_victim && !holds(archive, block, trade_.to_self())) return;
    if (std::exchange(is_to_victim ? is_victims_told_ : is_own_told_, true)) return;
    is_over_ = true;
    story_.tell(StepKind::observation, world.elapsed(),
                sentence("{} {} confirms {}. On its chain the coin is now spent, so the other "
                         "payment is invalid there",
                         is_victims_told_ && is_own_told_ ? "On another branch, block" : "Block",
                         archive.blocks()[block].height.value, name_payment(is_to_victim)));
}

AttackOutcome DoubleSpend::outcome(const World& world) const {
    AttackOutcome outcome{
        .name = "double-spend",
        .succeeded = false,
        .detail = sentence("{} never had a coin to spend.", named(settings_.attacker)),
        .story = story_.steps(),
        .theory_odds = {},
        .figures = {}};
    if (!trade_.is_signed()) return outcome;
    const BlockIndex tip = world.common_tip();
    const bool is_paid = is_confirmed(world.archive(), trade_.to_victim(), tip);
    const bool is_back = is_confirmed(world.archive(), trade_.to_self(), tip);
    outcome.succeeded = is_paid && is_back;
    if (outcome.succeeded)
        outcome.detail = "Both payments of the same coin are confirmed, which must never happen.";
    else if (!is_paid && !is_back)
        outcome.detail = "The run ended before a block confirmed one of the two payments.";
    else
        outcome.detail = explain(is_paid);
    return outcome;
}

Sentence DoubleSpend::explain(bool is_victim_paid) const {
    const Sentence attacker = named(settings_.attacker);
    const Sentence victim = named(trade_.victim());
    const Sentence text =
        sentence("Only {} is confirmed: a coin can be spent only once in a chain. ",
                 name_payment(is_victim_paid));
    if (is_victim_paid)
        return sentence("{}{} has its money, and {} gained nothing.", text, victim, attacker);
    return sentence(
        "{}{} keeps its coin. {} is not paid, {}; it loses nothing if it waits "
        "for a confirmation before it hands over goods.",
        text, attacker, victim,
        victim_warned_at_ ? fmt::format("and was warned at {}", seconds_text(*victim_warned_at_))
                          : "and was not warned");
}

}  // namespace bezant::sim
