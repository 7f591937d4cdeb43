// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/signing_messages.hpp"

#include <utility>

#include "core/ledger/list_codec.hpp"

namespace bezant {

namespace {

RunningKeys decode_running_keys(Decoder& in) {
    RunningKeys keys;
    bool has_own = false;
    for (auto left = in.number("key count", RunningKeys::count_max); left > 0 && !in.failed();
         --left) {
        const auto key = in.fixed<PublicKey>("key");
        const auto distance =
            static_cast<std::uint8_t>(in.number("distance", RunningKeys::distance_max));
        if (keys.distances.lower_bound(key) != keys.distances.end() ||
            (distance == 0 && std::exchange(has_own, true)))
            in.fail(DecodeReason::bad_value, "key");
        keys.distances.emplace(key, distance);
        if (read_flag(in, "is stopped")) keys.stopped.insert(key);
    }
    return keys;
}

void encode_content(Encoder& out, const SigningStatus& status) {
    write_flag(out, status.handovers.has_value());
    if (status.handovers) write_list(out, *status.handovers);
    write_optional(out, status.tip);
    write_optional(out, status.open);
    write_list(out, status.evidence);
}

void encode_content(Encoder& out, const GetSignedBlocks& request) { encode(out, request.after); }

void encode_content(Encoder& out, const SignedBlocks& answer) { write_list(out, answer.blocks); }

void encode_content(Encoder& out, const RunningKeys& keys) {
    out.size(keys.distances.size());
    for (const auto& [key, distance] : keys.distances) {
        out.fields(key, distance);
        write_flag(out, keys.stopped.contains(key));
    }
}

void encode_content(Encoder& out, const RoundVotes& message) {
    write_list(out, message.ballots);
    write_optional(out, message.block);
}

void encode_content(Encoder& out, const GetProposedBlock& request) { out.fields(request.subject); }

void encode_content(Encoder& out, const SignerChange& change) { encode(out, change); }

void encode_content(Encoder& out, const WalletServers& servers) {
    write_optional(out, servers.own);
    write_list(out, servers.of_signers);
}

void encode_content(Encoder& out, const MachineReport& report) { encode(out, report); }

}  // namespace

void encode(Encoder& out, const SigningContent& content) {
    out.size(content.index());
    std::visit([&](const auto& each) { encode_content(out, each); }, content);
}

SigningContent decode_signing_content(Decoder& in) {
    const std::uint64_t form = in.number("form", std::variant_size_v<SigningContent> - 1);
    if (form == 1) return GetSignedBlocks{decode_block_name(in)};
    if (form == 2)
        return SignedBlocks{
            read_list(in, "block count", SignedBlocks::count_max, decode_signed_block)};
    if (form == 3) return decode_running_keys(in);
    if (form == 4)
        return RoundVotes{decode_ballots(in), read_optional(in, "has block", decode_signed_block)};
    if (form == 5) return GetProposedBlock{in.fixed<Hash256>("subject")};
    if (form == 6) return decode_signer_change(in);
    if (form == 7)
        return WalletServers{read_optional(in, "has server", decode_server_notice),
                             read_list(in, "server count", signers_max, decode_server_notice)};
    if (form == 8) return decode_machine_report(in);
    return SigningStatus{read_optional(in, "has handovers", decode_handovers),
                         read_optional(in, "has tip", decode_certificate),
                         read_optional(in, "has proposal", decode_certificate),
                         decode_evidence(in)};
}

}  // namespace bezant
