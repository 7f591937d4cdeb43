// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "core/base/random.hpp"
#include "core/base/time.hpp"
#include "core/base/uint256.hpp"
#include "core/chain/archive.hpp"
#include "core/chain/local_chain.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/mempool/block_template.hpp"
#include "core/mempool/mempool.hpp"
#include "core/participant/addresses/address_book_codec.hpp"
#include "core/participant/effects.hpp"
#include "core/participant/event.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/wallet.hpp"

namespace bezant {

struct ParticipantState;
class SignedChain;

/// How new blocks are relayed.
enum class BlockRelay : std::uint8_t {
    headers,  ///< announced by their headers and sent whole
    compact,  ///< as compact blocks, between peers that both read them
};

/// Settings that may differ between participants of one network. A duration of 0 disables its
/// feature.
struct ParticipantOptions {
    MempoolLimits mempool{};
    /// Mean delay that gathers payments for a peer.
    Duration announce_interval = milliseconds(100);
    Duration request_timeout = seconds(20);
    Duration ping_interval = seconds(120);
    Duration template_interval = seconds(10);  ///< longest age of the block being mined
    /// Mean time until a peer is told the pool's new fee floor.
    Duration fee_floor_interval = seconds(600);
    std::size_t blocks_in_flight_per_peer_max = 16;
    std::size_t payments_in_flight_per_peer_max = 1'000;
    /// Bytes of bodies that wait for their ancestors. From half of it on, only bodies that can be
    /// connected at once are requested. Beyond it, a body that must wait is dropped and requested
    /// again.
    std::size_t waiting_body_bytes_max = 128'000'000;
    BlockRelay block_relay = BlockRelay::headers;
    /// Number of transactions in memory from which on forget_buried frees memory.
    std::size_t transactions_in_memory_min = 10'000;
    bool mines = false;  ///< from the start
    /// The key that receives the block reward. Default: the participant's own key, which signs the
    /// blocks in any case.
    std::optional<PublicKeyHash> payout{};
    /// The work that the network's chain is known to have. Headers of a chain with less work are
    /// not kept. Without it, a new participant keeps the headers that it receives first, until it
    /// has caught up (core/participant/blocks/header_intake.hpp).
    Uint256 minimum_work{};
    /// Decides which chain to follow; null: the rule of the ledger. Must outlive the participant.
    const ForkChoice* fork_choice = nullptr;

    // Outbound and inbound connections (core/participant/peers/outbound.hpp,
    // core/participant/peers/inbound.hpp).
    /// Connections that the participant makes by itself; 0: the driver makes all of them.
    std::size_t outbound_slots = 0;
    std::size_t inbound_slots = peers_max;    ///< a further peer is refused, or another one evicted
    Duration dial_interval = seconds(5);      ///< how often free slots are filled; not 0
    Duration feeler_interval = seconds(120);  ///< mean time between dials that only test an address

    // Exchange of addresses (core/participant/addresses/address_book.hpp,
    // core/participant/addresses/address_exchange.hpp).
    /// Where others can dial this participant. The host 0.0.0.0 stands for the one that a peer
    /// sees.
    std::optional<NetworkAddress> advertised_address{};
    AddressRealm address_realm = AddressRealm::internet;
    AddressBookLimits address_book{};
    Duration address_interval = seconds(30);  ///< mean delay that gathers addresses for a peer

    /// While work waits, a signer gives round r this time, multiplied by r + 1. Only a simulation
    /// changes it.
    Duration round_timeout = seconds(1);
};

/// What an external miner may choose about the next block.
struct BlockPreferences {
    std::optional<PublicKeyHash> paid{};  ///< default: the receiver of the participant's own blocks
    TreeShape shape = TreeShape::any;
    const PaymentSet* only = nullptr;  ///< see Mempool::select
    PaymentBytes bytes{};
};

/// One participant of the network: its keys, copy of the ledger, pool, peers and miner.
///
/// A deterministic state machine: events enter by `handle`, and effects leave by Effects. It owns
/// no clock, socket, file, thread or global variable, so the same events give the same effects. Not
/// thread-safe.
class Participant {
public:
    /// `archive` must outlive the participant. `stored` are the blocks kept from an earlier run,
    /// parents before children; they are known at once. `remembered` is the address book of an
    /// earlier run. Without it, the book is empty and its secret is drawn from `random`. On a
    /// network with strangers, the driver must pass an empty book with a secret from a secure
    /// source: only then do the nonces that strangers see reveal nothing about other random
    /// numbers.
    Participant(Archive& archive, std::unique_ptr<const Signer> key, ParticipantOptions options,
                Random random, std::span<const BlockIndex> stored = {},
                std::optional<RememberedPeers> remembered = std::nullopt);
    /// Creates a participant that holds its signing key itself.
    Participant(Archive& archive, SigningKey key, ParticipantOptions options, Random random,
                std::span<const BlockIndex> stored = {},
                std::optional<RememberedPeers> remembered = std::nullopt);
    ~Participant();
    Participant(Participant&&) noexcept;
    Participant& operator=(Participant&&) noexcept;

