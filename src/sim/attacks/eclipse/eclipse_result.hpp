// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/base/random.hpp"
#include "core/participant/addresses/address_book.hpp"
#include "core/participant/addresses/address_buckets.hpp"
#include "sim/observer.hpp"
#include "sim/summary.hpp"

namespace bezant::sim {

class World;

// How much of a victim's connections and address book an attacker has, as seen from outside.

/// Shares of the victim's connections that lead to the attacker; 0 if it has no connection.
struct ConnectionShares {
    double outbound = 0;  ///< of those that the victim made
    double inbound = 0;   ///< of those that others made
};
[[nodiscard]] ConnectionShares connection_shares(const World& world, ParticipantId victim,
                                                 ParticipantId attacker);

/// Returns how many blocks the victim is behind the chain that most participants follow; 0 while it
/// is down.
[[nodiscard]] std::uint32_t blocks_missed_by(const World& world, ParticipantId victim);

/// How much of an address book is the attacker's.
struct BookShare {
    std::size_t addresses = 0;        ///< addresses in the book
    std::size_t new_buckets = 0;      ///< new buckets with addresses of the attacker
    std::size_t relayed_buckets = 0;  ///< those that it reached only through honest participants
    std::size_t tried = 0;            ///< tried addresses of the attacker
    std::size_t tried_of_others = 0;  ///< tried addresses of all others
    /// Share of addresses drawn for a dial that are the attacker's.
    double draws = 0;
};
/// The addresses of an attacker.
struct OwnAddresses {
    std::set<NetworkAddress> all;
    std::vector<NetworkAddress> of_groups;  ///< one in each of its network groups
};
/// Measures an address book as it is after a restart, when every address may be dialled again. The
/// share of draws has an error of about one hundredth. Takes time quadratic in the number of the
/// attacker's groups.
[[nodiscard]] BookShare measure_book(const AddressBook& book, const AddressBookLimits& limits,
                                     const OwnAddresses& attackers, Time now, Random& random);

/// The result of an attempt to control all connections of a victim.
struct EclipseResult {
    AddressBookLimits limits;  ///< of the victim's book
    std::size_t slots = 0;     ///< outbound slots of the victim
    std::uint32_t groups = 0;  ///< network groups of the attacker's addresses

    ConnectionShares before;           ///< before the attack
    std::size_t anchors = 0;           ///< anchors that are honest peers
    std::size_t attacker_anchors = 0;  ///< anchors that are the attacker's addresses
    BookShare book;                    ///< after the restart
    ConnectionShares after;            ///< some minutes after the restart
    std::uint32_t blocks_missed = 0;   ///< blocks that the victim lacks after an hour

    [[nodiscard]] bool has_succeeded() const { return after.outbound == 1 && after.inbound == 1; }
    /// Returns the chance that all outbound slots are the attacker's, given the victim's address
    /// book after the restart.
    [[nodiscard]] double odds() const;
    /// Returns all numbers of the result.
    [[nodiscard]] std::vector<AttackOutcome::Figure> figures() const;
    /// Returns an explanation of the result, in a few sentences.
    [[nodiscard]] std::string detail() const;
    [[nodiscard]] std::string theory_text() const;
};

}  // namespace bezant::sim
