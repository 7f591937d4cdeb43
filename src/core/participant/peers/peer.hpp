// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "core/base/prefetch.hpp"
#include "core/base/strong_integer.hpp"
#include "core/base/time.hpp"
#include "core/chain/fact_index.hpp"
#include "core/participant/blocks/compact_block.hpp"
#include "core/participant/blocks/header_presync.hpp"
#include "core/participant/blocks/known_branches.hpp"
#include "core/participant/event.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/peers/open_requests.hpp"

namespace bezant {

/// A request for headers. A peer has at most one at a time.
struct HeaderRequest {
    RequestStage stage = RequestStage::asked;
    Time asked_at;
};

/// The purpose of a connection.
enum class ConnectionPurpose : std::uint8_t {
    inbound,  ///< an inbound connection
    ordered,  ///< made by the driver: a link of a scenario, or a user's order
    slot,     ///< fills an outbound slot
    feeler,   ///< ends after the handshake, which shows that the address answers
};

/// When a peer is asked to announce deferred payments again. Each occasion includes those before it
/// (core/participant/payments/payment_deferral.hpp).
enum class Retry : std::uint8_t {
    never,
    after_removal,  ///< payments have left the pool or the chain
    after_block,    ///< the tip has moved
    when_idle,      ///< any peer has answered all requests for payments
};

/// The last time that the announcements to a peer went back to its deferred payments.
struct Rewind {
    Time at;
    Duration pause;              ///< until the next one
    std::uint64_t end = 0;       ///< of the relay; the next one waits until announcements are there
    std::uint64_t deferred = 0;  ///< Peer::payments_deferred at that time
};

/// Whether an outbound peer keeps up with our chain (core/participant/peers/lagging_peers.hpp).
struct ChainWatch {
    /// Our tip when the peer last showed as much work as ours.
    BlockIndex expected = genesis_index;
    std::uint32_t checks = 0;  ///< since then
    bool asked = false;        ///< whether its headers were requested since then
    bool lags = false;         ///< whether the answer did not show as much work either
};

/// The difference between a peer's clock and ours (core/participant/peers/clock_comparison.hpp).
struct PeerClock {
    Duration ahead;  ///< of our clock; negative if behind
    Time since;      ///< when it was measured
};

/// All that a participant stores about one peer. It is plain data; the functions that use a member
/// define its meaning. The members that are read for every payment come first, so that they share
/// cache lines.
struct alignas(2 * cache_line_bytes) Peer {
    PeerId id;
    std::uint32_t slot = 0;  ///< small number, unique among the connected peers, for PeerSet
    bool outbound = false;
    bool greeted = false;               ///< its hello has arrived
    bool dropped = false;               ///< disconnected; removed when the event has been handled
    bool announcing = false;            ///< whether its timer for payments is running
    bool timing_requests = false;       ///< whether its request timer is running
    bool is_rewind_due = false;         ///< it wants to hear of its deferred payments again
    std::uint32_t quiet_intervals = 0;  ///< of the ping timer, since its last message

    /// Credit for useless messages (core/participant/peers/conduct.hpp).
    Duration useless_credit = useless_credit_max;
    Time useless_credited_at;

    // Payments (core/participant/payments/payment_relay.hpp,
    // core/participant/payments/payment_requests.hpp).
    /// All payments before this position of PaymentRelay are announced, or need not be.
    std::uint64_t announced_up_to = 0;
    /// Payments with a lower fee for each kilobyte are not announced to it.
    Amount their_floor;
    std::uint64_t payments_announced = 0;  ///< to it, which limits its requests
    std::uint64_t their_window =
        waiting_payments_of_stranger_max;  ///< how far `payments_announced` may grow
    std::uint64_t announcements_heard = 0;
    std::uint64_t our_window =
        waiting_payments_of_stranger_max;  ///< how far `announcements_heard` may grow
    std::uint64_t payments_served = 0;
    /// Announced payments, to be requested when there is room.
    boost::container::small_vector<TransactionIndex, 2> payments_waiting;
    std::uint64_t useful_payments = 0;  ///< how many of its payments entered the pool
    /// Expected size of the next payment, an upper estimate.
    std::size_t payment_bytes_expected = 1;
    std::optional<Time> payment_at;  ///< when it last sent a payment that was accepted

    // What the request timer watches (core/participant/peers/liveness.hpp).
    OpenRequests<TransactionIndex> payments_asked;
    OpenRequests<BlockIndex> blocks_asked;
    std::optional<HeaderRequest> headers_asked;
    /// When a header that was ahead of our clock becomes valid.
    std::optional<Time> future_header_at;
    bool clock_differs = false;  ///< by its last answer

