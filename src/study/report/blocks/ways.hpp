// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <string>
#include <vector>

#include "study/report/people.hpp"

namespace bezant::report {

/// The way of a block or a payment through the network: who gave each participant its first copy.
struct Way {
    std::map<sim::ParticipantId, sim::ParticipantId> senders;  ///< by receiver
    std::vector<sim::ParticipantId> receivers;                 ///< in order of time

    /// Returns the receivers by the number of links that their copy has crossed, from one link on.
    [[nodiscard]] std::vector<std::vector<sim::ParticipantId>> by_hops() const;
    /// Says who told some of the receivers: "Alice told Bob and Grace; Bob told Carol". Of many
    /// receivers it counts the later ones.
    [[nodiscard]] std::string text(std::span<const sim::ParticipantId> told,
                                   const Roster& people) const;
};

/// The ways of all blocks and payments that participants have received.
struct Ways {
    std::map<BlockIndex, Way> blocks;
    std::map<TransactionIndex, Way> payments;

    void delivered(sim::ParticipantId from, sim::ParticipantId to, const Message& message);
};

}  // namespace bezant::report
