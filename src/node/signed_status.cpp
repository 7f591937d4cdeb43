// SPDX-License-Identifier: Apache-2.0
// The state of a node on a signed network.
#include <fmt/format.h>

#include "node/node_status.hpp"
#include "node/signed_advice.hpp"

namespace bezant::node {

namespace {

NodeState state_of(SigningStop stop, StallReason stall_reason) {
    if (stop == SigningStop::missing_blocks) return NodeState::catching_up;
    if (stop != SigningStop::none && stop != SigningStop::waiting) return NodeState::stopped;
    if (stall_reason == StallReason::listening) return NodeState::catching_up;
    if (stall_reason == StallReason::no_peer || stall_reason == StallReason::no_known_peer)
        return NodeState::alone;
    return stop == SigningStop::none ? NodeState::up_to_date : NodeState::stopped;
}

/// Returns the advice on a second chain, unless that on the stall has it.
std::string advice_on_dispute(const SignedChain& chain, Time now) {
    const auto lost = chain.recovery().lost_epoch();
    if (lost && chain.peers().follow(*lost) && !chain.recovery().is_returning()) return {};
    for (const Condition& each : chain.conditions(now))
        if (each.kind == ConditionKind::other_signers || each.kind == ConditionKind::old_signers)
            return advice_on(each, chain, now);
    return {};
}

}  // namespace

std::string_view to_text(SigningStop stop) {
    constexpr std::array names{"none",           "conflict", "other_signers",
                               "missing_blocks", "split",    "no_record",
                               "unknown_vote",   "restored", "waiting"};
    return names.at(static_cast<std::size_t>(stop));
}

std::string_view to_text(WayOut way) {
    constexpr std::array names{"none", "wait", "connect", "resume", "accept", "refetch", "force"};
    return names.at(static_cast<std::size_t>(way));
}

NodeStatus signed_status_of(const Participant& participant, Time now) {
    const SignedChain& chain = *participant.signed_chain();
    NodeStatus status{.stop = chain.stop(now),
                      .stall_reason = chain.stall_reason(now),
                      .is_disputed = chain.disputes().has_second_chain()};
    status.state = state_of(status.stop, status.stall_reason);
    if (status.state == NodeState::alone) status.stop = SigningStop::none;
    status.needs_operator =
        status.state != NodeState::up_to_date &&
        (status.stop != SigningStop::none || status.stall_reason != StallReason::listening);
    status.advice = advice_on(status.stall_reason, chain);
    // To accept what the club has agreed on is milder than anything else, so it comes first.
    if (const std::string dispute = status.is_disputed ? advice_on_dispute(chain, now) : "";
        !dispute.empty())
        status.advice = status.advice.empty()
                            ? dispute
                            : fmt::format("{}. Besides, {}", dispute, status.advice);
    return status;
}

}  // namespace bezant::node
