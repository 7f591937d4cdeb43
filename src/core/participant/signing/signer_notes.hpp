// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <set>

#include "core/participant/signing/machines/known_machines.hpp"
#include "core/rules/signer_files.hpp"

namespace bezant {

/// What a signer remembers in order to recover from accidents. Unlike its VoteRecord, this seldom
/// changes, and losing it never makes the key vote twice for a height that its record has.
struct SignerNotes {
    static constexpr FileMagic magic{0x89, 'B', 'Z', 'N', '\r', '\n', 0x1a, '\n'};
    static constexpr std::uint32_t latest_version = 2;
    static constexpr std::size_t peers_max = 32;
    static constexpr std::size_t blocks_max = 16;
    static constexpr std::size_t changes_max = 16;
    static constexpr std::size_t block_bytes_max = 64'000'000;  ///< of all together

    /// The club's machines that it has had as peers. A lone signer awaits one of them after a
    /// start.
    std::set<MachineId> peers{};
    /// Blocks that perhaps no store has, oldest first: its forced handovers, and its last proposal
    /// in each epoch that it has left by consent, which a withdrawal needs.
    std::vector<SignedBlock> blocks{};
    /// The changes that it has approved through its node, each with only that approval.
    std::vector<SignerChange> changes{};
    /// Version 1 lacks this, and counts all its peers as admitted.
    KnownMachines machines{};
    /// `force` has ended a suspension, so the record may still lack votes of the earlier epochs.
    bool is_record_in_doubt = false;

    /// Adds a block, and drops the oldest beyond the limits. Returns false if it was there.
    bool add(const SignedBlock& block);
    /// Adds a change, and drops those of other epochs, or the oldest. Returns false if it was
    /// there.
    bool add(const SignerChange& change);

    [[nodiscard]] static std::uint32_t version() { return latest_version; }
    void encode(Encoder& out) const;
    [[nodiscard]] static SignerNotes decode(Decoder& in, std::uint32_t version);
};

}  // namespace bezant
