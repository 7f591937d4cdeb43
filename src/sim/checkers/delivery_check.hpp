// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_set.hpp>
#include <cstdint>
#include <span>
#include <vector>

#include "core/chain/local_chain.hpp"
#include "core/chain/tables/index_set.hpp"
#include "core/participant/message.hpp"
#include "sim/checkers/check_failure.hpp"
#include "sim/observer.hpp"

namespace bezant::sim {

/// Returns the blocks that a message brings: whole, compact, proposed or certified.
[[nodiscard]] std::vector<BlockIndex> blocks_in(const Message& message, const Archive& archive);

/// Checks "bytes_come_first": a participant uses a block or a payment of others only after it has
/// received all the bytes since its last start, or had the block on its disk. A compact block
/// counts as received once each of its transactions has come, in any message.
class DeliveryCheck {
public:
    DeliveryCheck(const Archive& archive, std::uint32_t participants)
        : archive_(archive), known_(participants) {}

    void started(ParticipantId who, std::span<const BlockIndex> stored);
    void arriving(ParticipantId who, const Message& message);
    /// Notes that a participant has made a block or a payment itself.
    void made(ParticipantId who, BlockIndex block) { add_block(who, block); }
    void made(ParticipantId who, TransactionIndex payment) {
        known_[who].transactions.insert(payment.value);
    }

    /// Checks that a participant may use the blocks of this change.
    [[nodiscard]] CheckResult check_use(ParticipantId who, const TipChange& change) const;
    /// Checks that a participant may use this payment.
    [[nodiscard]] CheckResult check_use(ParticipantId who, TransactionIndex payment) const;

    /// Returns the transactions that a participant has received or made.
    [[nodiscard]] const IndexSet& transactions_of(ParticipantId who) const {
        return known_[who].transactions;
    }

private:
    using Ids = boost::unordered_flat_set<FullTransactionId, DigestHasher>;

    struct alignas(cache_line_bytes) Known {
        IndexSet blocks;
        IndexSet compact_blocks;
        IndexSet transactions;
        Ids unindexed_transactions;  ///< received before the archive had them
    };

    void add_block(ParticipantId who, BlockIndex block);
    void add(ParticipantId who, const Transaction& transaction);
    [[nodiscard]] bool has(ParticipantId who, TransactionIndex transaction) const;
    [[nodiscard]] bool has(ParticipantId who, BlockIndex block) const;

    const Archive& archive_;
    std::vector<Known> known_;  ///< by participant
};

}  // namespace bezant::sim
