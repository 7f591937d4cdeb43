// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/block_intake.hpp"

#include "core/participant/blocks/block_sync.hpp"
#include "core/participant/blocks/chain_follow.hpp"
#include "core/participant/blocks/compact_senders.hpp"
#include "core/participant/blocks/header_sync.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"
#include "core/rules/refusal.hpp"

namespace bezant {

namespace {

/// Reports descendants that had arrived before the block, and turned out to be invalid now.
void report_invalid_descendants(Turn& turn, const TipChange& change) {
    for (const BlockIndex block : change.refused) {
        const auto sender = turn.self.block_requests.take_sender(block);
        report_refused_block(turn, sender, block, turn.self.chain.violation(block).value());
        Peer* peer = sender ? turn.self.peers.find(*sender) : nullptr;
        if (peer != nullptr && !peer->dropped) penalise(turn, *peer, Misconduct::invalid_block);
    }
}

/// Handles the changes that a new body has caused.
void process_tip_change(Turn& turn, const TipChange& change) {
    report_invalid_descendants(turn, change);
    if (change.moved()) follow_tip(turn, change);
    for (const BlockIndex rival : change.left_stale)
        turn.effects.notice(BlockLeftStale{.block = rival});
    ask_for_bodies(turn);
}

}  // namespace

Verification work_of_block(const ParticipantState& self, BlockIndex block) {
    const auto bytes = static_cast<std::uint32_t>(header_bytes + self.archive.body_bytes(block));
    Verification work{.signatures = 0, .bytes = bytes};
    for (const TransactionIndex index : self.archive.body(block)) {
        if (self.pool.contains(index)) continue;
        const Transaction& transaction = self.archive.transactions()[index].transaction;
        work.signatures += static_cast<std::uint32_t>(transaction.inputs.size());
    }
    return work;
}

void report_refused_block(Turn& turn, std::optional<PeerId> from, BlockIndex block,
                          const Rejection& rejection) {
    turn.effects.notice(BlockRefused{.from = from, .block = block, .rejection = rejection});
}

bool process_header(Turn& turn, Peer& from, BlockIndex block) {
    ParticipantState& self = turn.self;
    const BlockTree& blocks = self.archive.blocks();
    const BlockIndex best = self.chain.best_header();
    const auto taken = self.chain.accept_header(block, self.ledger_time(turn.now));
    if (taken && *taken) {
        turn.effects.charge({.signatures = 0, .bytes = header_bytes});
        self.fork_limit.note(block, blocks.height_of(best),
                             blocks.height_of(self.chain.best_header()), turn.now,
                             self.archive.parameters());
    }
    if (taken) return true;
    if (taken.error().reason == Reason::time_too_late) {
        postpone_early_header(turn, from, blocks[block].header, taken.error());
        return false;
    }
    report_refused_block(turn, from.id, block, taken.error());
    penalise(turn, from, Misconduct::invalid_header);
    return false;
}

void process_block(Turn& turn, Peer& from, BlockIndex block) {
    ParticipantState& self = turn.self;
    // If another peer was asked, too, its copy is accepted and ignored.
    self.block_requests.release(block);
    turn.effects.charge(work_of_block(self, block));
    const auto change = self.chain.accept_body(block);
    if (!change) {
        report_refused_block(turn, from.id, block, change.error());
        penalise(turn, from, Misconduct::invalid_block);
        return ask_for_bodies(turn);
    }
    from.known_branches.add(block, self.archive.blocks());
    if (self.chain.is_connected(block)) {
        from.block_at = turn.now;
    } else {
        self.block_requests.remember_sender(block, from.id);
    }
    process_tip_change(turn, *change);
    if (change->moved() && block == self.chain.best_header()) prefer_sender(turn, from);
}

void refuse_body(Turn& turn, Peer& from, BlockIndex block, Rejection rejection) {
    penalise_for(turn, from, Misconduct::malformed_message,
                 "block " + shown(turn.self.archive.blocks()[block].hash), std::move(rejection));
}

std::optional<Rejection> process_own_block(Turn& turn, BlockIndex block) {
    ParticipantState& self = turn.self;
    if (auto taken = self.chain.accept_header(block, self.ledger_time(turn.now)); !taken)
        return std::move(taken).error();
    self.block_requests.release(block);
    turn.effects.charge(work_of_block(self, block));
    auto change = self.chain.accept_body(block);
    if (!change) return std::move(change).error();
    turn.effects.notice(BlockMined{.block = block});
    process_tip_change(turn, *change);
    return std::nullopt;
}

// A stored block's time was valid once, so the block's own time replaces the current one.
void take_stored_block(ParticipantState& self, BlockIndex block) {
    const Time then = from_unix_seconds(self.archive.blocks()[block].header.time);
    self.stored.insert(block.value);
    if (!self.chain.accept_header(block, then)) return;
    [[maybe_unused]] const auto accepted = self.chain.accept_body(block);
}

}  // namespace bezant
