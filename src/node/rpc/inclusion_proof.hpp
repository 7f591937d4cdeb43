// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "core/ledger/merkle_branch.hpp"

namespace bezant::rpc {

/// Proves that transactions are in a block (docs/spec/formats.md, "Inclusion proof"). It carries
/// them whole, because the leaves of the tree are full ids, from which the ids do not follow.
struct InclusionProof {
    struct Entry {
        MerkleProof proof;
        Transaction transaction;
    };

    BlockHeader header;
    std::vector<Entry> entries{};
};

void encode(Encoder& out, const InclusionProof& proof);
[[nodiscard]] Result<InclusionProof, DecodeError> inclusion_proof_from_bytes(ByteView bytes);

/// Returns the ids of the transactions. Returns none unless all entries lead to the header's merkle
/// root, have the same count, and have rising positions.
[[nodiscard]] std::vector<TransactionId> proven_ids(const InclusionProof& proof);

}  // namespace bezant::rpc
