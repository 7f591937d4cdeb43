// SPDX-License-Identifier: Apache-2.0
#include "core/participant/peers/service.hpp"

#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

void renew_quotas(const Turn& turn, Peer& peer) {
    const Duration since = turn.now - peer.quotas_renewed_at;
    if (since >= Duration{} && since < quota_period) return;
    peer.quotas_renewed_at = turn.now;
    peer.headers_served = peer.blocks_served = peer.unasked_blocks = 0;
    peer.unconnected = peer.floors_heard = 0;
}

std::uint64_t served_max(const ParticipantState& self) {
    return service_slack + service_factor * (std::uint64_t{self.chain.greatest_height().value} + 1);
}

bool may_be_served_block(Turn& turn, Peer& peer, BlockIndex block) {
    if (!turn.self.chain.is_connected(block)) {
        penalise(turn, peer, Misconduct::unexpected_message);
        return false;
    }
    renew_quotas(turn, peer);
    if (++peer.blocks_served <= served_max(turn.self)) return true;
    penalise(turn, peer, Misconduct::flooding);
    return false;
}

bool is_deeper_than(const ParticipantState& self, BlockIndex block, std::uint32_t depth) {
    return self.archive.blocks()[block].height.value + std::uint64_t{depth} <
           self.chain.height().value;
}

}  // namespace bezant
