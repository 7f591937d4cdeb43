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
    }
    return keys;
}

}  // namespace

void encode(Encoder& out, const SigningContent& content) {
    out.size(content.index());
    if (const auto* request = std::get_if<GetSignedBlocks>(&content))
        return encode(out, request->after);
    if (const auto* answer = std::get_if<SignedBlocks>(&content))
        return write_list(out, answer->blocks);
    if (const auto* keys = std::get_if<RunningKeys>(&content)) {
        out.size(keys->distances.size());
        for (const auto& [key, distance] : keys->distances) out.fields(key, distance);
        return;
    }
    const auto& status = std::get<SigningStatus>(content);
    write_flag(out, status.handovers.has_value());
    if (status.handovers) write_list(out, *status.handovers);
    write_optional(out, status.tip);
    write_optional(out, status.open);
    write_list(out, status.evidence);
}

SigningContent decode_signing_content(Decoder& in) {
    const std::uint64_t form = in.number("form", 3);
    if (form == 3) return decode_running_keys(in);
    if (form == 1) return GetSignedBlocks{decode_block_name(in)};
    if (form == 2)
        return SignedBlocks{
            read_list(in, "block count", SignedBlocks::count_max, decode_signed_block)};
    return SigningStatus{read_optional(in, "has handovers", decode_handovers),
                         read_optional(in, "has tip", decode_certificate),
                         read_optional(in, "has proposal", decode_certificate),
                         decode_evidence(in)};
}

}  // namespace bezant
