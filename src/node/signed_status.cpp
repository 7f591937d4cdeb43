// SPDX-License-Identifier: Apache-2.0
// What the operator of a node on a signed network is told.
#include <fmt/format.h>

#include "node/node_status.hpp"

namespace bezant::node {

namespace {

constexpr std::string_view advice_to_accept =
    "a peer follows signers that were not accepted here: only if your club has announced a forced "
    "handover, run 'bezant signers accept' with its link";

std::string advice_on_stop(SigningStop stop, const SignedChain& chain) {
    switch (stop) {
        case SigningStop::none:
            break;
        case SigningStop::conflict: {
            const Equivocation& conflict = chain.proof().value().conflict;
            return conflict_text(chain.epochs().culprits_of(conflict), conflict) +
                   ", so no further block counts. The proof is conflict.bzc in the data folder. "
                   "A member whose node has the history to be kept runs 'bezant signers force', "
                   "and all others accept that";
        }
        case SigningStop::other_signers:
            return fmt::format("{}. Until then this node goes on with the old signers",
                               advice_to_accept);
        case SigningStop::missing_blocks:
            return "this node lacks signed blocks: let it fetch them from a node that has them. If "
                   "none is left, 'bezant signers force' goes on without them";
        case SigningStop::split:
            return fmt::format(
                "the proposer {} has made two proposals for one height. If neither gets a quorum "
                "while all signers run, use 'bezant signers force'",
                short_keys({chain.epochs().current().signers.front()}));
        case SigningStop::no_record:
            return "this key does not sign, because its record of votes was missing. Make sure "
                   "that it runs nowhere else, connect to the other nodes, and run 'bezant signers "
                   "resume'";
        case SigningStop::unknown_vote:
            return "this key does not sign, because it has a vote that its record lacked: it is "
                   "from a backup, or runs on two machines. Delete any other copy, connect to the "
                   "other nodes, and run 'bezant signers resume'";
        case SigningStop::waiting:
            return fmt::format(
                "payments wait for the signature of {}{}", short_keys(chain.awaited()),
                chain.has_peer_with_other_signers()
                    ? fmt::format(", but {}", advice_to_accept)
                    : ": their nodes must run with --sign, be connected, and have accepted any "
                      "forced handover. If they are lost for good, use 'bezant signers force'");
    }
    return {};
}

}  // namespace

std::string_view to_text(SigningStop stop) {
    constexpr std::array names{"none",  "conflict",  "other_signers", "missing_blocks",
                               "split", "no_record", "unknown_vote",  "waiting"};
    return names.at(static_cast<std::size_t>(stop));
}

NodeStatus signed_status_of(const Participant& participant, Time now, NodeRole role) {
    const SignedChain& chain = *participant.signed_chain();
    const SigningStop stop = chain.stop(now);
    NodeStatus status{.state = NodeState::stopped,
                      .advice = advice_on_stop(stop, chain),
                      .needs_operator = true,
                      .stop = stop};
    if (stop == SigningStop::missing_blocks) status.state = NodeState::catching_up;
    if (stop != SigningStop::none && stop != SigningStop::waiting) return status;
    if (chain.signs_alone() && role == NodeRole::newcomer) {
        return {
            NodeState::alone,
            "this signer waits for a named peer, which may have later blocks: start one, or start "
            "this node with --only-node",
            true};
    }
    if (participant.has_peers() || chain.signs_alone())
        return stop == SigningStop::none ? NodeStatus{} : status;
    return {NodeState::alone,
            fmt::format("no peer is connected, so payments wait for {}: the log says why "
                        "connections fail; --connect names a node to dial",
                        short_keys(chain.awaited())),
            true};
}

}  // namespace bezant::node
