// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/inclusion_proof.hpp"

namespace bezant::rpc {

namespace {

InclusionProof decode_inclusion_proof(Decoder& in) {
    const std::size_t entry_bytes_min = encoded(MerkleProof{}).size() + transaction_bytes_min;
    InclusionProof proof{.header = decode_header(in)};
    proof.entries.resize(in.size("entry count", entry_bytes_min));
    for (InclusionProof::Entry& entry : proof.entries) {
        entry.proof = decode_merkle_proof(in);
        entry.transaction = decode_transaction(in);
    }
    return proof;
}

}  // namespace

void encode(Encoder& out, const InclusionProof& proof) {
    encode(out, proof.header);
    out.size(proof.entries.size());
    for (const InclusionProof::Entry& entry : proof.entries) {
        encode(out, entry.proof);
        encode(out, entry.transaction);
    }
}

Result<InclusionProof, DecodeError> inclusion_proof_from_bytes(ByteView bytes) {
    return whole(bytes, decode_inclusion_proof);
}

std::vector<TransactionId> proven_ids(const InclusionProof& proof) {
    std::vector<TransactionId> ids;
    const MerkleProof* before = nullptr;
    for (const InclusionProof::Entry& entry : proof.entries) {
        const bool follows = before == nullptr || (entry.proof.count == before->count &&
                                                   entry.proof.position > before->position);
        if (!follows ||
            !proves(entry.proof, full_transaction_id(entry.transaction), proof.header.merkle_root))
            return {};
        ids.push_back(transaction_id(entry.transaction));
        before = &entry.proof;
    }
    return ids;
}

}  // namespace bezant::rpc
