// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/block_intake.hpp"
#include "core/participant/blocks/block_sync.hpp"
#include "core/participant/blocks/compact_intake.hpp"
#include "core/participant/blocks/header_intake.hpp"
#include "core/participant/handlers/handlers.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/service.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// Whether to accept a compact block that was not requested. A peer that was once asked to send
/// them may not have received the request to stop, and cannot know which ones we have. But it sends
/// each block about once.
bool may_be_unasked(Turn& turn, Peer& peer) {
    if (!peer.may_send_unasked) {
        penalise(turn, peer, Misconduct::unrequested_data);
        return false;
    }
    const BlockTree& blocks = turn.self.archive.blocks();
    const Height best = blocks[turn.self.chain.best_header()].height;
    renew_quotas(turn, peer);
    if (++peer.unasked_blocks <= service_slack + service_factor * (std::uint64_t{best.value} + 1))
        return true;
    penalise(turn, peer, Misconduct::flooding);
    return false;
}

/// Handles the header as if it had been announced.
bool take_announced_header(Turn& turn, Peer& peer, BlockIndex block) {
    if (!keep_header(turn, peer, block)) return false;
    peer.known_branches.add(block, turn.self.archive.blocks());
    return true;
}

/// Whether the block is useful: it is missing, can be completed, and was requested or may become
/// the tip.
bool is_useful(const ParticipantState& self, const Peer& peer, BlockIndex block, bool asked) {
    const BlockTree& blocks = self.archive.blocks();
    const bool is_weak = blocks[block].work < blocks[self.chain.tip()].work;
    return !self.chain.has_body(block) && (asked || !is_weak) &&
           can_be_reconstructed(self, peer, block);
}

}  // namespace

// The first SendCompact says that the peer reads compact blocks, and does not want them without a
// request. Each further one must be a change.
void on_message(Turn& turn, Peer& peer, const SendCompact& message) {
    const bool is_news =
        peer.reads_compact ? message.unasked != peer.wants_unasked : !message.unasked;
    if (!is_news) return penalise(turn, peer, Misconduct::unexpected_message);
    charge_useless_message(turn, peer);
    peer.reads_compact = true;
    peer.wants_unasked = message.unasked;
}

// The message announces a block, whether it was requested or not. A block that cannot be completed
// now is fetched like any other that the peer announced.
void on_message(Turn& turn, Peer& peer, const CompactBlock& message) {
    ParticipantState& self = turn.self;
    if (!is_well_formed(message)) return penalise(turn, peer, Misconduct::malformed_message);
    const bool asked = peer.blocks_asked.close(message.block, turn.now);
    self.block_requests.release(message.block, peer.id);
    if (!asked && !may_be_unasked(turn, peer)) return;
    if (take_announced_header(turn, peer, message.block) &&
        is_useful(self, peer, message.block, asked))
        reconstruct(turn, peer, message);
    ask_for_bodies(turn);
}

// A block with an unknown header cannot have been requested. The decoder has checked the message's
// form.
void on_message(Turn& turn, Peer& peer, const NewCompactBlock& message) {
    if (!may_be_unasked(turn, peer)) return;
    if (const auto block = keep_header(turn, peer, *message.header)) {
        CompactBlock compact = message.outline;
        compact.block = *block;
        peer.known_branches.add(*block, turn.self.archive.blocks());
        if (is_useful(turn.self, peer, *block, false)) reconstruct(turn, peer, compact);
    }
    ask_for_bodies(turn);
}

void on_message(Turn& turn, Peer& peer, const MissingTransactions& answer) {
    if (!peer.blocks_asked.close(answer.block, turn.now))
        return penalise(turn, peer, Misconduct::unrequested_data);
    turn.self.block_requests.release(answer.block, peer.id);
    complete_block(turn, peer, answer);
    ask_for_bodies(turn);
}

}  // namespace bezant
