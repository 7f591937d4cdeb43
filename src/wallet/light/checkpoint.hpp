// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/uint256.hpp"
#include "core/chain/recent_headers.hpp"
#include "core/ledger/certificate.hpp"

namespace bezant::light {

using bezant::BlockName;

/// All that is needed to check the headers after a block, without those before it.
struct Checkpoint {
    BlockHash hash;
    Uint256 work;          ///< of the chain up to the block, genesis included
    RecentHeaders recent;  ///< the height, and what the rules for target and time need

    [[nodiscard]] static Checkpoint of_genesis(const Parameters& parameters);

    [[nodiscard]] Height height() const { return recent.context().height; }
    [[nodiscard]] BlockName name() const { return {height(), hash}; }
};

void encode(Encoder& out, const Checkpoint& checkpoint);
[[nodiscard]] Checkpoint decode_checkpoint(Decoder& in);

void encode_work(Encoder& out, const Uint256& work);
/// Refuses 2^200 or more, which no chain has, so that sums cannot overflow.
[[nodiscard]] Uint256 decode_work(Decoder& in);

}  // namespace bezant::light
