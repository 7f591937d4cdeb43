// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/signer_notes.hpp"

#include <algorithm>

#include "core/ledger/list_codec.hpp"

namespace bezant {

bool SignerNotes::add(const SignedBlock& block) {
    if (std::ranges::count(blocks, block) > 0) return false;
    blocks.push_back(block);
    std::size_t bytes = 0;
    for (const SignedBlock& each : blocks) bytes += encoded_size(each.block);
    while (blocks.size() > blocks_max || bytes > block_bytes_max) {
        bytes -= encoded_size(blocks.front().block);
        blocks.erase(blocks.begin());
    }
    return true;
}

bool SignerNotes::add(const SignerChange& change) {
    if (std::ranges::count(changes, change) > 0) return false;
    std::erase_if(changes, [&](const SignerChange& each) { return each.epoch != change.epoch; });
    if (changes.size() == changes_max) changes.erase(changes.begin());
    changes.push_back(change);
    return true;
}

void SignerNotes::encode(Encoder& out) const {
    out.size(peers.size());
    for (const std::uint64_t peer : peers) out.u64(peer);
    write_list(out, blocks);
    write_list(out, changes);
    bezant::encode(out, machines);
    write_flag(out, is_record_in_doubt);
}

SignerNotes SignerNotes::decode(Decoder& in, std::uint32_t version) {
    SignerNotes notes;
    for (auto left = in.number("peer count", peers_max); left > 0; --left)
        notes.peers.insert(in.u64("peer"));
    notes.blocks = read_list(in, "block count", blocks_max, decode_signed_block);
    notes.changes = read_list(in, "change count", changes_max, decode_signer_change);
    if (version > 1) {
        notes.machines = decode_known_machines(in);
        notes.is_record_in_doubt = read_flag(in, "is record in doubt");
    } else {
        for (const MachineId peer : notes.peers)
            notes.machines.roster.entries[peer].is_admitted = true;
    }
    return notes;
}

}  // namespace bezant
