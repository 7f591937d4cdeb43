// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "core/participant/blocks/compact_block.hpp"
#include "core/participant/handlers/handlers.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/service.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

bool is_well_formed(const GetMissingTransactions& request, std::size_t transactions) {
    const auto& positions = request.positions;
    return !positions.empty() && positions.back() < transactions &&
           std::ranges::adjacent_find(positions, std::ranges::greater_equal{}) == positions.end();
}

}  // namespace

// Only blocks that were announced to the peer are sent. They have been found valid.
void on_message(Turn& turn, Peer& peer, const GetCompactBlock& request) {
    ParticipantState& self = turn.self;
    if (!may_be_served_block(turn, peer, request.block)) return;
    if (is_deeper_than(self, request.block, compact_depth_max))
        return turn.send(peer, BlockMessage{.block = request.block});
    self.archive.load(request.block);
    turn.send(peer, make_compact_block(self.archive, request.block, self.draw_public_nonce()));
}

// A block that is deeper by now is sent whole. So a request of a few bytes cannot make us read
// single transactions of old blocks from the disk.
void on_message(Turn& turn, Peer& peer, const GetMissingTransactions& request) {
    const ParticipantState& self = turn.self;
    if (!may_be_served_block(turn, peer, request.block)) return;
    if (is_deeper_than(self, request.block, missing_transactions_depth_max))
        return turn.send(peer, BlockMessage{.block = request.block});
    self.archive.load(request.block);
    const auto body = self.archive.body(request.block);
    if (!is_well_formed(request, body.size()))
        return penalise(turn, peer, Misconduct::malformed_message);
    MissingTransactions answer{.block = request.block, .transactions = {}};
    for (const std::uint32_t position : request.positions)
        answer.transactions.push_back(self.archive.transactions()[body[position]].transaction);
    turn.send(peer, std::move(answer));
}

}  // namespace bezant
