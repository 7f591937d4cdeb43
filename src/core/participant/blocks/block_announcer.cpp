// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/block_announcer.hpp"

#include <algorithm>
#include <optional>
#include <vector>

#include "core/participant/participant_state.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// Whether the tip is older than the usual time for headers_announced_max blocks.
bool is_old(const Turn& turn, const BlockNode& tip) {
    const std::int64_t interval = turn.self.archive.parameters().block_interval_seconds;
    const std::int64_t age = unix_seconds(turn.now) - std::int64_t{tip.header.time};
    return age > interval * static_cast<std::int64_t>(headers_announced_max);
}

bool is_far_behind(const Turn& turn) {
    const BlockTree& blocks = turn.self.archive.blocks();
    const BlockNode& tip = blocks[turn.self.chain.tip()];
    const Height best = blocks[turn.self.chain.best_header()].height;
    return best.value > tip.height.value + headers_announced_max && is_old(turn, tip);
}

/// Counts the blocks up to the tip that the peer seems to lack.
std::uint32_t count_lacked(const Peer& peer, BlockIndex tip, const BlockTree& blocks) {
    const Height theirs = blocks[peer.known_branches.last_shared(tip, blocks)].height;
    const Height told = blocks[peer.told_branches.last_shared(tip, blocks)].height;
    return blocks[tip].height.value - std::max(theirs, told).value;
}

/// Returns the headers from the first missing one to the tip; only the tip if there are many.
std::vector<BlockIndex> last_headers(BlockIndex tip, std::uint32_t lacked,
                                     const BlockTree& blocks) {
    if (lacked > headers_announced_max) return {tip};
    std::vector<BlockIndex> headers;
    for (BlockIndex block = tip; headers.size() < lacked; block = blocks[block].parent)
        headers.push_back(block);
    std::ranges::reverse(headers);
    return headers;
}

/// The tip in compact form, made when the first peer needs it.
class CompactTip {
public:
    explicit CompactTip(ParticipantState& self) : self_(self) {}

    const CompactBlock& message() {
        if (!message_)
            message_ =
                make_compact_block(self_.archive, self_.chain.tip(), self_.draw_public_nonce());
        return *message_;
    }

private:
    ParticipantState& self_;
    std::optional<CompactBlock> message_;
};

void send_tip(Turn& turn) {
    ParticipantState& self = turn.self;
    const BlockTree& blocks = self.archive.blocks();
    const BlockIndex tip = self.chain.tip();
    CompactTip compact{self};
    const bool sends_compact = self.options.block_relay == BlockRelay::compact;
    for (Peer& peer : self.peers.greeted()) {
        const std::uint32_t lacked = count_lacked(peer, tip, blocks);
        if (lacked == 0) continue;
        peer.told_branches.add(tip, blocks);
        // A peer that did not keep the headers before this one asks for all of them again.
        peer.headers_served = 0;
        if (sends_compact && peer.wants_unasked && lacked == 1) {
            turn.send(peer, compact.message());
        } else {
            turn.send(peer, Headers{.headers = last_headers(tip, lacked, blocks)});
        }
    }
}

}  // namespace

void broadcast_tip(Turn& turn) {
    turn.self.tip_held_back = is_far_behind(turn);
    if (!turn.self.tip_held_back) send_tip(turn);
}

void broadcast_held_tip(Turn& turn) {
    ParticipantState& self = turn.self;
    if (!self.tip_held_back || (self.block_requests.is_asking() && is_far_behind(turn))) return;
    self.tip_held_back = false;
    send_tip(turn);
}

}  // namespace bezant
