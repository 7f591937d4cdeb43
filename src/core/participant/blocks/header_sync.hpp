// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/chain/fact_index.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;

// Fetches headers. Each peer is asked once for the headers after our best one; after that it
// announces new ones. While we are far behind, only one peer is asked, one message after the other,
// so that a new participant does not download the same headers from every peer.

/// Asks a peer for headers if this has not happened yet and it is the peer's turn. Called after its
/// hello, and when the leading peer has changed.
void ask_headers_if_due(Turn& turn, Peer& peer);

/// Requests the headers that follow this block or its ancestors, unless a request is open.
void ask_headers(Turn& turn, Peer& peer, BlockIndex known);

/// Requests the headers after `end`, which the peer announced and we did not keep. `start` is its
/// last ancestor that we know. The previous request must have been answered.
void ask_headers_beyond(Turn& turn, Peer& peer, const BlockHash& end, BlockIndex start);
/// Requests the headers after this block once more. The previous request must have been answered.
void ask_headers_again(Turn& turn, Peer& peer, BlockIndex start);

/// Ends a request after its headers were kept; `last` is the last of them. If the message was full,
/// requests the next ones.
void finish_header_request(Turn& turn, Peer& peer, std::size_t count, BlockIndex last);

/// Handles headers, or a block, whose parent is unknown: requests the headers in between, unless
/// they were postponed. `first` and `last` are the ends of the message.
void process_unconnected_headers(Turn& turn, Peer& peer, const BlockHeader& first,
                                 const BlockHeader& last);

/// Reports a header that was refused because it is ahead of our clock, and requests it again when
/// it is valid.
void postpone_early_header(Turn& turn, Peer& peer, const BlockHeader& header,
                           const Rejection& rejection);
void retry_future_header(Turn& turn, Peer& peer);

/// Gives up an overdue request for headers, and asks other peers.
void give_up_headers(Turn& turn, Peer& peer);

/// Chooses another leading peer if this one was leading, because it disconnected or has no more
/// headers.
void pass_header_lead(Turn& turn, const Peer& peer);

}  // namespace bezant
