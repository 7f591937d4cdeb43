// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/user_actions.hpp"

#include <algorithm>

#include "sim/mining/hash_rate.hpp"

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
        if (action.kind == ActionKind::pay)
            host_.load().skipped(PaymentSource::user, Unpaid::no_payer);
        return;
    }
    switch (action.kind) {
        case ActionKind::pay:
            return host_.pay(PaymentSource::user, who, action.payee,
                             {.amount = action.amount, .fee = action.fee},
                             engine_.timeline().now());
        case ActionKind::mine:
            mine(who);
    }
}

bool UserActions::mine(ParticipantId who) {
    const bool can_mine = hash_rates(scenario_)[who].per_million_seconds > 0;
    if (!can_mine || std::ranges::find(miners_, who) != miners_.end()) return can_mine;
    miners_.push_back(who);
    did_all_mine_ = engine_.is_mining();
    if (!did_all_mine_) engine_.switch_miner(who, true);
    return true;
}

void UserActions::mined(ParticipantId who) {
    if (std::erase(miners_, who) > 0 && !engine_.is_mining()) engine_.switch_miner(who, false);
}

void UserActions::keep_mining() {
    std::erase_if(miners_, [&](ParticipantId who) { return !engine_.is_running(who); });
    const bool do_all_mine = engine_.is_mining();
    if (did_all_mine_ && !do_all_mine)
        for (const ParticipantId who : miners_) engine_.switch_miner(who, true);
    did_all_mine_ = do_all_mine;
}

}  // namespace bezant::sim
