// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "sim/observer.hpp"

namespace bezant::sim {

/// The number of a block in the order of finding; the genesis block is 0.
using RelayBlockIndex = std::uint32_t;

/// A block in a simulation that only relays blocks.
struct RelayBlock {
    RelayBlockIndex parent = 0;
    std::uint32_t height = 0;
    ParticipantId miner = 0;
    std::uint32_t bytes = 0;
    std::uint64_t found_us = 0;        ///< since the start
    std::uint64_t published_us = 0;    ///< the same, if it is not secret
    std::uint64_t half_us = 0;         ///< from then until half of the participants had it
    std::uint64_t nine_tenths_us = 0;  ///< from then until nine in ten participants had it
    bool is_secret = true;
    std::uint32_t tips = 0;             ///< participants that have it as their tip
    std::optional<std::uint32_t> slot;  ///< of its RelayedBlock, while it is under way
};

/// What a participant knows of a block, in four bytes. Times are in microseconds after the block
/// was published; `time_us_max` stands for all later ones.
class BlockKnowledge {
public:
    static constexpr std::uint32_t time_us_max = 1'800'000'000;

    /// No announcement has come or is on its way.
    BlockKnowledge() = default;
    /// The first announcement that is on its way arrives then.
    static BlockKnowledge announced_at(std::uint64_t us) {
        return us < time_us_max ? BlockKnowledge{code(us)} : BlockKnowledge{};
    }
    /// The participant has requested the block.
    static BlockKnowledge requested() { return BlockKnowledge{0}; }
    /// The participant has had the block and all before it since then.
    static BlockKnowledge received_at(std::uint64_t us) { return BlockKnowledge{code(us) | 1U}; }

    /// Whether an announcement that arrives then would be the first news of the block.
    [[nodiscard]] bool is_news(std::uint64_t us) const { return bits_ > (code(us) | 1U); }
    /// Whether the block has been neither requested nor received.
    [[nodiscard]] bool is_missing() const { return bits_ != 0 && !is_received(); }
    [[nodiscard]] bool is_received() const { return (bits_ & 1U) != 0; }
    /// When the block was received, if it was.
    [[nodiscard]] std::uint32_t time_us() const { return (bits_ >> 1U) - 1; }

private:
    explicit BlockKnowledge(std::uint32_t bits) : bits_(bits) {}
    /// Returns a code that grows with the time and leaves the lowest bit free.
    static std::uint32_t code(std::uint64_t us) {
        return (static_cast<std::uint32_t>(std::min<std::uint64_t>(us, time_us_max)) + 1) << 1U;
    }

    std::uint32_t bits_ = UINT32_MAX - 1;
};

/// What participants know of a block that is under way. The memory is used again for later blocks.
struct RelayedBlock {
    RelayBlockIndex block = 0;
    std::vector<BlockKnowledge> knowledge;  ///< by participant
    std::uint32_t reached = 0;              ///< participants that have it
    std::uint64_t pending = 0;              ///< events to come that concern it
    std::vector<std::uint64_t> late_us;  ///< the times of receipt that BlockKnowledge cannot hold
    /// Participants that received a child of this block before the block itself, and the child's
    /// slot.
    std::vector<std::pair<ParticipantId, std::uint32_t>> waiting;
};

}  // namespace bezant::sim
