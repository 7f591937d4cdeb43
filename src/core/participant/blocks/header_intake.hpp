// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>

#include "core/base/uint256.hpp"
#include "core/chain/fact_index.hpp"
#include "core/ledger/block.hpp"
#include "core/participant/peers/peer.hpp"

namespace bezant {

class Turn;
struct ParticipantState;

// Decides which headers to keep. Headers are never forgotten, so a stranger must not be able to
// fill our memory with cheap ones. Branches off old blocks, when targets were easy, are cheap, so
// what counts is the work of the whole chain: a new header is kept only on a chain with nearly as
// much work as ours. Shorter chains are of no use to us. Longer ones must show their work before
// they are kept (core/participant/blocks/header_presync.hpp).

/// Returns the work that a chain must have for its headers to be kept: that of the tip, less that
/// of depth_kept_max blocks like the tip, and at least ParticipantOptions::minimum_work. With a
/// schedule that counts gaps nothing is taken off, because a branch off an old block gets cheap.
[[nodiscard]] Uint256 least_work(const ParticipantState& self);

/// Handles headers from a peer: at least one, each the child of the one before.
void process_headers(Turn& turn, Peer& peer, std::span<const BlockIndex> headers);
/// Handles headers from a peer of which the archive may lack some.
void process_headers(Turn& turn, Peer& peer, std::span<const BlockHeader> headers);

/// Keeps a header that arrived with its block, if it is valid and its chain has enough work.
/// Returns false, or nothing, otherwise; an invalid header adds to the peer's score, and one with
/// an unknown parent causes a request for the headers in between. The second form is for a header
/// that the archive may lack.
[[nodiscard]] bool keep_header(Turn& turn, Peer& peer, BlockIndex block);
[[nodiscard]] std::optional<BlockIndex> keep_header(Turn& turn, Peer& peer,
                                                    const BlockHeader& header);

}  // namespace bezant
