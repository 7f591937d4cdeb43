// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "core/participant/addresses/address_buckets.hpp"
#include "sim/attacks/eclipse/eclipse_view.hpp"
#include "sim/summary.hpp"

namespace bezant::sim {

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
