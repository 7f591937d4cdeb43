// SPDX-License-Identifier: Apache-2.0
#include "core/participant/addresses/address_exchange.hpp"
#include "core/participant/handlers/handlers.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

// Only an inbound peer may ask, and only once. We chose the peers that we dial. One of them
// could use the answer to recognise us on another network.
void on_message(Turn& turn, Peer& peer, const GetAddresses&) {
    if (peer.outbound || peer.addresses_answered)
        return penalise(turn, peer, Misconduct::unexpected_message);
    answer_addresses(turn, peer);
}

void on_message(Turn& turn, Peer& peer, const Addresses& message) {
    if (message.addresses.size() > addresses_per_message_max)
        return penalise(turn, peer, Misconduct::too_large_message);
    charge_useless_message(turn, peer);
    process_addresses(turn, peer, message.addresses);
}

}  // namespace bezant
