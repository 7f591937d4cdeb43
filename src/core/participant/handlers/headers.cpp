// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "core/participant/blocks/header_intake.hpp"
#include "core/participant/blocks/header_sync.hpp"
#include "core/participant/handlers/handlers.hpp"
#include "core/participant/participant_state.hpp"
#include "core/participant/peers/conduct.hpp"
#include "core/participant/turn.hpp"

namespace bezant {

namespace {

bool is_a_chain(std::span<const BlockIndex> headers, const BlockTree& blocks) {
    return std::ranges::adjacent_find(headers, [&](BlockIndex parent, BlockIndex child) {
               return blocks[child].parent != parent;
           }) == headers.end();
}

}  // namespace

// An answer and an announcement of new blocks are handled in the same way.
void on_message(Turn& turn, Peer& peer, const Headers& message) {
    const std::span<const BlockIndex> headers = message.headers;
    if (headers.size() > headers_per_message_max)
        return penalise(turn, peer, Misconduct::too_large_message);
    if (headers.empty()) {
        if (!peer.headers_asked) charge_useless_message(turn, peer);
        return finish_header_request(turn, peer, 0, genesis_index);
    }
    if (!is_a_chain(headers, turn.self.archive.blocks()))
        return penalise(turn, peer, Misconduct::malformed_message);
    process_headers(turn, peer, headers);
}

// The decoder has checked that the headers are a chain.
void on_message(Turn& turn, Peer& peer, const NewHeaders& message) {
    process_headers(turn, peer, message.headers);
}

}  // namespace bezant
