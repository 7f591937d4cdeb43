// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/block_submission.hpp"

#include "core/chain/parent_violations.hpp"
#include "core/participant/blocks/block_intake.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// Adds the block to the archive if its header is valid and the body belongs to it.
Result<BlockIndex, Rejection> kept_block(ParticipantState& self, const Block& block) {
    const auto parent = self.archive.blocks().find(block.header.previous);
    if (!parent || !self.chain.has_header(*parent)) return unexpected{unknown_parent(block.header)};
    if (auto violation = self.chain.violation(*parent))
        return unexpected{invalid_parent(block.header.previous)};
    if (!self.chain.is_connected(*parent)) return unexpected{unknown_parent(block.header)};
    if (auto header = self.archive.add_valid_header(block.header); !header) return header;
    return self.archive.add_block(block);
}

/// Adds the block to the chain. Returns the reason if it is refused.
std::optional<Rejection> take(Turn& turn, const Block& block) {
    const auto kept = kept_block(turn.self, block);
    return kept ? process_own_block(turn, *kept) : kept.error();
}

}  // namespace

void submit_block(Turn& turn, const Block& block) {
    const BlockHash hash = block_hash(block.header);
    const auto known = turn.self.archive.blocks().find(hash);
    const bool is_here = known && turn.self.chain.has_body(*known);
    const auto rejection = is_here ? turn.self.chain.violation(*known) : take(turn, block);
    if (is_here || rejection) {
        turn.effects.notice(
            SubmissionRefused{.block = hash, .rejection = rejection ? &*rejection : nullptr});
    }
}

}  // namespace bezant
