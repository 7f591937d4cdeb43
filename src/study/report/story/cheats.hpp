// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/world.hpp"

namespace bezant::report {

/// The payer of the oldest payment makes itself the payee, and offers the altered block to its
/// neighbours: first with the old nonce, then mined again.
struct AlteredPast {
    sim::ParticipantId cheat = 0;
    sim::ParticipantId payee = 0;  ///< of the true payment
    Height height;                 ///< of the altered block
    Height chain_height;           ///< of the true chain
    BlockHash true_hash;
    BlockHash altered_hash;  ///< with the old nonce
    std::vector<sim::ParticipantId> refused_by{};
    std::string_view rule{};  ///< the name of the rule by which the first of these refused it
    BlockHash mined_hash{};
    std::size_t unmoved = 0;  ///< other participants that are on the true tip after both offers
};

/// The last participant who has a free coin signs two payments of one coin, and hands each to its
/// payee. Then one miner, drawn from the seed, finds a block.
struct SpentTwice {
    struct Payment {
        sim::ParticipantId payee = 0;
        std::size_t holders = 0;  ///< participants that have it in their mempool before the block
        std::size_t confirming = 0;  ///< participants whose chain has it afterwards
    };
    sim::ParticipantId cheat = 0;
    Amount coin;
    std::array<Payment, 2> payments;
    sim::ParticipantId miner = 0;
    Height height{};  ///< of that block
};

/// What happened in two cheats. A cheat is missing if the run had no payment or no coin for it, or
/// if the network was too slow to carry it to everybody.
struct Cheats {
    std::optional<AlteredPast> altered_past;
    std::optional<SpentTwice> spent_twice;
};

/// Runs the rounds of a finished world again in a second world, and then lets participants cheat
/// there, by real messages to real participants. The first world does not change. It must have
/// rounds of mining with real work, at least three participants, no attack and no faults. The
/// observer may be null; it watches the second world. Takes about as long as the first run.
[[nodiscard]] Cheats try_cheats(const sim::World& original, sim::Observer* observer = nullptr);

}  // namespace bezant::report
