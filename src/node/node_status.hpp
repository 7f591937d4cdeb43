// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/participant/participant.hpp"
#include "core/participant/signing/signed_chain.hpp"

namespace bezant::node {

/// Whether a node has the network's newest block, or why it may not (docs/node-reference.md).
enum class NodeState : std::uint8_t {
    up_to_date,
    catching_up,
    alone,
    old_tip,
    clock_differs,
    stopped
};

inline constexpr auto node_state_names = std::to_array<std::string_view>(
    {"up_to_date", "catching_up", "alone", "old_tip", "clock_differs", "stopped"});

[[nodiscard]] inline std::string_view to_text(NodeState state) {
    return node_state_names.at(static_cast<std::size_t>(state));
}

/// What it means for a node to have no peer.
enum class NodeRole : std::uint8_t {
    member,     ///< it may lack blocks, but mines
    newcomer,   ///< it has never had the network's chain, and does not mine
    only_node,  ///< its operator says that no other node makes blocks, so it lacks none
};

struct NodeStatus {
    NodeState state = NodeState::up_to_date;
    std::string advice{};  ///< what is wrong and what to do; empty if all is well
    bool needs_operator = false;
    /// Whether the advice is about blocks of its own chain that are ahead of its clock.
    bool has_early_blocks = false;
    SigningStop stop = SigningStop::none;
    StallReason stall_reason = StallReason::none;
    bool is_disputed = false;  ///< see Disputes::has_second_chain

    /// Whether blocks are not signed, but those that the node has are not in doubt.
    [[nodiscard]] bool only_waits() const { return stop >= SigningStop::split; }
};

[[nodiscard]] std::string_view to_text(SigningStop stop);
[[nodiscard]] std::string_view to_text(WayOut way);

/// What status_of returns on a signed network.
[[nodiscard]] NodeStatus signed_status_of(const Participant& participant, Time now);

/// Derives the status. It reads the newest thousand headers, and all that are ahead of the clock.
[[nodiscard]] NodeStatus status_of(const Participant& participant, const Archive& archive, Time now,
                                   NodeRole role);

}  // namespace bezant::node
