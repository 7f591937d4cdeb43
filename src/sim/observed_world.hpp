// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/time.hpp"
#include "core/chain/archive.hpp"
#include "core/rules/reason.hpp"
#include "sim/observer.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

/// When and by whom a block was mined, and when each participant accepted it. Once the block has
/// 100 confirmations, the vectors are emptied to save memory.
struct BlockHistory {
    BlockIndex block = no_block;
    std::optional<ParticipantId> miner;
    Time mined;
    /// How long after that an attacker published its block. Empty: not yet, or the miner is honest
    /// and publishes at once.
    std::optional<Duration> published;
    std::vector<std::optional<Duration>> reached;  ///< by participant, since `mined`
    std::vector<std::uint32_t> hops;  ///< by participant, links that it crossed to get there
    /// The rule that the block breaks, if a participant refused it.
    std::optional<Reason> violation{};
    std::uint32_t holders = 0;  ///< participants that have accepted it
    /// From its publication until half of the participants had it, and nine in ten; 0: not yet.
    Duration half{};
    Duration nine_tenths{};
    /// When it was first final at an honest participant (Summary::Finality).
    std::optional<Time> final_at{};
    /// The last round in which signers proposed it before that, and by whom. Empty without rounds.
    std::optional<std::uint32_t> round{};
    std::optional<ParticipantId> proposer{};

    /// When its miner published it, or found it if it is still secret.
    [[nodiscard]] Time published_at() const { return mined + published.value_or(Duration{}); }
    /// When a block of the main chain confirmed its payments. A proposal confirms nothing, so a
    /// signed block needs its certificate.
    [[nodiscard]] Time confirmed_at(const Parameters& parameters) const {
        return parameters.is_signed() ? final_at.value_or(mined) : published_at();
    }
};

/// What observers and reports see of a scenario's participants, whether their world is simulated or
/// real.
class ObservedWorld {
public:
    ObservedWorld() = default;
    ObservedWorld(const ObservedWorld&) = delete;
    ObservedWorld& operator=(const ObservedWorld&) = delete;
    virtual ~ObservedWorld() = default;

    [[nodiscard]] virtual const Scenario& scenario() const = 0;
    [[nodiscard]] virtual Duration elapsed() const = 0;  ///< since the start
    /// All blocks that any participant has made, with their bodies.
    [[nodiscard]] virtual const Archive& archive() const = 0;
    [[nodiscard]] virtual std::size_t size() const = 0;
    /// The tip of a participant; nothing while it does not run.
    [[nodiscard]] virtual std::optional<BlockIndex> tip_of(ParticipantId id) const = 0;
    /// The participant that has this key; nothing for other keys, such as an attacker's second one.
    [[nodiscard]] virtual std::optional<ParticipantId> owner_of(
        const PublicKeyHash& owner) const = 0;
    /// The tip that most running participants are on (most work at equal numbers).
    [[nodiscard]] virtual BlockIndex common_tip() const = 0;
    /// The history of a block, or null if none is kept.
    [[nodiscard]] virtual const BlockHistory* history(BlockIndex block) const = 0;
};

}  // namespace bezant::sim
