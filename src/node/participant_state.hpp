// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "base/prefetch.hpp"
#include "base/random.hpp"
#include "chain/archive.hpp"
#include "chain/index_set.hpp"
#include "chain/local_chain.hpp"
#include "mempool/mempool.hpp"
#include "node/addresses/address_book.hpp"
#include "node/addresses/address_exchange.hpp"
#include "node/blocks/block_requests.hpp"
#include "node/blocks/compact_senders.hpp"
#include "node/blocks/miner.hpp"
#include "node/limits.hpp"
#include "node/participant.hpp"
#include "node/payments/orphan_payments.hpp"
#include "node/payments/payment_relay.hpp"
#include "node/payments/payment_requests.hpp"
#include "node/payments/refused_payments.hpp"
#include "node/peers/outbound.hpp"
#include "node/peers/peers.hpp"
#include "node/wallet.hpp"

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

    // Every event reads these members, so they share four cache lines (node/prefetching.cpp).
    Archive& archive;
    bool peers_dropped = false;  ///< some peers must be removed at the end of the turn
    bool tip_held_back = false;  ///< the tip was not announced (node/blocks/block_announcer.hpp)
    bool wallet_lacks_stored_coins = false;  ///< see node/blocks/chain_follow.hpp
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

    Duration clock_difference;  ///< as last reported to the user (node/peers/clock_comparison.hpp)

    std::optional<PeerId> header_lead;  ///< the only peer asked for headers while we are far behind
    BlockRequests block_requests;
    CompactSenders compact_senders;

    // Every new payment reads these members.
    alignas(cache_line_bytes) OrphanPayments orphans;
    PaymentRequests payment_requests;
    RefusedPayments refused;
    Random random;
    Amount fee_floor;  ///< of the pool, when last computed (node/payments/fee_floor.hpp)

    /// Size of the memory at which facts are forgotten next (node/forgetting.hpp).
    struct {
        std::size_t transactions = 0;
        std::size_t bytes = 0;  ///< of transactions and their coins
        std::size_t names = 0;  ///< ids of payments that have not arrived
    } forget_at;

    AddressBook addresses;
    Random address_random;  ///< for all draws about addresses; its numbers are never shown
    Outbound outbound;
    AddressExchange exchange;

private:
    static AddressBook empty_book(const ParticipantOptions& options, const Random& random);
    static Random random_for_addresses(const AddressSecret& secret, const Random& random);
};

}  // namespace bezant
