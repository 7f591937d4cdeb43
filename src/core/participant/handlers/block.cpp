// SPDX-License-Identifier: Apache-2.0
#include "core/ledger/codec.hpp"
#include "core/participant/blocks/block_intake.hpp"
#include "core/participant/blocks/block_sync.hpp"
#include "core/participant/blocks/header_intake.hpp"
#include "core/participant/handlers/handlers.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// Whether to accept a block that was not requested, and whose header is kept. It must have as much
/// work as the tip, so that a peer cannot keep us busy with old or easy blocks. And it must connect
/// at once, so that it takes no room from requested blocks.
bool is_welcome(Turn& turn, Peer& peer, BlockIndex block) {
    const ParticipantState& self = turn.self;
    const BlockTree& blocks = self.archive.blocks();
    if (!self.chain.has_body(block) && blocks[block].work >= blocks[self.chain.tip()].work &&
        connects(self, block))
        return true;
    penalise(turn, peer, Misconduct::unrequested_data);
    return false;
}

/// Whether to check the block, whose header is kept: it is new, and was requested or is welcome.
bool is_wanted(Turn& turn, Peer& peer, BlockIndex block) {
    ParticipantState& self = turn.self;
    const bool asked = peer.blocks_asked.close(block, turn.now);
    self.block_requests.release(block, peer.id);
    if (!asked && !is_welcome(turn, peer, block)) return false;
    if (!self.chain.has_body(block)) return true;
    ask_for_bodies(turn);
    return false;
}

std::size_t body_bytes(const Block& block) {
    std::size_t bytes = 0;
    for (const Transaction& transaction : block.transactions) bytes += encoded_size(transaction);
    return bytes;
}

/// Whether there is room for a body of this size. A body that must wait and has no room is dropped
/// and requested again.
bool fits(Turn& turn, BlockIndex block, std::size_t bytes) {
    if (connects(turn.self, block) || has_room_for(turn.self, bytes)) return true;
    ask_for_bodies(turn);
    return false;
}

/// Returns the block if its header was kept before, or is kept now.
std::optional<BlockIndex> kept_header(Turn& turn, Peer& peer, const BlockHeader& header) {
    const auto known = turn.self.archive.blocks().find(block_hash(header));
    if (known && turn.self.chain.has_header(*known)) return known;
    return keep_header(turn, peer, header);
}

/// Handles a block whose header is not kept. Blocks are only requested after their header was kept,
/// so this one was not.
void refuse_unrequested_block(Turn& turn, Peer& peer) {
    if (!peer.dropped) penalise(turn, peer, Misconduct::unrequested_data);
}

}  // namespace

void on_message(Turn& turn, Peer& peer, const BlockMessage& message) {
    const BlockIndex block = message.block;
    if (!turn.self.chain.has_header(block) && !keep_header(turn, peer, block))
        return refuse_unrequested_block(turn, peer);
    if (!is_wanted(turn, peer, block)) return;
    if (fits(turn, block, turn.self.archive.body_bytes(block))) process_block(turn, peer, block);
}

void on_message(Turn& turn, Peer& peer, const NewBlock& message) {
    const auto block = kept_header(turn, peer, message.block->header);
    if (!block) return refuse_unrequested_block(turn, peer);
    if (!is_wanted(turn, peer, *block)) return;
    if (!fits(turn, *block, body_bytes(*message.block))) return;
    if (auto added = turn.self.archive.add_block(*message.block, message.found.get()); !added)
        return refuse_body(turn, peer, *block, std::move(added).error());
    process_block(turn, peer, *block);
}

}  // namespace bezant
