// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "core/participant/participant.hpp"
#include "core/participant/signing/signed_chain.hpp"
#include "node/condition_table.hpp"

namespace bezant::node {

/// What it means for a node to have no peer.
enum class NodeRole : std::uint8_t {
    member,     ///< it may lack blocks, but mines
    newcomer,   ///< it has never had the network's chain, and does not mine
    only_node,  ///< its operator says that no other node makes blocks, so it lacks none
};

struct NodeStatus {
    ConditionKind stall = ConditionKind::none;  ///< the one to mend first
    std::string advice{};  ///< what is wrong and what to do; empty if all is well
    bool needs_operator = false;
    NodeState state = row_of(stall).state;
    SigningStop stop = SigningStop::none;
    bool is_disputed = false;  ///< see Disputes::has_second_chain

    /// Whether blocks are not signed, but those that the node has are not in doubt.
    [[nodiscard]] bool only_waits() const {
        return stop >= SigningStop::split && stop != SigningStop::none;
    }
};

/// Derives the status. It reads the newest thousand headers, and all that are ahead of the clock.
[[nodiscard]] NodeStatus status_of(const Participant& participant, const Archive& archive, Time now,
                                   NodeRole role);

/// A condition with its advice.
struct ConditionReport {
    ConditionKind kind{};
    std::vector<MachineId> machines{};
    std::string advice{};

    [[nodiscard]] std::string_view name() const { return row_of(kind).name; }
};

/// What the folder of `--copy` is worth if the node's disk dies now.
enum class CopyState : std::uint8_t {
    none,  ///< there is no such folder, or it lacks blocks
    on_same_disk,
    current,
};

inline constexpr Duration overload_span = seconds(60);

/// What the node knows of its machine, and its participant does not.
struct LocalFaults {
    bool is_low = false;  ///< the disk of the node's data or of its key is nearly full
    std::string copy{};   ///< the advice on its second copy of the blocks, if that fails
    CopyState copy_state = CopyState::none;
    bool is_overloaded = false;  ///< a wallet was refused as `busy` within `overload_span`
};

/// Returns the list that `bezant status`, the log, the explorer, /health and the metrics show. The
/// participant of a signed network has been told of the disk.
[[nodiscard]] std::vector<ConditionReport> conditions_of(const Participant& participant,
                                                         const NodeStatus& status, Time now,
                                                         const LocalFaults& faults);

}  // namespace bezant::node
