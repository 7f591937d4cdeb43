// SPDX-License-Identifier: Apache-2.0
#include "core/ledger/certificate.hpp"

#include <algorithm>
#include <set>

#include "core/base/hex.hpp"
#include "core/ledger/list_codec.hpp"

namespace bezant {

namespace {

void encode_handover(Encoder& out, const Decision& decision) {
    write_flag(out, decision.is_handover());
    if (!decision.is_handover()) return;
    encode(out, decision.next);
    write_list(out, decision.kept);
}

Bytes bytes_of_decision(const Decision& decision) {
    Bytes bytes;
    Encoder out{bytes};
    out.fields(decision.epoch);
    encode(out, decision.block);
    encode_handover(out, decision);
    return bytes;
}

TransactionId extranonce_for(const Decision& handover) {
    Bytes bytes;
    Encoder out{bytes};
    encode_handover(out, handover);
    return {tagged_hash("bezant/handover", bytes).bytes};
}

}  // namespace

bool is_valid_list(const Signers& signers) {
    return !signers.empty() && signers.size() <= signers_max &&
           std::set<PublicKey>(signers.begin(), signers.end()).size() == signers.size();
}

std::optional<std::size_t> position_in(const Signers& signers, const PublicKey& key) {
    const auto found = std::ranges::find(signers, key);
    if (found == signers.end()) return std::nullopt;
    return static_cast<std::size_t>(found - signers.begin());
}

std::string short_keys(const Signers& signers) {
    std::string text;
    for (const PublicKey& key : signers)
        text.append(text.empty() ? "" : ", ").append(to_hex(key.view().first(4)));
    return text;
}

Hash256 vote_message(const Decision& decision) {
    return tagged_hash("bezant/vote", bytes_of_decision(decision));
}

Hash256 approval_message(const EpochId& epoch, const Signers& next, bool has_rounds) {
    return tagged_hasher(has_rounds ? "bezant/approve-rounds" : "bezant/approve")
        .update(epoch.view())
        .update(encoded(next))
        .finish();
}

EpochId epoch_after(const Decision& handover) {
    return {tagged_hash("bezant/epoch", bytes_of_decision(handover)).bytes};
}

std::string epoch_name(const EpochId& epoch) { return to_hex(epoch.view().first(16)); }

void bind_block(Block& block, Decision& decision, bool has_rounds) {
    if (decision.is_handover()) {
        block.transactions.front().inputs.front().previous.transaction = extranonce_for(decision);
        block.header.merkle_root = merkle_root(block);
        block.header.nonce = has_rounds ? 2 : 1;
    }
    decision.block.hash = block_hash(block.header);
}

bool is_bound(const Block& block, const Decision& decision) {
    if (decision.block.hash != block_hash(block.header) ||
        hands_over(block.header) != decision.is_handover())
        return false;
    return !decision.is_handover() ||
           (!block.transactions.empty() && block.transactions.front().is_coinbase() &&
            block.transactions.front().inputs.front().previous.transaction ==
                extranonce_for(decision));
}

void encode(Encoder& out, const BlockName& block) { out.fields(block.height.value, block.hash); }

void encode(Encoder& out, const Signers& signers) {
    out.size(signers.size());
    for (const PublicKey& key : signers) out.fields(key);
}

void encode(Encoder& out, const Approvals& approvals) {
    out.size(approvals.size());
    for (const auto& [key, signature] : approvals) out.fields(key, signature);
}

void encode(Encoder& out, const Certificate& certificate) {
    out.raw(bytes_of_decision(certificate.decision));
    unsigned voters = 0;
    for (const auto& [position, vote] : certificate.votes) voters |= 1U << position;
    out.u16(static_cast<std::uint16_t>(voters));
    for (const auto& [position, vote] : certificate.votes) out.fields(vote);
}

void encode(Encoder& out, const SignedBlock& block) {
    encode(out, block.block);
    encode(out, block.certificate);
    encode(out, block.approvals);
}

BlockName decode_block_name(Decoder& in) {
    const BlockName block{Height{in.u32("height")}, in.fixed<BlockHash>("block hash")};
    if (block.height.value > INT32_MAX) in.fail(DecodeReason::bad_value, "height");
    return block;
}

Signers decode_signers(Decoder& in) {
    Signers signers = read_list(in, "signer count", signers_max,
                                [](Decoder& from) { return from.fixed<PublicKey>("signer"); });
    if (!is_valid_list(signers)) in.fail(DecodeReason::bad_value, "signer");
    return signers;
}

Approvals decode_approvals(Decoder& in) {
    Approvals approvals;
    for (auto left = in.number("approval count", 2 * signers_max); left > 0; --left) {
        const auto key = in.fixed<PublicKey>("signer");
        if (approvals.lower_bound(key) != approvals.end())
            in.fail(DecodeReason::bad_value, "signer");
        approvals[key] = in.fixed<Signature>("approval");
    }
    return approvals;
}

Certificate decode_certificate(Decoder& in) {
    Certificate certificate{{in.fixed<EpochId>("epoch"), decode_block_name(in)}};
    Decision& decision = certificate.decision;
    if (decision.block.height == Height{0}) in.fail(DecodeReason::bad_value, "height");
    if (read_flag(in, "is handover")) {
        decision.next = decode_signers(in);
        decision.kept = read_list(in, "kept count", kept_blocks_max, decode_block_name);
    }
    const unsigned voters = in.u16("voters");
    if (decision.is_forced() && voters != 1) in.fail(DecodeReason::bad_value, "voters");
    for (std::size_t position = 0; position < signers_max; ++position)
        if ((voters >> position & 1U) != 0)
            certificate.votes[position] = in.fixed<Signature>("vote");
    return certificate;
}

std::vector<Certificate> decode_handovers(Decoder& in) {
    return read_list(in, "handover count", handovers_max, decode_certificate);
}

std::vector<Certificate> decode_evidence(Decoder& in) {
    return read_list(in, "evidence count", evidence_max, decode_certificate);
}

SignedBlock decode_signed_block(Decoder& in) {
    return {decode_block(in), decode_certificate(in), decode_approvals(in)};
}

}  // namespace bezant
