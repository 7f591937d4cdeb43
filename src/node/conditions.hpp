// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <string>
#include <vector>

#include "node/node_status.hpp"

namespace bezant::node {

/// Programs rely on these. They are in the order of ConditionKind.
inline constexpr auto condition_names = std::to_array<std::string_view>(
    {"stalled",    "no_quorum",      "no_server",     "other_signers", "old_signers",
     "copied_key", "no_spare",       "few_signers",   "single_point",  "unlinked",
     "no_page",    "single_server",  "copy",          "disk",          "clock",
     "flood",      "absent_signers", "undone_blocks", "silent_server", "own_address",
     "untried",    "only_copy",      "lone_signer"});
static_assert(condition_names.size() == static_cast<std::size_t>(ConditionKind::lone_signer) + 1);

/// A condition with its words.
struct StandingCondition {
    ConditionKind kind{};
    std::vector<MachineId> machines{};
    std::string advice{};

    [[nodiscard]] std::string_view name() const {
        return condition_names.at(static_cast<std::size_t>(kind));
    }
};

/// What the folder of `--copy` is worth if the node's disk dies now.
enum class CopyState : std::uint8_t {
    none,  ///< there is no such folder, or it lacks blocks
    on_same_disk,
    current,
};

struct DiskFaults {
    bool is_low = false;  ///< the disk of the node's data or of its key is nearly full
    std::string copy{};   ///< the advice on its second copy of the blocks, if that fails
    CopyState copy_state = CopyState::none;
};

/// Returns the list that `bezant status`, the log, the explorer, /health and the metrics show. The
/// participant of a signed network has been told of the disk.
[[nodiscard]] std::vector<StandingCondition> conditions_of(const Participant& participant,
                                                           const NodeStatus& status, Time now,
                                                           const DiskFaults& disks);

/// Returns a line for the log: the epoch, who is reachable, and what is pending.
[[nodiscard]] std::string summary_of_signers(const SignedChain& chain);

}  // namespace bezant::node
