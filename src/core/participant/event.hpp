// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "core/base/amount.hpp"
#include "core/base/boxed.hpp"
#include "core/base/strong_integer.hpp"
#include "core/base/time.hpp"
#include "core/ledger/block.hpp"
#include "core/ledger/codec.hpp"
#include "core/participant/addresses/network_address.hpp"
#include "core/participant/message.hpp"

namespace bezant {

/// Identifies a connected peer. The driver chooses the number and never reuses it.
struct PeerIdTag;
using PeerId = StrongInteger<PeerIdTag, std::uint32_t>;

enum class TimerKind : std::uint8_t {
    announce_payments,  ///< send the payments gathered for a peer
    request_timeout,    ///< check whether a peer has answered a request in time
    ping,               ///< check whether a peer is alive
    refresh_template,   ///< update the payments and the time of the block being mined
    fee_floor,          ///< tell a peer the current fee floor of the pool
    tend_peers,         ///< check whether to dial more peers
    send_addresses,     ///< send the addresses gathered for a peer
    sign,               ///< propose a block, or vote
    fetch_signed,       ///< ask another peer for signed blocks
    listen,             ///< end the time in which peers may show later signed blocks
    tell_keys,          ///< tell the peers which signers run, if that has changed
    end_round,          ///< wish to leave a round of signers
    flush_votes,        ///< send the votes that were withheld from peers
    end_hold,           ///< look whether a payment that was held in a flood may pass
    watch_peers,        ///< ask the peers of a signed network for their clocks
    tell_reports,       ///< tell them the reports of machines that have changed
};

struct Timer {
    TimerKind kind{};
    PeerId peer;  ///< unless `has_peer`, any number that the driver gives back

    [[nodiscard]] bool has_peer() const {
        return kind != TimerKind::refresh_template && kind != TimerKind::tend_peers &&
               kind < TimerKind::sign;
    }

