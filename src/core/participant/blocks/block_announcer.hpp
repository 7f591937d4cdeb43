// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace bezant {

class Turn;

/// Broadcasts the new tip's header to all peers that seem to lack it. A peer that lacks only a few
/// blocks gets their headers, too; one that lacks only the tip may get it in compact form. An old
/// tip far behind the best header is held back, because we are still catching up. A tip that was
/// found just now always leaves at once, so that nobody can delay it by showing us a longer chain.
void broadcast_tip(Turn& turn);

/// Broadcasts a tip that was held back, once we are no longer catching up: because the longer chain
/// is invalid, or no peer sends its bodies. Called at the end of every event.
void broadcast_held_tip(Turn& turn);

}  // namespace bezant
