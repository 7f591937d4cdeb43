// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/time.hpp"
#include "core/participant/message.hpp"

namespace bezant {

// Every bound on what peers can make a participant hold or do. Bounds on the size of messages are
// in core/participant/message.hpp, and those that may differ between participants in
// ParticipantOptions. Each bound is far above what an honest peer needs. Each comment says what
// happens beyond it.

/// Maximum number of connected peers. A driver accepts no more connections than this.
inline constexpr std::size_t peers_max = 65'536;

/// Branches of the block tree remembered for each peer, once for those that it announced and once
/// for those announced to it. A fifth replaces the one with least work. At worst, a header is then
/// sent twice.
inline constexpr std::size_t branches_per_peer_max = 4;

/// How far a branch may be behind the tip for its new headers to be kept, in blocks with the work
/// of the tip. Bitcoin Core's margin in GetAntiDoSWorkThreshold.
inline constexpr std::uint64_t depth_kept_max = 144;

/// Headers announced unasked when the best chain moves; Bitcoin Core's MAX_BLOCKS_TO_ANNOUNCE. A
/// peer that lacks more gets the last one and asks for the rest.
inline constexpr std::size_t headers_announced_max = 8;

/// How far ahead of the first missing block bodies are requested. This bounds the bodies that wait
/// for their ancestors. Bitcoin Core's BLOCK_DOWNLOAD_WINDOW.
inline constexpr std::size_t body_window_max = 1'024;

/// Bodies that may wait for a requested one that does not arrive. Beyond it, the missing block is
/// requested from one of the peers that sent the others, before the request times out. (Bitcoin
/// Core waits for two seconds, BLOCK_STALLING_TIMEOUT; the bodies that arrived meanwhile say more
/// than a clock.)
inline constexpr std::size_t stalled_bodies_max = 32;

/// Blocks in one GetData. No peer is asked for more at once, whatever its options.
inline constexpr std::size_t blocks_per_request_max = 256;

/// Peers that are asked to send new blocks in compact form without a request (BIP 152: "no more
/// than 3"). A fourth replaces the one that was the first to send a block the longest ago.
inline constexpr std::size_t compact_senders_max = 3;

/// How deep below the tip a block may be to be sent in compact form, and to have single
/// transactions sent (Bitcoin Core's MAX_CMPCTBLOCK_DEPTH and MAX_BLOCKTXN_DEPTH). A deeper block
/// is sent whole, because a peer that lacks it no longer holds its payments.
inline constexpr std::uint32_t compact_depth_max = 5;
inline constexpr std::uint32_t missing_transactions_depth_max = 10;

/// Blocks of the best chain, from the tip down, in which payments of a rival block are looked up.
inline constexpr std::size_t replaced_blocks_max = 3;

/// Payments announced by all peers and requested or waiting to be requested. More are
/// deferred. The memory is about 5 MB, 25 MB more for their ids, and 4
/// bytes for each peer that announced one.
inline constexpr std::size_t wanted_payments_max = 100'000;
/// Payments that one peer has announced and that are not yet requested from any. The first number
/// is for a new peer (Bitcoin Core's MAX_PEER_TX_ANNOUNCEMENTS). It grows by one for each payment
/// of the peer that enters the pool, up to the second number. More are deferred. 4 bytes each.
inline constexpr std::size_t waiting_payments_of_stranger_max = 5'000;
inline constexpr std::size_t waiting_payments_per_peer_max = 50'000;

/// How often a payment is announced to one peer on average, beyond `service_slack`. A peer that
/// defers more hears of only a thousand a second again.
inline constexpr std::uint64_t announcements_per_payment_max = 5;

/// Refused payments that are remembered, so that each is fetched only once. All are forgotten when
/// there are more, and when the tip moves, since verdicts may then change.
inline constexpr std::size_t refused_payments_max = 20'000;

/// Bytes of the refused payments. They stay in memory because a block may contain them.
inline constexpr std::size_t refused_payment_bytes_max = 16'000'000;

/// Ids of announced payments that have not arrived. Beyond this number, and beyond twice those that
/// were needed last time, all that are not being requested are forgotten. About 25 MB.
inline constexpr std::size_t unknown_payments_min = 100'000;

/// Bytes of transactions and their coins that may be added to memory before those that nothing
/// refers to are forgotten.
inline constexpr std::size_t forgetting_bytes_min = 64'000'000;

/// Bytes of payments requested from one peer at once, if each is as long as the longest that it
/// sent lately; for a new peer, as the longest allowed. Released nodes disconnect a peer that
/// leaves 32 MiB of answers unread.
inline constexpr std::size_t payment_bytes_in_flight_max = 16'000'000;

/// The latest mining jobs on the current tip for which a nonce is still accepted.
inline constexpr std::size_t mining_jobs_max = 4;

/// Consecutive messages with headers whose parent is unknown. The first is answered with a request
/// for the headers before it. Those that continue the message before do not count: an honest
/// peer announces any number of blocks before that request arrives.
inline constexpr std::uint32_t unconnected_headers_max = 1'000;

/// The time after which a peer's quotas begin anew (core/participant/peers/service.hpp).
inline constexpr Duration quota_period = seconds(120);

/// What one peer may be served in a period: `service_slack` plus `service_factor` times what
/// exists. An honest peer asks once for each header, block and announced payment. Slack and factor
/// allow for blocks that are replaced and return in reorganisations.
inline constexpr std::uint64_t service_slack = 10'000;
inline constexpr std::uint64_t service_factor = 4;

/// Credit for useless messages of one peer: pings, requests, and what is already known. It allows a
/// thousand a second in the long run, and 20,000 at once. An honest peer sends a ping every two
/// minutes, an inventory every 100 ms and a header for each block. A link that was stuck for
/// silence_max delivers 12,000 inventories at once.
inline constexpr Duration useless_credit_each = milliseconds(1);
inline constexpr Duration useless_credit_max = seconds(20);
/// The credit that a full message with headers of a chain with too little work costs, since reading
/// it takes 4,000 hashes. All messages about one chain cost at most half of the credit, because an
/// honest peer that is itself behind may send us its chain.
inline constexpr std::uint64_t useless_per_weak_headers = 20;
inline constexpr std::uint64_t useless_per_weak_chain_max = 10'000;

/// Shortest time between two fee floors sent to a peer.
inline constexpr Duration fee_floor_spacing_min = seconds(10);
/// Fee floors accepted from one peer in a period of quotas. After a link was stuck, all that an
/// honest peer sent in hours may arrive at once.
inline constexpr std::uint32_t fee_floors_per_period_max = 2'000;

/// Minimum number of blocks below the stored tip that an archive with a storage keeps in memory.
/// Requests about new blocks are answered from them. After a start they are read when needed.
inline constexpr std::uint32_t blocks_in_memory_min = 24;

/// Score at which a peer is disconnected (core/participant/peers/conduct.hpp).
inline constexpr std::uint32_t conduct_score_max = 100;
/// After so long without misconduct, a score begins at 0 again.
inline constexpr Duration conduct_memory = seconds(3'600);

/// A peer that sends nothing for this long, although it was pinged, is disconnected. Bitcoin Core's
/// TIMEOUT_INTERVAL.
inline constexpr Duration silence_max = seconds(1'200);

/// Longest delay before a header with a time in the future is requested again.
inline constexpr Duration future_header_wait_max = seconds(7'200);

/// Simultaneous dials that only test whether an address answers, beside those that fill outbound
/// slots.
inline constexpr std::size_t feelers_max = 1;
/// A dialled peer that has not sent its hello after this time is disconnected.
inline constexpr Duration hello_wait_max = seconds(60);
/// How long an outbound peer may lack a block of our best chain before it is asked for its headers.
/// If they do not show as much work, the peer is replaced. Bitcoin Core's CHAIN_SYNC_TIMEOUT.
inline constexpr Duration chain_lag_max = seconds(1'200);
/// Addresses drawn for a free slot before the dial is postponed; Bitcoin Core's loop in
/// ThreadOpenConnections.
inline constexpr std::size_t draws_per_dial_max = 100;
/// Peers whose addresses are kept to be dialled first after a restart; Bitcoin Core's
/// MAX_BLOCK_RELAY_ONLY_ANCHORS.
inline constexpr std::size_t anchors_max = 2;
/// Addresses of dialled peers that misbehaved; they are not dialled again. When there are more, the
/// oldest is forgotten.
inline constexpr std::size_t shunned_addresses_max = 1'000;

/// Percentage of all known addresses in an answer, rounded up, and how long the answer stays the
/// same; Bitcoin Core's MAX_PCT_ADDR_TO_SEND.
inline constexpr std::size_t addresses_told_percent = 23;
inline constexpr Duration addresses_told_for = seconds(86'400);
/// Average rate at which a peer may send addresses; more are ignored. Requested addresses are added
/// to the credit. Bitcoin Core's MAX_ADDR_RATE_PER_SECOND and MAX_ADDR_PROCESSING_TOKEN_BUCKET.
inline constexpr Duration address_credit_each = seconds(10);
inline constexpr Duration address_credit_max = address_credit_each * addresses_per_message_max;
/// A message with at most this many addresses, each heard of within `address_fresh`, is news. It is
/// passed on to `address_relay_fanout` peers.
inline constexpr std::size_t addresses_passed_on_max = 10;
inline constexpr Duration address_fresh = seconds(600);
inline constexpr std::size_t address_relay_fanout = 2;
/// Addresses remembered as passed on, for a day at most. All are forgotten when there are more.
inline constexpr std::size_t passed_on_addresses_max = 5'000;

static_assert(blocks_in_memory_min > missing_transactions_depth_max);
static_assert(stalled_bodies_max < body_window_max);
static_assert(headers_announced_max <= headers_per_message_max);
static_assert(fee_floor_spacing_min.microseconds * fee_floors_per_period_max >=
              4 * silence_max.microseconds);
static_assert(useless_credit_each * (2 * static_cast<std::int64_t>(useless_per_weak_chain_max)) <=
              useless_credit_max);
static_assert(waiting_payments_of_stranger_max <= waiting_payments_per_peer_max);
static_assert(waiting_payments_per_peer_max < wanted_payments_max);
static_assert(blocks_per_request_max <= inventory_per_message_max);
// A peer may be asked for all that a first look at its chain shows.
static_assert(service_slack >= body_window_max);

/// A participant that lacks no more blocks than this of the best known chain is not catching up.
inline constexpr std::uint32_t blocks_behind_max = 2;

}  // namespace bezant
