// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/block_sync.hpp"
#include "core/participant/handlers/handlers.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/payments/payment_fetch.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// Closes the requests that this answers. Returns whether all of them had been made.
bool close_requests(Turn& turn, Peer& peer, const NotFound& answer) {
    bool all_asked = true;
    for (const TransactionIndex payment : answer.payments)
        all_asked &= peer.payments_asked.close(payment, turn.now);
    for (const BlockIndex block : answer.blocks) {
        all_asked &= peer.blocks_asked.close(block, turn.now);
        turn.self.block_requests.release(block, peer.id);
    }
    return all_asked;
}

}  // namespace

// A payment may be gone since it was announced, because it was confirmed or evicted. A block never
// is: a peer that announces one has it.
void on_message(Turn& turn, Peer& peer, const NotFound& answer) {
    if (answer.payments.size() + answer.blocks.size() > inventory_per_message_max)
        return penalise(turn, peer, Misconduct::too_large_message);
    if (answer.payments.empty() && answer.blocks.empty()) charge_useless_message(turn, peer);
    if (!close_requests(turn, peer, answer)) penalise(turn, peer, Misconduct::unexpected_message);
    if (!answer.blocks.empty()) penalise(turn, peer, Misconduct::withheld_data);
    reassign_payments(turn, peer, answer.payments);
    ask_for_bodies(turn);
}

}  // namespace bezant
