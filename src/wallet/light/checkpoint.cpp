// SPDX-License-Identifier: Apache-2.0
#include "wallet/light/checkpoint.hpp"

namespace bezant::light {

Checkpoint Checkpoint::of_genesis(const Parameters& parameters) {
    return {.hash = parameters.genesis_hash,
            .work = work_of_target(target_from_compact(parameters.first_target()).value()),
            .recent = RecentHeaders{parameters}};
}

void encode(Encoder& out, const Checkpoint& checkpoint) {
    out.raw(checkpoint.hash.view());
    encode_work(out, checkpoint.work);
    checkpoint.recent.encode(out);
}

Checkpoint decode_checkpoint(Decoder& in) {
    return {.hash = in.fixed<BlockHash>("block hash"),
            .work = decode_work(in),
            .recent = RecentHeaders::decode(in)};
}

void encode_work(Encoder& out, const Uint256& work) { out.raw(work.to_little_endian()); }

// No chain has 2^200 hashes of work. Refusing that much keeps sums of work from overflowing.
Uint256 decode_work(Decoder& in) {
    const Uint256 work = Uint256::from_little_endian(in.fixed<Hash256>("work").bytes);
    if (work.bit_length() > 200) in.fail(DecodeReason::bad_value, "work");
    return work;
}

}  // namespace bezant::light
