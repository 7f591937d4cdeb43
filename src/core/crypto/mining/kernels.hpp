// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/crypto/mining_kernel.hpp"

namespace bezant::mining {

/// The core of each kernel tests one nonce in each lane, starting at `nonce` and wrapping around at
/// 2^32. Bit i of the result is set if nonce + i may solve the work, that is, if the most
/// significant 32 bits of its hash are at most those of the target. The processor must have the
/// kernel's instructions.
using FindCandidates = std::uint32_t (*)(const MiningWork& work, std::uint32_t nonce);

inline constexpr unsigned scalar_lanes = 1;
std::uint32_t scalar_candidates(const MiningWork& work, std::uint32_t nonce);

#if defined(__x86_64__)
inline constexpr unsigned avx2_lanes = 8;
std::uint32_t avx2_candidates(const MiningWork& work, std::uint32_t nonce);

inline constexpr unsigned sha_ni_lanes = 8;
/// Calls the one of the next two that suits the processor. Their results are the same.
std::uint32_t sha_ni_candidates(const MiningWork& work, std::uint32_t nonce);
std::uint32_t sha_ni_candidates_at_once(const MiningWork& work, std::uint32_t nonce);
std::uint32_t sha_ni_candidates_in_halves(const MiningWork& work, std::uint32_t nonce);

inline constexpr unsigned avx512_lanes = 32;
std::uint32_t avx512_candidates(const MiningWork& work, std::uint32_t nonce);
#endif

}  // namespace bezant::mining