    /// Handles an event that happened at `now`, by this participant's own clock.
    void handle(const Event& event, Time now, Effects& effects);

    /// The address of its state, for core/participant/prefetching.hpp. It never changes.
    [[nodiscard]] const ParticipantState* state_to_prefetch() const { return state_.get(); }

    /// Frees memory. For a driver whose participant has an archive of its own with a storage: call
    /// it between two events, after new facts were stored. Costs nothing until there is enough to
    /// free.
    void forget_buried();
    /// Whether there is enough to free for `forget_buried`.
    [[nodiscard]] bool is_forgetting_due() const;
    /// Frees memory as `forget_buried` does, however little. Linear in the facts in memory.
    void forget_unused();

    /// Marks the facts that this participant may still use. For a driver of several participants
    /// that share an archive, before the archive forgets buried facts.
    void hold_waiting_facts(HeldFacts& held) const;

    /// Returns the block that this participant would mine now, for an external search of the nonce.
    /// The finished block comes back as BlockSubmitted.
    [[nodiscard]] Block next_block(Time now, const BlockPreferences& preferences = {}) const;

    /// Whether this payment was requested from the peer and has not arrived.
    [[nodiscard]] bool is_awaited(TransactionIndex payment, PeerId from) const;

    /// Whether it is fetching blocks of a chain that is ahead by more than `blocks_behind_max`. A
    /// block on its tip would then be stale.
    [[nodiscard]] bool is_catching_up() const;
    /// Whether it knows that a chain with more work may exist: it has its headers, and a peer has
    /// the blocks or none is connected; or no peer has answered its request for headers yet.
    [[nodiscard]] bool lacks_blocks() const;
    /// Returns the least fee for a kilobyte that each peer relays, from low to high.
    [[nodiscard]] std::vector<Amount> fee_floors_of_peers() const;
    /// Returns a block that was set aside, if a peer follows it to more work than the tip has.
    [[nodiscard]] std::optional<BlockIndex> disputed_block() const;
    /// Whether any connected peer has sent its hello.
    [[nodiscard]] bool has_peers() const;
    [[nodiscard]] bool is_mining() const;
    /// The version of the protocol in a peer's hello; 0 before it has arrived.
    [[nodiscard]] std::uint32_t version_of(PeerId peer) const;
    /// The score of a peer's misconduct (core/participant/peers/conduct.hpp).
    [[nodiscard]] std::uint32_t score_of(PeerId peer) const;
    /// The time by which it makes and judges blocks: `now`, unless LedgerTimeSet has given another.
    [[nodiscard]] Time ledger_time(Time now) const;

    /// Goes on with the tip of an earlier run, in which these blocks were set aside. For a
    /// participant with a storage, before its first event.
    void resume(BlockIndex tip, std::vector<BlockIndex> set_aside);

    [[nodiscard]] const LocalChain& chain() const;
    /// Null unless the network is signed.
    [[nodiscard]] const SignedChain* signed_chain() const;
    [[nodiscard]] const Mempool& mempool() const;
    /// With a storage, the wallet lacks its coins from before the start until the first PayOrder,
    /// `balance` or `spendable`, which reads all stored coins.
    [[nodiscard]] const Wallet& wallet() const;
    [[nodiscard]] Balance balance() const;
    /// Returns how far the clocks of most peers are ahead of this one, as the last ClockDiffers
    /// said.
    [[nodiscard]] Duration clock_difference() const;
    /// Returns Balance::spendable, or a part of it that is at least `enough`. Reads only the
    /// largest coins.
    [[nodiscard]] Amount spendable(Amount enough) const;
    [[nodiscard]] const PublicKey& public_key() const;
    /// The known addresses and the peers to dial first, to be kept over restarts
    /// (core/participant/addresses/address_book_codec.hpp).
    [[nodiscard]] const AddressBook& addresses() const;
    [[nodiscard]] std::vector<NetworkAddress> anchors() const;
    [[nodiscard]] std::size_t memory_bytes() const;

private:
    std::unique_ptr<ParticipantState> state_;
};

}  // namespace bezant
