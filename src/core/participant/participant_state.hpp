// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "core/base/prefetch.hpp"
#include "core/base/random.hpp"
#include "core/chain/archive.hpp"
#include "core/chain/local_chain.hpp"
#include "core/chain/tables/index_set.hpp"
#include "core/mempool/mempool.hpp"
#include "core/participant/addresses/address_book.hpp"
#include "core/participant/addresses/address_exchange.hpp"
#include "core/participant/blocks/block_requests.hpp"
#include "core/participant/blocks/compact_senders.hpp"
#include "core/participant/blocks/fork_limit.hpp"
#include "core/participant/blocks/miner.hpp"
#include "core/participant/limits.hpp"
#include "core/participant/participant.hpp"
#include "core/participant/payments/orphan_payments.hpp"
#include "core/participant/payments/payment_relay.hpp"
#include "core/participant/payments/payment_requests.hpp"
#include "core/participant/payments/refused_payments.hpp"
#include "core/participant/peers/outbound.hpp"
#include "core/participant/peers/peers.hpp"
#include "core/participant/signing/signed_chain.hpp"
#include "core/participant/wallet.hpp"

namespace bezant {

/// The whole state of a participant. Each part keeps its own invariants; functions that take a Turn
/// combine the parts.
struct alignas(2 * cache_line_bytes) ParticipantState {
    ParticipantState(Archive& facts, std::unique_ptr<const Signer> key, ParticipantOptions chosen,
                     Random seeded, std::optional<RememberedPeers> remembered)
        : archive(facts),
          options(chosen),
          chain(facts, options.fork_choice == nullptr ? MostWorkFirstSeen::instance()
                                                      : *options.fork_choice),
          pool(facts, options.mempool),
          wallet(std::move(key)),
          orphans(pool),
          random(seeded),
          addresses(remembered ? std::move(remembered->book) : empty_book(options, seeded)),
          address_random(random_for_addresses(addresses.secret(), seeded)) {
        if (remembered) outbound.anchors = outbound.kept_anchors = std::move(remembered->anchors);
        hello_nonce = draw_public_nonce();
    }

    /// Returns a random number that peers may see: a keyed hash of a drawn number, so that it
    /// reveals nothing about earlier or later draws.
    [[nodiscard]] std::uint64_t draw_public_nonce();

    /// Returns the time by which blocks are made and judged.
    [[nodiscard]] Time ledger_time(Time now) const { return set_ledger_time.value_or(now); }

    /// Whether the network's members are few, and should all know each other. That is so wherever
    /// private addresses count, since these give no protection by network groups.
    [[nodiscard]] bool is_on_small_network() const {
        return options.address_realm == AddressRealm::private_network;
    }

    // Every event reads these members, so they share four cache lines
    // (core/participant/prefetching.cpp).
    Archive& archive;
    bool is_signed = archive.parameters().is_signed();
    bool peers_dropped = false;  ///< some peers must be removed at the end of the turn
    bool tip_held_back =
        false;  ///< the tip was not announced (core/participant/blocks/block_announcer.hpp)
    bool wallet_lacks_stored_coins = false;  ///< see core/participant/blocks/chain_follow.hpp
    Peers peers;
    PaymentRelay relay;

    ParticipantOptions options;
    /// Sent in every hello. A participant that receives its own nonce has dialled itself.
    std::uint64_t hello_nonce = 0;

    alignas(cache_line_bytes) LocalChain chain;
    IndexSet stored;  ///< blocks that were given to the disk or read from it
    alignas(cache_line_bytes) Mempool pool;
    Wallet wallet;
    Miner miner;

    Duration clock_difference;  ///< as last reported to the user
                                ///< (core/participant/peers/clock_comparison.hpp)

    std::optional<PeerId> header_lead;  ///< the only peer asked for headers while we are far behind
    ForkLimit fork_limit;
    BlockRequests block_requests;
    CompactSenders compact_senders;

    // Every new payment reads these members.
    alignas(cache_line_bytes) OrphanPayments orphans;
    PaymentRequests payment_requests;
    RefusedPayments refused;
    bool retries_when_idle = false;  ///< whether any peer may have Retry::when_idle
    Random random;
    Amount
        fee_floor;  ///< of the pool, when last computed (core/participant/payments/fee_floor.hpp)
    bool pool_was_full = false;  ///< at that time

    /// Size of the memory at which facts are forgotten next (core/participant/forgetting.hpp).
    struct {
        std::size_t transactions = 0;
        std::size_t bytes = 0;  ///< of transactions and their coins
        std::size_t names = 0;  ///< ids of payments that have not arrived
    } forget_at;

    AddressBook addresses;
    Random address_random;  ///< for all draws about addresses; its numbers are never shown
    Outbound outbound;
    AddressExchange exchange;

    std::optional<Time> set_ledger_time;  ///< see LedgerTimeSet
    std::unique_ptr<SignedChain> signed_chain =
        is_signed ? std::make_unique<SignedChain>(*this) : nullptr;

private:
    static AddressBook empty_book(const ParticipantOptions& options, const Random& random);
    static Random random_for_addresses(const AddressSecret& secret, const Random& random);
};

}  // namespace bezant
