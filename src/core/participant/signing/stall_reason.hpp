// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

namespace bezant {

/// What getsigninginfo calls the `stop` (docs/node-reference.md, "Stops"). Programs rely on these.
enum class SigningStop : std::uint8_t {
    none,
    conflict,
    other_signers,
    missing_blocks,
    split,
    no_record,
    unknown_vote,
    restored,
    waiting,
};

/// Exactly why a signed chain does not grow here, or this key does not sign. If several apply, the
/// first one counts, because it must be mended first.
enum class StallReason : std::uint8_t {
    none,
    conflict,
    settled_conflict,  ///< peers have signers that tolerate it, and go on
    fetching,          ///< a peer is being asked for missing blocks
    lost_consent,      ///< the record has accepted an epoch for which the node has no consent
    other_signers,     ///< after a start, a peer follows a forced handover that the record lacks
    lost_blocks,       ///< no peer offers the missing blocks
    no_peer,
    no_known_peer,  ///< a lone signer has not heard the peer that it awaits after a start
    listening,      ///< peers still have time to show later blocks
    no_record,
    unknown_vote,
    restored,  ///< the key's files were restored or copied
    split,
    absent_signers,   ///< payments wait for keys that are not known to run
    stopped_signers,  ///< payments wait for keys that run
};

/// The mildest step that an operator can take against a stall.
enum class WayOut : std::uint8_t {
    none,
    wait,
    connect,  ///< start the other nodes, connect them, and follow their advice
    resume,
    accept,
    refetch,  ///< accept the present invitation, and so fetch the chain anew
    force,
};

[[nodiscard]] constexpr WayOut way_out_of(StallReason stall_reason) {
    switch (stall_reason) {
        case StallReason::none:
            return WayOut::none;
        case StallReason::conflict:
            return WayOut::force;
        case StallReason::settled_conflict:
            return WayOut::refetch;
        case StallReason::lost_consent:
        case StallReason::other_signers:
            return WayOut::accept;
        case StallReason::fetching:
        case StallReason::listening:
            return WayOut::wait;
        case StallReason::no_record:
        case StallReason::unknown_vote:
        case StallReason::restored:
            return WayOut::resume;
        case StallReason::lost_blocks:
        case StallReason::no_known_peer:
        case StallReason::no_peer:
        case StallReason::split:
        case StallReason::absent_signers:
        case StallReason::stopped_signers:
            break;
    }
    return WayOut::connect;
}

/// Returns what is left if the nodes that the operator was to connect are gone for good, or, for
/// the ways `accept`, if the club has not agreed on that handover.
[[nodiscard]] constexpr WayOut last_resort_of(StallReason stall_reason) {
    using enum StallReason;
    if (stall_reason == no_known_peer || stall_reason == lost_consent ||
        stall_reason == other_signers)
        return WayOut::resume;
    const bool may_be_lost = stall_reason == lost_blocks || stall_reason == no_peer ||
                             stall_reason == split || stall_reason == absent_signers;
    return may_be_lost ? WayOut::force : WayOut::none;
}

}  // namespace bezant
