// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <vector>

#include "core/base/amount.hpp"
#include "core/ledger/block.hpp"

namespace bezant {

/// Results that follow from the bytes of a block's transactions, by position in the block. They are
/// computed once and travel with the block.
struct BlockFindings {
    std::vector<FullTransactionId> full_ids;
    MerkleRoot root;  ///< of the full ids
    std::vector<TransactionId> ids;
    /// The fees of the payments that were found sound (core/rules/sound_payment.hpp). Without a
    /// value, a payment was not checked, or is not sound.
    std::vector<std::optional<Amount>> fees;
};

/// The same for a payment outside of a block.
struct PaymentFindings {
    TransactionId id;
    std::optional<Amount> fee;
};

/// Computes the ids and the root, and leaves the fees empty. Hashes each transaction twice.
[[nodiscard]] BlockFindings identify(const Block& block);

}  // namespace bezant
