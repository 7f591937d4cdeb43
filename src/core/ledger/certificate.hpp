// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <vector>

#include "core/ledger/codec.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant {

// What signers sign (docs/design/signed.md; docs/spec/formats.md, "Signed networks").

inline constexpr std::size_t signers_max = 16;
/// All handovers of a chain must fit into one message.
inline constexpr std::size_t handovers_max = 200;
inline constexpr std::size_t kept_blocks_max = 48;
inline constexpr std::size_t certificate_bytes_max = 2'400;

/// A block by its place in a chain.
struct BlockName {
    Height height;
    BlockHash hash;

    friend bool operator==(const BlockName&, const BlockName&) = default;
};

struct EpochIdTag;
using EpochId = FixedBytes<EpochIdTag, 32>;

/// What the signers of an epoch decide for one height.
struct Decision {
    EpochId epoch;
    BlockName block;
    Signers next{};  ///< the signers after this block, if it is a handover
    /// If the handover is forced: the block's parent, and further ancestors at growing distances.
    std::vector<BlockName> kept{};

    [[nodiscard]] bool is_handover() const { return !next.empty(); }
    [[nodiscard]] bool is_forced() const { return !kept.empty(); }

    friend bool operator==(const Decision&, const Decision&) = default;
};

/// Votes for a decision. It certifies the block once they are a quorum.
struct Certificate {
    Decision decision;
    /// By the signer's position in the epoch's list or, if the handover is forced, in the next one.
    std::map<std::size_t, Signature> votes{};

    friend bool operator==(const Certificate&, const Certificate&) = default;
};

/// Signatures of `approval_message`.
using Approvals = std::map<PublicKey, Signature>;

/// A certified block, or a proposal.
struct SignedBlock {
    Block block;
    Certificate certificate;
    Approvals approvals{};  ///< only in the proposal of a handover

    friend bool operator==(const SignedBlock&, const SignedBlock&) = default;
};

[[nodiscard]] constexpr std::size_t quorum_of(std::size_t signers) { return 2 * signers / 3 + 1; }
/// Returns how many of so many signers may cheat without a fork.
[[nodiscard]] constexpr std::size_t dishonest_max(std::size_t signers) {
    return 2 * quorum_of(signers) - signers - 1;
}

/// Whether a list has from 1 to `signers_max` keys, and none twice.
[[nodiscard]] bool is_valid_list(const Signers& signers);
[[nodiscard]] std::optional<std::size_t> position_in(const Signers& signers, const PublicKey& key);
/// Returns the first eight digits of each key, with commas.
[[nodiscard]] std::string short_keys(const Signers& signers);

[[nodiscard]] Hash256 vote_message(const Decision& decision);
[[nodiscard]] Hash256 approval_message(const EpochId& epoch, const Signers& next, bool has_rounds);
[[nodiscard]] EpochId epoch_after(const Decision& handover);
/// Returns the name by which people pass an epoch on: the first 16 bytes of its id, in hexadecimal.
[[nodiscard]] std::string epoch_name(const EpochId& epoch);

/// Lets a block commit to the decision's handover, if there is one, and the decision name the
/// block. `has_rounds` says whether the signers after a handover take turns.
void bind_block(Block& block, Decision& decision, bool has_rounds = false);
[[nodiscard]] bool is_bound(const Block& block, const Decision& decision);
/// On a signed network, the nonce says whether a block is a handover.
[[nodiscard]] inline bool hands_over(const BlockHeader& header) { return header.nonce != 0; }
/// Whether the block is a handover to signers who take turns. To a certificate's reader it makes no
/// difference.
[[nodiscard]] inline bool begins_rounds(const BlockHeader& header) { return header.nonce == 2; }

void encode(Encoder& out, const BlockName& block);
void encode(Encoder& out, const Signers& signers);
void encode(Encoder& out, const Approvals& approvals);
void encode(Encoder& out, const Certificate& certificate);
void encode(Encoder& out, const SignedBlock& block);

[[nodiscard]] BlockName decode_block_name(Decoder& in);
/// Reads a valid list.
[[nodiscard]] Signers decode_signers(Decoder& in);
[[nodiscard]] Approvals decode_approvals(Decoder& in);
[[nodiscard]] Certificate decode_certificate(Decoder& in);
[[nodiscard]] std::vector<Certificate> decode_handovers(Decoder& in);
/// Reads at most `evidence_max` certificates.
[[nodiscard]] std::vector<Certificate> decode_evidence(Decoder& in);
inline constexpr std::size_t evidence_max = 8;
[[nodiscard]] SignedBlock decode_signed_block(Decoder& in);

}  // namespace bezant
