// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "node/store/index/index_records.hpp"
#include "node/store/ledger_companion.hpp"

namespace bezant::store {

/// The effect of one transaction of a block on one address.
struct AddressTouch {
    PublicKeyHash owner;
    std::uint32_t position = 0;  ///< of the transaction in the block
    Amount received;             ///< sum of its outputs to the address
    Amount spent;                ///< sum of the address's coins that it spends
};

/// The parts of a block that an index of transactions and addresses needs.
struct IndexedBlock {
    std::vector<TransactionId> ids;     ///< of its transactions, in their order
    std::vector<AddressTouch> touches;  ///< sorted by owner, then by transaction
    std::vector<SpentCoin> created;     ///< the coins that it creates, in the order of its outputs
};

/// Extracts these parts from a block.
[[nodiscard]] IndexedBlock indexed(const ChainStep& step);

/// Returns the entry that follows an address's last one after the transaction `id`.
[[nodiscard]] AddressEntry entry_after(const AddressEntry& last, const AddressTouch& touch,
                                       const TransactionId& id);

}  // namespace bezant::store
