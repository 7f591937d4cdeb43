// SPDX-License-Identifier: Apache-2.0
// What the operator of a node on a signed network is told.
#include <fmt/format.h>

#include "node/node_status.hpp"

namespace bezant::node {

namespace {

constexpr std::string_view warning_of_other_signers =
    "a peer follows signers that were not accepted here: only if your club has announced a forced "
    "handover, run 'bezant signers accept' with its link";

/// Returns the last resort, as the end of a sentence.
std::string_view way_to_force(const SignedChain& chain) {
    return chain.epochs().handovers().size() < handovers_max
               ? "run 'bezant signers force'"
               : "create a new network, because this chain has had all its handovers";
}

std::string advice_on_conflict(const SignedChain& chain, bool is_settled) {
    const Equivocation& conflict = chain.certified().proof().value().conflict;
    return fmt::format(
        "{}, so no further block counts{}",
        conflict_text(chain.epochs().culprits_of(conflict), conflict),
        is_settled
            ? " here. The other nodes go on with later signers: stop this node, move store and "
              "conflict.bzc out of its data folder, and start it again"
            : fmt::format(". The proof is conflict.bzc in the data folder. All must accept one "
                          "history: on a node that has it, {}",
                          way_to_force(chain)));
}

/// A key that has left the present epoch cannot tell whether the club has signed blocks elsewhere.
std::string advice_on_lost_blocks(const SignedChain& chain) {
    return fmt::format(
        "{}. Only if none is left, {}",
        chain.recovery().lost_epoch() && !chain.recovery().has_proof_of_later_blocks()
            ? "this key has accepted a forced handover, so this node may lack "
              "signed blocks: start and connect a node that has the club's chain"
            : "this node lacks signed blocks: start and connect a node that has them",
        way_to_force(chain));
}

/// Returns how the key can sign with the present signers again, as the end of a sentence.
std::string way_to_resume(const SignedChain& chain) {
    if (chain.recovery().check_resume()) return "run 'bezant signers resume'";
    if (chain.recovery().is_behind()) return "note that " + advice_on_lost_blocks(chain);
    return "let each peer with other signers withdraw, or ban it with 'bezant rpc setban'. Then "
           "run 'bezant signers resume'";
}

std::string advice_on_lost_consent(const SignedChain& chain) {
    const auto epoch = chain.recovery().lost_epoch();
    if (!epoch) return "this key has once left these signers: " + way_to_resume(chain);
    return fmt::format(
        "this key has accepted a forced handover that the node has lost: connect a node that "
        "follows it, and run 'bezant signers accept {}'. If you have withdrawn it, {}{}",
        epoch_name(*epoch), way_to_resume(chain),
        chain.recovery().has_sealed_in_lost_epoch()
            ? ", which gives up the blocks that this key has signed since the handover"
            : "");
}

std::string advice_without_peers(const SignedChain& chain) {
    return fmt::format(
        "no peer is connected, so payments wait for {}: the log says why connections fail; "
        "--connect "
        "names a node to dial. {}",
        short_keys(chain.awaited()),
        chain.voter().key()
            ? fmt::format("Only if those signers are lost for good, {}", way_to_force(chain))
            : "This node does not sign; if that key is yours, start it with --sign and the key's "
              "file");
}

std::string advice_on_split(const SignedChain& chain) {
    return fmt::format(
        "{} for one height: start all signers, and follow the advice of each. Only if neither "
        "block gets a quorum then, {}",
        chain.certified().has_rounds()
            ? "signers have voted for two blocks"
            : fmt::format("the proposer {} has made two proposals",
                          short_keys({chain.epochs().current().signers.front()})),
        way_to_force(chain));
}

std::string advice_on(StallReason stall_reason, const SignedChain& chain) {
    switch (stall_reason) {
        case StallReason::none:
            break;
        case StallReason::conflict:
        case StallReason::settled_conflict:
            return advice_on_conflict(chain, stall_reason == StallReason::settled_conflict);
        case StallReason::fetching:
            return "this node is fetching signed blocks: wait";
        case StallReason::lost_consent:
            return advice_on_lost_consent(chain);
        case StallReason::other_signers:
            return fmt::format("this key does not sign, because {}. If the club has not, {}",
                               warning_of_other_signers, way_to_resume(chain));
        case StallReason::lost_blocks:
            return advice_on_lost_blocks(chain);
        case StallReason::no_peer:
            return advice_without_peers(chain);
        case StallReason::no_known_peer:
            return "this signer waits for a named peer, or one that it has had, which may have "
                   "later "
                   "blocks: start or connect one. If this node is not from a backup, or no other "
                   "is "
                   "left, run 'bezant signers resume', which forgets those peers";
        case StallReason::listening:
            return "this signer has just started, and gives other nodes a few seconds to show "
                   "later blocks: wait";
        case StallReason::no_record:
            return "this key does not sign, because its record of votes was missing. Make sure "
                   "that it runs nowhere else, connect to the other nodes, and run 'bezant signers "
                   "resume'";
        case StallReason::unknown_vote:
            return "this key does not sign, because it has a vote that its record lacked: it is "
                   "from a backup, or runs on two machines. Delete any other copy, connect to the "
                   "other nodes, and run 'bezant signers resume'";
        case StallReason::split:
            return advice_on_split(chain);
        case StallReason::absent_signers:
            return fmt::format(
                "payments wait for the signature of {}: their nodes must run {}with --sign, be "
                "connected, and have accepted any forced handover. Only if they are lost for good, "
                "{}",
                short_keys(chain.awaited()), chain.certified().has_rounds() ? "this release " : "",
                way_to_force(chain));
        case StallReason::stopped_signers:
            return fmt::format(
                "payments wait for the signature of {}, although enough signers are connected: "
                "wake "
                "any that sleeps, and follow the advice of 'bezant signers show' on their nodes",
                short_keys(chain.awaited()));
    }
    return {};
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

NodeState state_of(SigningStop stop, StallReason stall_reason) {
    if (stop == SigningStop::missing_blocks) return NodeState::catching_up;
    if (stop != SigningStop::none && stop != SigningStop::waiting) return NodeState::stopped;
    if (stall_reason == StallReason::listening) return NodeState::catching_up;
    if (stall_reason == StallReason::no_peer || stall_reason == StallReason::no_known_peer)
        return NodeState::alone;
    return stop == SigningStop::none ? NodeState::up_to_date : NodeState::stopped;
}

}  // namespace

std::string_view to_text(SigningStop stop) {
    constexpr std::array names{"none",  "conflict",  "other_signers", "missing_blocks",
                               "split", "no_record", "unknown_vote",  "waiting"};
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
                      .is_disputed = chain.peers().follow_other_signers(),
                      .signers = summary_of_signers(chain)};
    status.state = state_of(status.stop, status.stall_reason);
    if (status.state == NodeState::alone) status.stop = SigningStop::none;
    status.needs_operator =
        status.state != NodeState::up_to_date &&
        (status.stop != SigningStop::none || status.stall_reason != StallReason::listening);
    status.advice = advice_on(status.stall_reason, chain);
    status.held_payments = chain.floods().held();
    // Whatever it is run for, `resume` ends a suspension, too.
    if (chain.voter().is_suspended() && last_resort_of(status.stall_reason) == WayOut::resume)
        status.advice +=
            ". This key's record was missing or old, so first make sure that it runs nowhere else";
    if (!chain.voter().key() && status.stall_reason == StallReason::absent_signers)
        status.advice += ". This node itself runs without --sign";
    // To accept what the club has agreed on is milder than anything else, so it comes first.
    const auto lost = chain.recovery().lost_epoch();
    const bool is_explained =
        status.stall_reason == StallReason::other_signers || (lost && chain.peers().follow(*lost));
    if (status.is_disputed && !is_explained) {
        status.advice =
            fmt::format("{}. {}{}", warning_of_other_signers,
                        status.advice.empty() ? "Until then this node goes on with the old signers"
                                              : "Otherwise: ",
                        status.advice);
    }
    return status;
}

}  // namespace bezant::node
