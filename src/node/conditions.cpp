// SPDX-License-Identifier: Apache-2.0
#include "node/conditions.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "node/signed_advice.hpp"

namespace bezant::node {

std::vector<StandingCondition> conditions_of(const Participant& participant,
                                             const NodeStatus& status, Time now,
                                             const DiskFaults& disks) {
    std::vector<StandingCondition> all;
    if (const SignedChain* const chain = participant.signed_chain()) {
        for (const Condition& each : chain->conditions(now)) {
            const CopyState copy =
                each.kind == ConditionKind::only_copy ? disks.copy_state : CopyState::none;
            if (copy == CopyState::current) continue;
            all.push_back({each.kind, each.machines, advice_on(each, *chain, now)});
            if (copy == CopyState::on_same_disk)
                all.back().advice +=
                    ". The folder of --copy is on this disk, so it helps only if it is synced to "
                    "another place";
        }
        if (!disks.copy.empty()) all.push_back({ConditionKind::copy, {}, disks.copy});
        std::ranges::stable_sort(all, {}, &StandingCondition::kind);
        return all;
    }
    if (status.state != NodeState::up_to_date)
        all.push_back({ConditionKind::stalled, {}, status.advice});
    if (disks.is_low) all.push_back({ConditionKind::disk, {}, advice_on_disk("this machine")});
    return all;
}

std::string summary_of_signers(const SignedChain& chain) {
    const Epoch& epoch = chain.epochs().current();
    const Signers reachable = chain.reachable();
    Signers absent = epoch.signers;
    std::erase_if(absent, [&](const PublicKey& key) { return position_in(reachable, key); });
    std::string text =
        fmt::format("epoch {} has the signers {}; {}; {} more may fail", epoch_name(epoch.id),
                    short_keys(epoch.signers),
                    absent.empty() ? "all answer" : "not reachable: " + short_keys(absent),
                    std::max(chain.failures_tolerated(), 0));
    if (chain.voter().key() && !chain.voter().position()) text += "; this node is not among them";
    if (!chain.handovers().pending().entries().empty())
        text += "; a change is pending, see 'bezant signers show'";
    return text;
}

}  // namespace bezant::node
