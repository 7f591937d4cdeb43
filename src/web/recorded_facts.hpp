// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "core/chain/archive.hpp"
#include "sim/observer.hpp"
#include "web/recording.hpp"

namespace bezant::web {

/// Describes blocks and payments in a recording, numbers them, and records how they travel.
class RecordedFacts {
public:
    /// What the archive cannot say.
    struct Source {
        std::function<Duration()> elapsed;
        std::function<std::optional<sim::ParticipantId>(const PublicKeyHash&)> owner_of;
        /// False for a cheater's copy of a block: it has the key of a miner that did not make it.
        std::function<bool(BlockIndex)> was_mined;
    };

    /// The recording and the archive must outlive this object.
    RecordedFacts(Recording& recording, const Archive& archive, Source source);

    /// The number that the page knows a block or payment by. What has none yet is described first.
    std::uint32_t number_of(BlockIndex block);
    std::uint32_t number_of(TransactionIndex payment);
    [[nodiscard]] bool has(BlockIndex block) const { return block_numbers_.contains(block.value); }
    [[nodiscard]] bool has(TransactionIndex payment) const {
        return payment_numbers_.contains(payment.value);
    }
    /// What the numbers stand for.
    [[nodiscard]] const std::vector<BlockIndex>& blocks() const { return blocks_; }
    [[nodiscard]] const std::vector<TransactionIndex>& payments() const { return payments_; }

    /// Records the journey of a block or payment if that is new to its receiver. Returns whether
    /// so.
    bool add_transfer(const page::Journey& journey, bool is_block, std::uint32_t number);

private:
    void describe(BlockIndex block);
    void describe(TransactionIndex payment);
    [[nodiscard]] std::vector<page::Coin> coins_of(const std::vector<Output>& outputs) const;

    Recording& recording_;
    const Archive& archive_;
    Source source_;
    std::vector<BlockIndex> blocks_;  ///< by number
    boost::unordered_flat_map<std::uint32_t, std::uint32_t> block_numbers_;
    std::vector<TransactionIndex> payments_;  ///< by number
    std::vector<std::uint64_t> fees_;         ///< of payments, by number
    boost::unordered_flat_map<std::uint32_t, std::uint32_t> payment_numbers_;
    /// When each block or payment reaches each participant, for those that have or will have it.
    boost::unordered_flat_map<std::uint64_t, Duration> arrivals_;
};

}  // namespace bezant::web
