// SPDX-License-Identifier: Apache-2.0
#include "core/rules/signer_files.hpp"

#include "core/ledger/list_codec.hpp"
#include "core/ledger/parameters_codec.hpp"

namespace bezant {

void SignerChange::approve(const Signer& key) {
    approvals[key.public_key()] = key.sign(approval_message(epoch, next).view());
}

Signers SignerChange::awaited() const {
    const Hash256 message = approval_message(epoch, next);
    const auto has_approved = [&](const PublicKey& key) {
        const auto found = approvals.find(key);
        return found != approvals.end() && verify(key, message.view(), found->second);
    };
    Signers keys = current;
    if (std::erase_if(keys, has_approved) >= quorum_of(current.size())) keys.clear();
    for (const PublicKey& key : next)
        if (!position_in(current, key) && !has_approved(key)) keys.push_back(key);
    return keys;
}

void SignerChange::encode(Encoder& out) const {
    out.fields(epoch);
    bezant::encode(out, current);
    bezant::encode(out, next);
    bezant::encode(out, approvals);
}

SignerChange SignerChange::decode(Decoder& in) {
    return {in.fixed<EpochId>("epoch"), decode_signers(in), decode_signers(in),
            decode_approvals(in)};
}

void Consent::encode(Encoder& out) const { write_list(out, handovers); }

Consent Consent::decode(Decoder& in) { return {decode_handovers(in)}; }

Signers ConflictProof::culprits() const {
    const auto epochs = Epochs{parameters}.replaced_by(handovers);
    if (!commits_to_rules(parameters) || !epochs || !epochs->proves(conflict)) return {};
    return epochs->culprits_of(conflict);
}

void ConflictProof::encode(Encoder& out) const {
    bezant::encode(out, parameters);
    write_list(out, handovers);
    bezant::encode(out, conflict.one);
    bezant::encode(out, conflict.other);
}

ConflictProof ConflictProof::decode(Decoder& in) {
    return {decode_parameters(in),
            decode_handovers(in),
            {decode_certificate(in), decode_certificate(in)}};
}

std::string conflict_text(const Signers& culprits, const Equivocation& conflict) {
    return "two different blocks " + std::to_string(conflict.one.decision.block.height.value) +
           " were both signed by " + short_keys(culprits);
}

}  // namespace bezant
