// SPDX-License-Identifier: Apache-2.0
#include "core/crypto/mining/kernels.hpp"
#include "core/crypto/mining/scalar_lane.hpp"

namespace bezant::mining {

std::uint32_t scalar_candidates(const MiningWork& work, std::uint32_t nonce) {
    const auto [last] = last_hash_words<ScalarLane>(work, {swap_bytes(nonce)});
    return swap_bytes(last) <= work.target_top() ? 1 : 0;
}

}  // namespace bezant::mining
