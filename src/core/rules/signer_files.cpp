// SPDX-License-Identifier: Apache-2.0
#include "core/rules/signer_files.hpp"

#include <algorithm>
#include <utility>

#include "core/ledger/list_codec.hpp"
#include "core/ledger/parameters_codec.hpp"

namespace bezant {

SignerChange SignerChange::to(Signers next, const EpochId& epoch, Signers current) {
    const bool has_rounds = next.size() > 1;
    return {epoch, std::move(current), std::move(next), {}, has_rounds};
}

void SignerChange::approve(const Signer& key) {
    approvals[key.public_key()] = key.sign(approval_message(epoch, next, has_rounds).view());
}

std::size_t SignerChange::drop_invalid_approvals() {
    const Hash256 message = approval_message(epoch, next, has_rounds);
    return std::erase_if(approvals, [&](const auto& each) {
        return !verify(each.first, message.view(), each.second);
    });
}

bool SignerChange::has_quorum() const {
    const auto approved = std::ranges::count_if(
        current, [&](const PublicKey& key) { return approvals.contains(key); });
    return std::cmp_greater_equal(approved, quorum_of(current.size()));
}

Signers SignerChange::lacking() const {
    Signers keys = has_quorum() ? Signers{} : current;
    for (const PublicKey& key : next)
        if (!position_in(current, key)) keys.push_back(key);
    std::erase_if(keys, [&](const PublicKey& key) { return approvals.contains(key); });
    return keys;
}

Signers SignerChange::awaited() const {
    SignerChange verified = *this;
    verified.drop_invalid_approvals();
    return verified.lacking();
}

void SignerChange::encode(Encoder& out) const {
    out.fields(epoch);
    bezant::encode(out, current);
    bezant::encode(out, next);
    bezant::encode(out, approvals);
}

SignerChange SignerChange::decode(Decoder& in, std::uint32_t version) {
    return {in.fixed<EpochId>("epoch"), decode_signers(in), decode_signers(in),
            decode_approvals(in), version == 2};
}

void encode(Encoder& out, const SignerChange& change) {
    write_flag(out, change.has_rounds);
    change.encode(out);
}

SignerChange decode_signer_change(Decoder& in) {
    return SignerChange::decode(in, read_flag(in, "has rounds") ? 2 : 1);
}

void Consent::encode(Encoder& out) const {
    write_list(out, handovers);
    if (withdrawn) out.fields(*withdrawn);
}

Consent Consent::decode(Decoder& in, std::uint32_t version) {
    return {decode_handovers(in),
            version > 1 ? std::optional{in.fixed<EpochId>("withdrawn")} : std::nullopt};
}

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
