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
    waiting,
};

/// Exactly why a signed chain does not grow here, or this key does not sign. If several apply, the
/// first one counts, because it must be mended first.
enum class Hindrance : std::uint8_t {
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
    split,
    absent_signers,   ///< payments wait for keys that are not known to run
    stopped_signers,  ///< payments wait for keys that run
};

/// The mildest step that an operator can take against a hindrance.
enum class WayOut : std::uint8_t {
    none,
    wait,
    connect,  ///< start the other nodes, connect them, and follow their advice
    resume,
    accept,
    refetch,  ///< move the store and the proof away, and fetch the chain anew
    force,
};

[[nodiscard]] constexpr WayOut way_out_of(Hindrance hindrance) {
    switch (hindrance) {
        case Hindrance::none:
            return WayOut::none;
        case Hindrance::conflict:
            return WayOut::force;
        case Hindrance::settled_conflict:
            return WayOut::refetch;
        case Hindrance::lost_consent:
        case Hindrance::other_signers:
            return WayOut::accept;
        case Hindrance::fetching:
        case Hindrance::listening:
            return WayOut::wait;
        case Hindrance::no_record:
        case Hindrance::unknown_vote:
            return WayOut::resume;
        case Hindrance::lost_blocks:
        case Hindrance::no_known_peer:
        case Hindrance::no_peer:
        case Hindrance::split:
        case Hindrance::absent_signers:
        case Hindrance::stopped_signers:
            break;
    }
    return WayOut::connect;
}

/// Returns what is left if the nodes that the operator was to connect are gone for good, or, for
/// the ways `accept`, if the club has not agreed on that handover.
[[nodiscard]] constexpr WayOut last_resort_of(Hindrance hindrance) {
    using enum Hindrance;
    if (hindrance == no_known_peer || hindrance == lost_consent || hindrance == other_signers)
        return WayOut::resume;
    const bool may_be_lost = hindrance == lost_blocks || hindrance == no_peer ||
                             hindrance == split || hindrance == absent_signers;
    return may_be_lost ? WayOut::force : WayOut::none;
}

}  // namespace bezant
