// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "core/base/time.hpp"
#include "core/rules/roster.hpp"

namespace bezant {

/// Everything that a node reports about its health (docs/node-reference.md, "Conditions"). The most
/// urgent kinds come first. node/condition_table.hpp says what follows from each.
enum class ConditionKind : std::uint8_t {
    none,

    // Stalls: the node may lack the newest block, the chain does not grow, or the key does not
    // sign.
    wrong_clock,   ///< mined: the clock differs from the peers' clocks
    early_blocks,  ///< mined: blocks of the own chain are ahead of the clock
    behind,        ///< mined: peers have more blocks, or have not shown their chains yet
    stale_tip,     ///< mined: the tip is old, or peers follow a block that was invalidated here
    conflict,
    settled_conflict,  ///< peers have signers that tolerate the conflict, and go on
    fetching,          ///< a peer is being asked for missing blocks
    lost_consent,      ///< the record has accepted an epoch for which the node has no consent
    held_start,        ///< after a start, a peer follows a forced handover that the record lacks
    lost_blocks,       ///< no peer offers the missing blocks
    no_peer,
    no_known_peer,  ///< a lone signer has not heard the peer that it awaits after a start
    listening,      ///< peers still have time to show later blocks
    no_record,
    unknown_vote,
    restored,  ///< the key's files were restored or copied
    split,
    awaits_absent,   ///< payments wait for keys that are not known to run
    awaits_running,  ///< payments wait for keys that run
    superseded,      ///< a peer follows other signers, and the present ones cannot go on here

    // Other problems: they stop or endanger payments.
    no_quorum,      ///< payments would wait, because these signers do not answer
    no_server,      ///< members cannot pay, because no server works that they can use
    other_signers,  ///< these machines follow a forced handover that was not accepted here
    old_signers,    ///< these show that the signers whom this chain has replaced go on
    copied_key,     ///< the keys of these run twice
    no_spare,       ///< these signers do not answer, and no other may fail
    few_signers,    ///< the list tolerates no failure, although it has several signers
    single_point,   ///< the links between a quorum lead through each of these
    unlinked,       ///< only strangers lead to these signers
    no_page,        ///< this one has the members' page, and is off or silent
    single_server,  ///< members cannot pay without any one of these, although the signers go on
    copy,   ///< this node cannot keep its second copy of the blocks; only the driver knows that
    disk,   ///< these have little room left
    clock,  ///< this one's clock differs from the signers'
    flood,  ///< free payments are held
    overloaded,  ///< this node has lately refused a wallet as busy; only the driver knows that

    // Notes: payments go on, and nothing has to be done.
    absent_signers,  ///< these do not answer, and others may still fail
    undone_blocks,   ///< these have blocks that a forced handover of this chain has undone
    silent_server,   ///< the nodes of these run, but their servers of wallets do not answer
    own_address,     ///< others reach this machine's server, but it cannot do so itself
    untried,         ///< no other machine has tried this one's public address
    only_copy,       ///< no admitted machine has this lone signer's blocks; these are off or behind
    lone_signer,
};

[[nodiscard]] constexpr bool is_stall(ConditionKind kind) {
    return kind != ConditionKind::none && kind < ConditionKind::no_quorum;
}

/// Whether a condition stops or endangers payments now.
[[nodiscard]] constexpr bool is_problem(ConditionKind kind) {
    return kind != ConditionKind::none && kind < ConditionKind::absent_signers;
}

struct Condition {
    ConditionKind kind{};
    std::vector<MachineId> machines{};
    Duration clock_ahead{};  ///< for the kind `clock`
};

}  // namespace bezant
