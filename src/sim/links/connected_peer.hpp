// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/observer.hpp"

namespace bezant::sim {

/// A peer that a participant has an open connection with.
struct ConnectedPeer {
    ParticipantId who = 0;
    bool outbound = false;  ///< the participant dialled this peer

    friend bool operator==(const ConnectedPeer&, const ConnectedPeer&) = default;
};

}  // namespace bezant::sim