    // Conduct (core/participant/peers/conduct.hpp).
    std::uint32_t score = 0;  ///< of misconduct
    Time penalised_at;

    Height height;                      ///< according to its hello
    std::uint32_t version = 0;          ///< of the protocol, according to its hello
    std::optional<std::uint64_t> ping;  ///< nonce of the ping without a pong

    // Positions in PaymentRelay for repeated announcements
    // (core/participant/payments/payment_announcer.hpp).
    std::uint64_t waiting_up_to = 0;   ///< `announced_up_to` when its ping timer last fired
    std::uint64_t repeated_up_to = 0;  ///< where the next repetition begins
    std::uint64_t round_end = 0;       ///< there it begins anew, however many payments follow

    Time announced_at;  ///< when payments were last announced to it, on a signed network
    std::uint32_t unanswered_announcements = 0;  ///< there, since its last signing message

    // Deferred payments (core/participant/payments/payment_deferral.hpp).
    Retry retry = Retry::never;  ///< for those that were returned to it
    /// The end of the relay when it was last asked again, unless payments have lacked room since.
    std::optional<std::uint64_t> retried_at;
    std::uint64_t windows_heard = 0;
    std::uint64_t payments_deferred = 0;       ///< by it
    std::uint64_t deferred_from = UINT64_MAX;  ///< the first position of those in the relay
    bool wants_all = false;                    ///< the next rewind forgets what it knows
    Rewind rewind;

    // Fee floors, for each kilobyte (core/participant/payments/fee_floor.hpp).
    Amount floor_told;               ///< ours, as last sent to it
    bool telling_floor = false;      ///< whether its timer is running
    bool telling_soon = false;       ///< whether that timer runs for a shorter time
    std::uint32_t floors_heard = 0;  ///< since its quotas were renewed

    // The blocks that the peer has (core/participant/blocks/header_sync.hpp,
    // core/participant/blocks/block_sync.hpp).
    KnownBranches known_branches;   ///< that it announced, so it can send them
    KnownBranches told_branches;    ///< that were announced to it
    bool headers_seen = false;      ///< whether its headers were requested at least once
    std::uint32_t unconnected = 0;  ///< consecutive messages with headers whose parent is unknown
    BlockHash last_unconnected;
    std::unique_ptr<HeaderPresync> presync;  ///< of a chain that has not shown enough work yet

    // Its clock (core/participant/peers/clock_comparison.hpp).
    std::optional<PeerClock> clock;  ///< empty until it was compared
    bool states_time = false;
    std::optional<Time> time_asked_at;  ///< of the question without an answer

    // Compact blocks (core/participant/blocks/compact_intake.hpp,
    // core/participant/blocks/compact_senders.hpp).
    bool reads_compact = false;             ///< according to its SendCompact
    bool wants_unasked = false;             ///< whether it wants new ones without a request
    bool may_send_unasked = false;          ///< whether it was ever asked to do that
    std::uint64_t unasked_blocks = 0;       ///< number of compact blocks sent without a request
    std::unique_ptr<PartialBlock> partial;  ///< the block whose missing transactions were requested

    // What the peer has received, which limits its further requests
    // (core/participant/peers/service.hpp).
    std::uint64_t blocks_served = 0;
    std::uint64_t headers_served = 0;
    Time quotas_renewed_at;

    // The peer's address, and the addresses that it sends (core/participant/peers/outbound.hpp,
    // core/participant/peers/inbound.hpp, core/participant/addresses/address_exchange.hpp).
    ConnectionPurpose purpose = ConnectionPurpose::inbound;
    std::optional<NetworkAddress> address;  ///< where it was dialled, or dialled from
    std::uint16_t listening_port = 0;       ///< at the host of `address`, if it has said so
    std::uint64_t identity = 0;             ///< as in PeerConnected
    Time connected_at;
    ChainWatch chain_watch;
    std::optional<Time> block_at;       ///< when it last sent a valid block
    std::optional<Time> pinged_at;      ///< when the ping without a pong was sent
    std::optional<Duration> ping_time;  ///< the shortest
    bool addresses_asked = false;     ///< whether it was asked for addresses, and has not answered
    bool addresses_answered = false;  ///< whether it has received our answer
    Duration address_credit = address_credit_each;  ///< for the addresses that it sends
    std::optional<Time> credited_at;
    std::vector<HeardAddress> addresses_to_send;
    bool sending_addresses = false;  ///< whether its timer is running

    /// Whether a request to the peer is overdue. Other peers are then asked first.
    [[nodiscard]] bool stalled() const {
        return blocks_asked.stalled() || payments_asked.stalled();
    }
};

}  // namespace bezant
