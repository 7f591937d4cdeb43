// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "core/base/time.hpp"
#include "core/rules/roster.hpp"

namespace bezant {

/// What an operator should know for as long as it lasts (docs/node-reference.md, "Conditions"). The
/// most urgent kinds come first.
enum class ConditionKind : std::uint8_t {
    stalled,        ///< the node has a StallReason; on a mined network, it is not up to date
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
    // The rest are notes: payments go on, and nothing has to be done.
    absent_signers,  ///< these do not answer, and others may still fail
    undone_blocks,   ///< these have blocks that a forced handover of this chain has undone
    silent_server,   ///< the nodes of these run, but their servers of wallets do not answer
    own_address,     ///< others reach this machine's server, but it cannot do so itself
    untried,         ///< no other machine has tried this one's public address
    only_copy,       ///< no admitted machine has this lone signer's blocks; these are off or behind
    lone_signer,
};

/// Whether a condition stops or endangers payments now.
[[nodiscard]] constexpr bool is_problem(ConditionKind kind) {
    return kind < ConditionKind::absent_signers;
}

struct Condition {
    ConditionKind kind{};
    std::vector<MachineId> machines{};
    Duration clock_ahead{};  ///< for the kind `clock`
};

}  // namespace bezant
