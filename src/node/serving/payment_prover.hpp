// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <list>

#include "node/store/index/ledger_index.hpp"
#include "wallet/light/messages.hpp"

namespace bezant::serving {

/// Finds the confirmed payments of owners, and proves them. It keeps the last few blocks that it
/// has read, because many wallets ask for the newest one.
class PaymentProver {
public:
    /// The index must be complete, and have the question's last block on its chain. The cost is
    /// bounded by the limits of a page (node/serving/limits.hpp).
    [[nodiscard]] light::Payments find(const light::GetPayments& question,
                                       const store::LedgerIndex& index, const Archive& archive);

private:
    struct ReadBlock {
        BlockHash hash;
        Block block;
        MerkleTree tree;
        std::size_t bytes = 0;
    };

    /// The result is valid until the next call.
    [[nodiscard]] const ReadBlock& read(const BlockHash& hash, const store::StoredLedger& ledger);

    std::list<ReadBlock> blocks_;  ///< the one that was used last is first
};

}  // namespace bezant::serving
