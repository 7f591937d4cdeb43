// SPDX-License-Identifier: Apache-2.0
#include "core/participant/handlers/handlers.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/payments/payment_announcer.hpp"
#include "core/participant/payments/payment_fetch.hpp"
#include "core/participant/payments/payment_intake.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/service.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

void on_message(Turn& turn, Peer& peer, const Inventory& inventory) {
    if (inventory.payments.size() > inventory_per_message_max)
        return penalise(turn, peer, Misconduct::too_large_message);
    process_announcement(turn, peer, inventory.payments);
}

void on_message(Turn& turn, Peer& peer, const InventoryWindow& window) {
    process_window(turn, peer, window);
}

// A payment is accepted only from a peer from which it was requested, however long ago. Otherwise
// any peer could make us check signatures.
void on_message(Turn& turn, Peer& peer, const PaymentMessage& message) {
    if (!peer.payments_asked.close(message.payment, turn.now))
        return penalise(turn, peer, Misconduct::unrequested_data);
    update_expected_size(peer, turn.self.archive.transactions()[message.payment].bytes);
    take_payment(turn, message.payment, &peer);
    ask_waiting_payments(turn, peer);
}

// A requested payment already has an index. One that was not requested leaves no trace.
void on_message(Turn& turn, Peer& peer, const NewPayment& message) {
    Archive& archive = turn.self.archive;
    const auto named = archive.transactions().find(message.full_id);
    if (!named || !peer.payments_asked.contains(*named))
        return penalise(turn, peer, Misconduct::unrequested_data);
    const TransactionIndex payment =
        archive.add_transaction(*message.payment, message.full_id, message.found.get());
    on_message(turn, peer, PaymentMessage{.payment = payment});
}

// Payments that the floor has held back are announced when the peer asks for all, or by
// announce_again.
void on_message(Turn& turn, Peer& peer, const FeeFloor& message) {
    const Amount floor = message.fee_per_kilobyte;
    if (floor > turn.self.archive.supply_max())
        return penalise(turn, peer, Misconduct::malformed_message);
    if (floor == peer.their_floor) return penalise(turn, peer, Misconduct::unexpected_message);
    renew_quotas(turn, peer);
    if (++peer.floors_heard > fee_floors_per_period_max)
        return penalise(turn, peer, Misconduct::flooding);
    peer.their_floor = floor;
}

}  // namespace bezant
