// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "core/participant/handlers/handlers.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/service.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// Returns the newest block of the locator that is on our best chain. Genesis always is.
BlockIndex last_shared(const ParticipantState& self, const GetHeaders& request) {
    const LocalChain& chain = self.chain;
    const auto beyond = request.beyond ? self.archive.blocks().find(*request.beyond) : std::nullopt;
    if (beyond && chain.is_on_best_chain(*beyond)) return *beyond;
    const auto shared = std::ranges::find_if(
        request.locator, [&](BlockIndex block) { return chain.is_on_best_chain(block); });
    return shared == request.locator.end() ? genesis_index : *shared;
}

/// Returns headers of the best chain above this height, oldest first, as many as fit in a message.
std::vector<BlockIndex> headers_above(const ParticipantState& self, Height height) {
    const std::size_t above = self.chain.height().value - height.value;
    const std::size_t count = std::min(above, headers_per_message_max);
    std::vector<BlockIndex> headers(count);
    BlockIndex block =
        self.chain.block_at(Height{height.value + static_cast<std::uint32_t>(count)});
    for (std::size_t i = count; i-- > 0; block = self.archive.blocks()[block].parent)
        headers[i] = block;
    return headers;
}

}  // namespace

// Only headers of valid blocks are sent, so that the peer can fetch their bodies from us, too.
// There is always an answer, even if it is empty.
void on_message(Turn& turn, Peer& peer, const GetHeaders& request) {
    const ParticipantState& self = turn.self;
    if (request.locator.size() + (request.beyond ? 1 : 0) > locator_entries_max)
        return penalise(turn, peer, Misconduct::too_large_message);
    charge_useless_message(turn, peer);
    const BlockTree& blocks = self.archive.blocks();
    const BlockIndex shared = last_shared(self, request);
    std::vector<BlockIndex> headers = headers_above(self, blocks[shared].height);
    renew_quotas(turn, peer);
    peer.headers_served += headers.size() + 1;
    if (peer.headers_served > served_max(self)) return penalise(turn, peer, Misconduct::flooding);
    if (!headers.empty()) peer.told_branches.add(headers.back(), blocks);
    turn.send(peer, Headers{.headers = std::move(headers)});
}

}  // namespace bezant