    friend auto operator<=>(const Timer&, const Timer&) = default;
};

/// A user's order to pay an amount to a key.
struct PayOrder {
    std::uint64_t order = 0;  ///< chosen by the user; the notice of the outcome repeats it
    PublicKeyHash to;
    Amount amount;
    Amount fee;
};

// Events: everything that can happen to a participant.
struct Started {};
struct PeerConnected {
    PeerId peer;
    bool outbound = false;  ///< this participant dialled the peer
    /// The address that was dialled or that the peer dialled from. Without it, addresses from this
    /// peer are ignored.
    std::optional<NetworkAddress> address{};
    /// The same in all connections with one node, also after a restart; 0 if the driver cannot tell
    /// nodes apart. Only a signed network uses it.
    std::uint64_t identity = 0;
};
struct PeerDisconnected {
    PeerId peer;
};
struct MessageArrived {
    PeerId peer;
    Message message;
};
struct TimerFired {
    Timer timer;
};
struct MiningSwitched {
    bool on = false;
};
/// A nonce with which the header of this mining job meets its target.
struct NonceFound {
    std::uint64_t job = 0;
    std::uint32_t nonce = 0;
};
/// This participant finds a block now, on a network with sampled proof of work.
struct BlockGranted {};
struct PaymentOrdered {
    PayOrder order;
};
/// A user submits a transaction made elsewhere. It is relayed like a local payment.
struct PaymentSubmitted {
    TransactionIndex payment = no_transaction;
};
/// A dialled address did not answer in time. The driver chooses the time limit.
struct DialFailed {
    NetworkAddress address;
};
/// A user, a file or a name service gives addresses of participants.
struct AddressesGiven {
    std::vector<NetworkAddress> addresses;
};

/// A user submits a block made elsewhere. It is treated like a block mined here. The event holds
/// the block itself, so that a refused one leaves no trace in the archive.
struct BlockSubmitted {
    Boxed<Block> block;
};

/// A payment has waited too long. It leaves the pool with all that depend on it. The driver chooses
/// the time limit.
struct PaymentExpired {
    TransactionIndex payment = no_transaction;
};

/// A user forbids to follow a connected block and its descendants, or allows it again
/// (LocalChain::set_aside). Peers that follow it are not to blame.
struct BlockSetAside {
    BlockIndex block = no_block;
    bool is_aside = true;
};

/// A user stops the clock by which blocks are made and judged at this time; without one, it is the
/// participant's clock again. Timers are not affected.
struct LedgerTimeSet {
    std::optional<Time> time;
};

/// Whom a lone signer must hear after a start, before it signs.
enum class AwaitedPeer : std::uint8_t {
    nobody,  ///< its operator says that there is no other node
    known,   ///< a machine of the club that it has had as a peer, if there is any
    named,   ///< one of those, or a peer that its operator has named
    any,     ///< a named peer has answered, perhaps on a connection that it has made itself
};

/// What a driver knows of its machine.
struct OwnMachine {
    std::uint64_t id = 0;  ///< as its peers have it in PeerConnected
    bool is_disk_low = false;
};

/// Why the second copy of a node's blocks does not let a lone signer begin (docs/design/reach.md).
enum class CopyWait : std::uint8_t {
    over,
    reading,  ///< not even a peer ends this wait
    missing,  ///< the copy cannot be read
};

/// What a driver gives a participant of a signed network
/// (core/participant/signing/signed_chain.hpp). It is encoded, because it comes from files and goes
/// into records. The driver checks it first: wrong bytes have no effect.
struct SigningInput {
    enum class Kind : std::uint8_t {
        // What Effects::keep was given last comes back in this order, after each start.
        conflict,  ///< a ConflictProof
        record,    ///< a VoteRecord, which makes the participant a signer
        consent,   ///< a Consent, also a new one
        // Orders of the operator.
        change,    ///< a SignerChange to be proposed
        force,     ///< the Signers of a forced handover
        resume,    ///< no bytes: sign again, although the record was in doubt
        evidence,  ///< certificates that a light wallet has shown
        // After each start, as well.
        notes,  ///< the SignerNotes that Effects::keep was given last; they come before the record
        await,  ///< an AwaitedPeer, before all files: the key signs nothing until peers had their
                ///< say
        approve,  ///< an order: the Signers of a list that the key is to approve
        serve,    ///< the URL at which the node serves wallets, or no bytes; whenever it changes
        own_machine,    ///< the fields of an OwnMachine, after all files, and whenever they change
        admit,          ///< an order: a machine's id, and a flag that is 0 to drop it
        copy_seen,      ///< a machine's id, and a flag that is 1: two running nodes have that id
        servers,        ///< the ServerTrials, whenever they change
        await_copy,     ///< a CopyWait: before `await` if the node keeps a copy, and whenever it
                        ///< changes
        copied_blocks,  ///< a list of SignedBlock from that copy, the lowest first
    };

    Kind kind{};
    Bytes bytes{};

    [[nodiscard]] static SigningInput awaiting(AwaitedPeer peer) {
        return {Kind::await, {static_cast<Byte>(peer)}};
    }
    [[nodiscard]] static SigningInput awaiting(CopyWait wait) {
        return {Kind::await_copy, {static_cast<Byte>(wait)}};
    }
    /// Returns an input of the kind `own_machine`, `admit` or `copy_seen`.
    [[nodiscard]] static SigningInput of_machine(Kind kind, std::uint64_t id, bool flag) {
        SigningInput input{kind};
        Encoder{input.bytes}.fields(id, static_cast<std::uint8_t>(flag));
        return input;
    }
};

using Event = std::variant<Started, PeerConnected, PeerDisconnected, MessageArrived, TimerFired,
                           MiningSwitched, NonceFound, BlockGranted, PaymentOrdered,
                           PaymentSubmitted, DialFailed, AddressesGiven, BlockSubmitted,
                           PaymentExpired, BlockSetAside, LedgerTimeSet, SigningInput>;

}  // namespace bezant
