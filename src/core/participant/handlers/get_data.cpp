// SPDX-License-Identifier: Apache-2.0
#include "core/participant/handlers/handlers.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/peers/service.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

/// Counts the requested items. Returns false if they are more than any honest peer requests.
bool is_within_bounds(const Turn& turn, Peer& peer, const GetData& request) {
    peer.payments_served += request.payments.size();
    if (peer.payments_served > peer.payments_announced + service_slack) return false;
    if (request.blocks.empty()) return true;
    renew_quotas(turn, peer);
    peer.blocks_served += request.blocks.size();
    return peer.blocks_served <= served_max(turn.self);
}

}  // namespace

// Only payments that were announced to the peer are sent; it must not learn of others yet. A block
// is sent once it was found valid.
void on_message(Turn& turn, Peer& peer, const GetData& request) {
    const ParticipantState& self = turn.self;
    if (request.payments.size() + request.blocks.size() > inventory_per_message_max)
        return penalise(turn, peer, Misconduct::too_large_message);
    if (!is_within_bounds(turn, peer, request)) return penalise(turn, peer, Misconduct::flooding);
    NotFound lacking;
    for (const TransactionIndex payment : request.payments) {
        if (self.relay.is_known(payment, peer.slot)) {
            turn.send(peer, PaymentMessage{.payment = payment});
        } else {
            lacking.payments.push_back(payment);
        }
    }
    for (const BlockIndex block : request.blocks) {
        if (self.chain.is_connected(block)) {
            turn.send(peer, BlockMessage{.block = block});
        } else {
            lacking.blocks.push_back(block);
        }
    }
    if (lacking.payments.size() == request.payments.size() &&
        lacking.blocks.size() == request.blocks.size())
        charge_useless_message(turn, peer);
    if (!lacking.payments.empty() || !lacking.blocks.empty()) turn.send(peer, std::move(lacking));
}

}  // namespace bezant
