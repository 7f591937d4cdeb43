// SPDX-License-Identifier: Apache-2.0
#pragma once

// What each kind of condition means for a node's state, its stop and its way out. Programs rely on
// all names here (docs/node-reference.md, "The state of a node").

#include <array>
#include <span>
#include <string_view>
#include <utility>

#include "core/participant/condition.hpp"

namespace bezant::node {

/// Whether a node has the network's newest block, or why it may not.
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

[[nodiscard]] constexpr std::string_view to_text(NodeState state) {
    return node_state_names.at(std::to_underlying(state));
}

/// Why a signed chain does not grow, or a key does not sign. The gravest comes first.
enum class SigningStop : std::uint8_t {
    conflict,
    other_signers,
    missing_blocks,
    split,
    no_record,
    unknown_vote,
    restored,
    waiting,
    none,
};

[[nodiscard]] constexpr std::string_view to_text(SigningStop stop) {
    constexpr std::array names{"conflict", "other_signers", "missing_blocks",
                               "split",    "no_record",     "unknown_vote",
                               "restored", "waiting",       "none"};
    return names.at(std::to_underlying(stop));
}

/// A step that an operator can take against a stall.
enum class WayOut : std::uint8_t {
    none,
    wait,
    connect,  ///< start the other nodes, connect them, and follow their advice
    resume,
    accept,
    refetch,  ///< accept the present invitation, and so fetch the chain anew
    force,
};

[[nodiscard]] constexpr std::string_view to_text(WayOut way) {
    constexpr std::array names{"none", "wait", "connect", "resume", "accept", "refetch", "force"};
    return names.at(std::to_underlying(way));
}

struct ConditionRow {
    ConditionKind kind;
    std::string_view name;
    NodeState state = NodeState::up_to_date;
    SigningStop stop = SigningStop::none;
    WayOut way_out = WayOut::none;  ///< the mildest step
    /// What is left if the nodes that the operator was to connect are gone for good or, after
    /// `accept`, if the club has not agreed on that handover.
    WayOut last_resort = WayOut::none;
};

inline constexpr auto condition_table = [] {
    using enum ConditionKind;
    using enum NodeState;
    using Stop = SigningStop;
    using Way = WayOut;
    return std::to_array<ConditionRow>({
        {none, ""},
        {wrong_clock, "stalled", clock_differs},
        {early_blocks, "stalled", clock_differs},
        {behind, "stalled", catching_up},
        {stale_tip, "stalled", old_tip},
        {conflict, "stalled", stopped, Stop::conflict, Way::force},
        {settled_conflict, "stalled", stopped, Stop::conflict, Way::refetch},
        {fetching, "stalled", catching_up, Stop::missing_blocks, Way::wait},
        {lost_consent, "stalled", catching_up, Stop::missing_blocks, Way::accept, Way::resume},
        {held_start, "stalled", stopped, Stop::other_signers, Way::accept, Way::resume},
        {lost_blocks, "stalled", catching_up, Stop::missing_blocks, Way::connect, Way::force},
        {no_peer, "stalled", alone, Stop::none, Way::connect, Way::force},
        {no_known_peer, "stalled", alone, Stop::none, Way::connect, Way::resume},
        {listening, "stalled", catching_up, Stop::none, Way::wait},
        {no_record, "stalled", stopped, Stop::no_record, Way::resume},
        {unknown_vote, "stalled", stopped, Stop::unknown_vote, Way::resume},
        {restored, "stalled", stopped, Stop::restored, Way::resume},
        {split, "stalled", stopped, Stop::split, Way::connect, Way::force},
        {awaits_absent, "stalled", stopped, Stop::waiting, Way::connect, Way::force},
        {awaits_running, "stalled", stopped, Stop::waiting, Way::connect},
        {superseded, "stalled", stopped, Stop::other_signers},
        {no_quorum, "no_quorum"},
        {no_server, "no_server"},
        {other_signers, "other_signers"},
        {old_signers, "old_signers"},
        {copied_key, "copied_key"},
        {no_spare, "no_spare"},
        {few_signers, "few_signers"},
        {single_point, "single_point"},
        {unlinked, "unlinked"},
        {no_page, "no_page"},
        {single_server, "single_server"},
        {copy, "copy"},
        {disk, "disk"},
        {clock, "clock"},
        {flood, "flood"},
        {overloaded, "overloaded"},
        {absent_signers, "absent_signers"},
        {undone_blocks, "undone_blocks"},
        {silent_server, "silent_server"},
        {own_address, "own_address"},
        {untried, "untried"},
        {only_copy, "only_copy"},
        {lone_signer, "lone_signer"},
    });
}();

static_assert(
    [] {
        for (std::size_t i = 0; i < condition_table.size(); ++i)
            if (std::to_underlying(condition_table[i].kind) != i) return false;
        return condition_table.back().kind == ConditionKind::lone_signer;
    }(),
    "the table has one row for each kind, in their order");

[[nodiscard]] constexpr const ConditionRow& row_of(ConditionKind kind) {
    return condition_table.at(std::to_underlying(kind));
}

/// Returns the row with the gravest stop, or that of `none` if no stall has a stop.
[[nodiscard]] constexpr ConditionRow gravest_of(std::span<const ConditionKind> stalls) {
    ConditionRow gravest = row_of(ConditionKind::none);
    for (const ConditionKind stall : stalls)
        if (row_of(stall).stop < gravest.stop) gravest = row_of(stall);
    return gravest;
}

}  // namespace bezant::node
