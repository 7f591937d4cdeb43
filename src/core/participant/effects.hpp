// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "core/base/time.hpp"
#include "core/chain/local_chain.hpp"
#include "core/mempool/mempool.hpp"
#include "core/participant/event.hpp"

namespace bezant {

/// A header to search nonces for. It replaces the job before it.
struct MiningJob {
    std::uint64_t job = 0;
    BlockHeader header;
};

/// Why a connection is ended. An honest peer never causes one of these, except `silent`,
/// `wrong_network`, `no_longer_needed`, `no_room` and `old_protocol`.
enum class Misconduct : std::uint8_t {
    malformed_message,
    unexpected_message,  ///< before hello, a second hello, or an answer without a request
    too_large_message,
    invalid_header,
    invalid_block,
    invalid_payment,
    unrequested_data,
    unconnected_headers,  ///< too many times in a row
    withheld_data,        ///< announced, but not sent on request
    flooding,
    silent,
    wrong_network,
    self,
    no_longer_needed,  ///< a feeler that has answered, or a peer replaced because its chain lags
    no_room,           ///< evicted in favour of other peers
    old_protocol,      ///< its hello has a version below ours
};
[[nodiscard]] std::string_view to_text(Misconduct misconduct);

enum class PayError : std::uint8_t {
    insufficient_funds,
    amount_zero,
    amount_overflow,
    refused_by_pool
};
[[nodiscard]] std::string_view to_text(PayError error);

// Notices: what a participant reports to its user and to observers. It never depends on a listener.
struct TipMoved {
    const TipChange& change;
    const PoolChange& pool;
};
struct BlockMined {
    BlockIndex block;
};
struct BlockRefused {
    std::optional<PeerId> from;
    BlockIndex block;
    const Rejection& rejection;
};
/// A valid block that did not become the tip, because it has no more work than the tip.
struct BlockLeftStale {
    BlockIndex block;
};
/// A block that a user submitted was not accepted. An accepted one causes BlockMined instead.
struct SubmissionRefused {
    const BlockHash& block;
    const Rejection* rejection;  ///< null: the block is already known, and breaks no known rule
};
struct PaymentAccepted {
    std::optional<PeerId> from;  ///< empty for a local payment
    TransactionIndex payment;
};
struct PaymentRefused {
    std::optional<PeerId> from;
    TransactionIndex payment;
    const Refusal& refusal;
};
/// A payment arrived that spends a coin which a payment in the pool or on the chain spends.
struct DoubleSpendAttempted {
    TransactionIndex held;
    TransactionIndex offered;
    bool pays_us = false;  ///< one of the two pays this participant's wallet
};
struct OrderPaid {
    std::uint64_t order;
    TransactionIndex payment;
};
struct OrderFailed {
    std::uint64_t order;
    PayError error;
};
struct PeerDropped {
    PeerId peer;
    Misconduct misconduct;
};

/// This participant's clock differs so much from those of most peers that one side refuses the
/// other's blocks. Also reported when that ends.
struct ClockDiffers {
    Duration peers_ahead;  ///< negative if the peers are behind; zero once the clocks agree again
};

/// Something was refused that no other notice reports: a header or block that is not kept, bytes
/// that are no block or payment, or an orphan whose parents have arrived.
struct DataRefused {
    std::optional<PeerId> from;
    const std::string& what;  ///< such as "header 0000a1…"
    const Refusal& refusal;
    bool is_routine = false;  ///< honest peers cause it, too, or it costs the sender nothing
};

using Notice = std::variant<TipMoved, BlockMined, BlockRefused, BlockLeftStale, PaymentAccepted,
                            PaymentRefused, DoubleSpendAttempted, OrderPaid, OrderFailed,
                            PeerDropped, SubmissionRefused, ClockDiffers, DataRefused>;

/// A vote that this participant has signed in a round of signers (docs/design/signed.md, "Rounds").
struct CastVote {
    enum class Kind : std::uint8_t {
        heartbeat,  ///< shows only that the signer runs
        wish,       ///< to enter the round
        proposal,   ///< the prepare of the round's proposer
        prepare,
        commit,
        seal  ///< always has round 0
    };
    static constexpr auto kind_names = std::to_array<std::string_view>(
        {"heartbeat", "wish", "proposal", "prepare", "commit", "seal"});

    Kind kind{};
    Height height;
    std::uint32_t round = 0;
    BlockIndex block = no_block;  ///< `no_block` for the first two kinds

    [[nodiscard]] std::string_view name() const { return kind_names.at(std::to_underlying(kind)); }
};

/// The work that handling an event took, for a simulation that charges it in virtual time.
struct Verification {
    std::uint32_t signatures = 0;
    std::uint32_t bytes = 0;
};

/// Receives a participant's effects. The driver passes one in for the time of one event.
class Effects {
public:
    Effects() = default;
    Effects(const Effects&) = delete;
    Effects& operator=(const Effects&) = delete;
    virtual ~Effects() = default;

    /// Sends a message to a connected peer. Messages arrive in the order in which they were sent,
    /// except that others may overtake payments. A Pong overtakes nothing.
    virtual void send(PeerId peer, Message message) = 0;
    /// Ends a connection. No PeerDisconnected follows. A peer evicted with `no_room` still receives
    /// what was sent to it before.
    virtual void disconnect(PeerId peer, Misconduct why) = 0;
    /// Requests a TimerFired at this moment. A timer cannot be cancelled: the participant ignores
    /// those that no longer matter.
    virtual void set_timer(Timer timer, Time at) = 0;
    /// Stores a valid block, so that it survives restarts. The block must be on disk before
    /// anything is sent that follows from it.
    virtual void store(BlockIndex block) = 0;
    /// Replaces the file of this kind. It must be on disk after the blocks of earlier events, and
    /// before any later effect.
    virtual void keep(const SigningInput& /*file*/) {
        CHECK(false, "the driver of a signed network keeps its files");
    }

    virtual void mine(const MiningJob& job) = 0;
    virtual void stop_mining() = 0;
    virtual void charge(Verification work) = 0;
    virtual void notice(const Notice& notice) = 0;
    /// Is for observers of a simulation. It is no Notice, because a node's record has all of those.
    virtual void voted(const CastVote& /*vote*/) {}
    /// Dials this address. Exactly one of two events follows: PeerConnected with `outbound` and
    /// this address, or DialFailed.
    virtual void dial(const NetworkAddress& address) = 0;
};

}  // namespace bezant
