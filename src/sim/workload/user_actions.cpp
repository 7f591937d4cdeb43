// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/user_actions.hpp"

#include <algorithm>
#include <utility>

#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/mining/hash_rate.hpp"
#include "sim/workload/keys.hpp"

namespace bezant::sim {

void UserActions::begin() {
    for (std::size_t i = 0; i < scenario_.actions.size(); ++i)
        engine_.schedule_for_world(engine_.timeline().now() + scenario_.actions[i].at,
                                   ActionDue{i});
}

void UserActions::perform(std::size_t number) {
    ++performed_;
    const Action& action = scenario_.actions[number];
    const ParticipantId who = action.participant;
    if (!engine_.is_running(who)) {
        if (action.kind != ActionKind::mine)
            host_.load().skipped(PaymentSource::user, Unpaid::no_payer);
        return;
    }
    switch (action.kind) {
        case ActionKind::pay:
            return host_.pay(PaymentSource::user, who, action.payee,
                             {.amount = action.amount, .fee = action.fee},
                             engine_.timeline().now());
        case ActionKind::hand:
            return hand_over(action);
        case ActionKind::mine:
            mine(who);
    }
}

// Payments that wait are not looked at, so a second such action spends the same coin again.
void UserActions::hand_over(const Action& action) {
    const Participant* signer = engine_.participant(action.participant);
    if (signer == nullptr) return host_.load().skipped(PaymentSource::user, Unpaid::no_payer);
    if (!engine_.is_running(action.payee))
        return host_.load().skipped(PaymentSource::user, Unpaid::no_payee);
    Archive& archive = engine_.archive();
    const Keys keys{scenario_.seed};
    const PublicKey owner =
        keys.of_participant(action.owner.value_or(action.participant)).public_key();
    const auto coin = largest_coin(archive, signer->chain().tip(), public_key_hash(owner));
    const auto cost = checked_add(action.amount, action.fee);
    if (!coin || !cost || coin->output.amount < *cost)
        return host_.load().skipped(PaymentSource::user, Unpaid::no_funds);
    const PublicKey payee = keys.of_participant(action.payee).public_key();
    std::vector<Output> outputs{{.amount = action.amount, .owner = public_key_hash(payee)}};
    if (const Amount change{coin->output.amount.value - cost->value}; change > Amount{})
        outputs.push_back({.amount = change, .owner = coin->output.owner});
    const SigningKey key = keys.of_participant(action.participant);
    const Transaction payment =
        craft_payment(*coin, std::move(outputs), {.public_key = owner, .key = key},
                      archive.parameters().genesis_hash);
    engine_.submit(action.payee, archive.add_transaction(payment), engine_.timeline().now());
    host_.load().made(PaymentSource::user);
}

bool UserActions::mine(ParticipantId who) {
    const bool can_mine =
        scenario_.network.signers == 0 && hash_rates(scenario_)[who].per_million_seconds > 0;
    if (!can_mine || std::ranges::find(miners_, who) != miners_.end()) return can_mine;
    miners_.push_back(who);
    did_all_mine_ = engine_.is_mining();
    if (!did_all_mine_) engine_.switch_miner(who, true);
    return true;
}

void UserActions::mined(ParticipantId who) {
    if (std::erase(miners_, who) > 0 && !engine_.is_mining()) engine_.stop_miner(who);
}

void UserActions::keep_mining() {
    std::erase_if(miners_, [&](ParticipantId who) { return !engine_.is_running(who); });
    const bool do_all_mine = engine_.is_mining();
    if (did_all_mine_ && !do_all_mine)
        for (const ParticipantId who : miners_) engine_.switch_miner(who, true);
    did_all_mine_ = do_all_mine;
}

}  // namespace bezant::sim
