// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/compact_intake.hpp"

#include <memory>
#include <utility>

#include "core/participant/blocks/block_intake.hpp"
#include "core/participant/blocks/block_sync.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

void offer(PartialBlock& partial, const Archive& archive, auto&& payments) {
    for (const TransactionIndex payment : payments) {
        partial.offer(payment, partial.short_ids().of(archive.transactions()[payment].full_id));
    }
}

/// Offers the payments of blocks that the new one would replace. Most of them are in it, too.
void offer_replaced(PartialBlock& partial, const ParticipantState& self) {
    const BlockTree& blocks = self.archive.blocks();
    const BlockIndex fork = blocks.fork_point(self.chain.tip(), partial.block());
    BlockIndex block = self.chain.tip();
    for (std::size_t left = replaced_blocks_max; left > 0 && block != fork; --left) {
        self.archive.load(block);
        offer(partial, self.archive, self.archive.body(block).subspan(1));
        block = blocks[block].parent;
    }
}

/// Offers every payment that is in memory, including refused ones: a miner may have seen the other
/// half of a double spend first, or accept lower fees.
void offer_held(PartialBlock& partial, const ParticipantState& self) {
    offer(partial, self.archive, self.pool.payments());
    offer(partial, self.archive, self.orphans.payments());
    offer(partial, self.archive, self.refused.payments());
    offer_replaced(partial, self);
}

/// Handles a completed body with the wrong merkle root. If a payment was chosen by its short id
/// alone, it may have been the wrong one: nobody is to blame, and the whole block is fetched.
/// Otherwise the peer sent transactions that are not in the block.
void handle_wrong_body(Turn& turn, Peer& peer, const PartialBlock& partial, Rejection rejection) {
    if (!partial.has_guesses())
        return refuse_body(turn, peer, partial.block(), std::move(rejection));
    if (!turn.self.block_requests.is_asked(partial.block()))
        ask_for_whole_body(turn, peer, partial.block());
}

void finish_body(Turn& turn, Peer& peer, const PartialBlock& partial) {
    if (auto added = turn.self.archive.add_body(partial.block(), partial.parts()); !added)
        return handle_wrong_body(turn, peer, partial, std::move(added).error());
    process_block(turn, peer, partial.block());
}

}  // namespace

// Missing transactions are no longer being requested once their request is closed.
bool can_be_reconstructed(const ParticipantState& self, const Peer& peer, BlockIndex block) {
    const bool is_busy = peer.partial && peer.blocks_asked.contains(peer.partial->block());
    return !is_busy && self.chain.is_connected(self.archive.blocks()[block].parent);
}

bool suits_compact_form(const ParticipantState& self, const Peer& peer, BlockIndex block) {
    const BlockTree& blocks = self.archive.blocks();
    const Height best = blocks[self.chain.best_header()].height;
    return self.options.block_relay == BlockRelay::compact && peer.reads_compact &&
           next(blocks[block].height) >= best && can_be_reconstructed(self, peer, block);
}

void reconstruct(Turn& turn, Peer& peer, const CompactBlock& message) {
    const ParticipantState& self = turn.self;
    auto partial =
        std::make_unique<PartialBlock>(self.archive.blocks()[message.block].header, message);
    offer_held(*partial, self);
    std::vector<std::uint32_t> missing = partial->missing();
    if (missing.empty()) return finish_body(turn, peer, *partial);
    if (self.block_requests.is_asked(message.block)) return;
    peer.partial = std::move(partial);
    ask_for_missing(turn, peer, {.block = message.block, .positions = std::move(missing)});
}

void complete_block(Turn& turn, Peer& peer, const MissingTransactions& answer) {
    const std::unique_ptr<PartialBlock> partial = std::exchange(peer.partial, nullptr);
    if (!partial || partial->block() != answer.block)
        return penalise(turn, peer, Misconduct::unexpected_message);
    if (turn.self.chain.has_body(answer.block)) return;
    if (!partial->fill(answer.transactions))
        return penalise(turn, peer, Misconduct::malformed_message);
    finish_body(turn, peer, *partial);
}

}  // namespace bezant
