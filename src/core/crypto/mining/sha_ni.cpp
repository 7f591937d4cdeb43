// SPDX-License-Identifier: Apache-2.0
#if defined(__x86_64__)

#include <immintrin.h>

#include <array>
#include <utility>

#include "core/crypto/mining/kernels.hpp"
#include "core/crypto/mining/sha256_words.hpp"
#include "core/crypto/processor.hpp"

#define BEZANT_KERNEL_TARGET [[gnu::target("sha,sse4.1")]]
#define BEZANT_KERNEL_INLINE BEZANT_KERNEL_TARGET [[gnu::always_inline]] inline

namespace bezant::mining {

namespace {

/// Four words of SHA-256, the first in the lowest lane.
using Quad [[gnu::vector_size(16)]] = std::uint32_t;

/// One hash's state in the order that the instructions need (the name lists the highest lane
/// first), and its schedule.
struct Hasher {
    Quad abef;
    Quad cdgh;
    std::array<Quad, 4> schedule;
};

/// Hashes are computed side by side: each pair of rounds waits for the one before it, and the
/// rounds of the others fill the wait.
template <std::size_t count>
using Hashers = std::array<Hasher, count>;

BEZANT_KERNEL_INLINE Quad abef_of(const State& state) {
    return Quad{state[5], state[4], state[1], state[0]};
}
BEZANT_KERNEL_INLINE Quad cdgh_of(const State& state) {
    return Quad{state[7], state[6], state[3], state[2]};
}

/// Does two rounds and returns the new abef. The old abef becomes the new cdgh.
BEZANT_KERNEL_INLINE Quad two_rounds(Quad cdgh, Quad abef, Quad input) {
    return reinterpret_cast<Quad>(_mm_sha256rnds2_epu32(reinterpret_cast<__m128i>(cdgh),
                                                        reinterpret_cast<__m128i>(abef),
                                                        reinterpret_cast<__m128i>(input)));
}

/// Computes the next four words of the schedule in place of the oldest four.
template <unsigned group>
BEZANT_KERNEL_INLINE void extend_schedule(std::array<Quad, 4>& schedule) {
    const Quad newest = schedule[(group + 3) % 4];
    const Quad seven_back = __builtin_shufflevector(schedule[(group + 2) % 4], newest, 1, 2, 3, 4);
    const auto sum = reinterpret_cast<Quad>(
        _mm_sha256msg1_epu32(reinterpret_cast<__m128i>(schedule[group % 4]),
                             reinterpret_cast<__m128i>(schedule[(group + 1) % 4])));
    schedule[group % 4] = reinterpret_cast<Quad>(_mm_sha256msg2_epu32(
        reinterpret_cast<__m128i>(sum + seven_back), reinterpret_cast<__m128i>(newest)));
}

/// Does two rounds and returns the input of the next two.
template <unsigned group>
BEZANT_KERNEL_INLINE Quad do_half_group(Hasher& hasher) {
    constexpr std::size_t first = std::size_t{4} * group;
    constexpr Quad constants = {round_constants[first], round_constants[first + 1],
                                round_constants[first + 2], round_constants[first + 3]};
    if constexpr (group >= 4) extend_schedule<group>(hasher.schedule);
    const Quad input = hasher.schedule[group % 4] + constants;
    hasher.cdgh = two_rounds(hasher.cdgh, hasher.abef, input);
    return __builtin_shufflevector(input, input, 2, 3, 2, 3);
}

/// Does rounds 4 * group to 4 * group + 3 of all hashes.
template <unsigned group, std::size_t count>
BEZANT_KERNEL_INLINE void do_group(Hashers<count>& hashers) {
    for (Hasher& hasher : hashers) {
        const Quad input = do_half_group<group>(hasher);
        hasher.abef = two_rounds(hasher.abef, hasher.cdgh, input);
    }
}

template <unsigned first, std::size_t count, unsigned... offsets>
BEZANT_KERNEL_INLINE void do_groups(Hashers<count>& hashers,
                                    std::integer_sequence<unsigned, offsets...>) {
    (do_group<first + offsets>(hashers), ...);
}

/// Starts after round 3, the only one that the nonce enters directly.
template <std::size_t count>
BEZANT_KERNEL_INLINE void hash_headers(Hashers<count>& hashers, const MiningWork& work,
                                       std::uint32_t nonce) {
    const auto& message = work.known_parts();
    for (Hasher& hasher : hashers) {
        const std::uint32_t word = swap_bytes(nonce++);
        hasher.abef = abef_of(work.state_after_nonce()) + Quad{0, word, 0, word};
        hasher.cdgh = cdgh_of(work.state_after_nonce());
        hasher.schedule = {Quad{message[0], message[1], message[2], word}, Quad{padding_bit},
                           Quad{}, Quad{0, 0, 0, header_length_bits}};
    }
    do_groups<1>(hashers, std::make_integer_sequence<unsigned, 15>{});
}

/// Makes the first hash's result the message of the second.
BEZANT_KERNEL_INLINE void start_second_hash(Hasher& hasher, const State& midstate) {
    const Quad abef = hasher.abef + abef_of(midstate);
    const Quad cdgh = hasher.cdgh + cdgh_of(midstate);
    hasher.schedule = {__builtin_shufflevector(abef, cdgh, 3, 2, 7, 6),
                       __builtin_shufflevector(abef, cdgh, 1, 0, 5, 4), Quad{padding_bit},
                       Quad{0, 0, 0, hash_length_bits}};
    hasher.abef = abef_of(initial_state);
    hasher.cdgh = cdgh_of(initial_state);
}

template <std::size_t count>
BEZANT_KERNEL_TARGET [[gnu::noinline]] std::uint32_t candidates_side_by_side(const MiningWork& work,
                                                                             std::uint32_t nonce) {
    Hashers<count> hashers;
    hash_headers(hashers, work, nonce);
    for (Hasher& hasher : hashers) start_second_hash(hasher, work.midstate());
    do_groups<0>(hashers, std::make_integer_sequence<unsigned, 15>{});
    for (Hasher& hasher : hashers) (void)do_half_group<15>(hasher);
    std::uint32_t candidates = 0;
    for (unsigned lane = 0; lane < count; ++lane) {
        // The last two rounds would only move this word from f to h.
        const std::uint32_t last = hashers[lane].cdgh[0] + initial_state[7];
        const bool low_enough = swap_bytes(last) <= work.target_top();
        candidates |= static_cast<std::uint32_t>(low_enough) << lane;
    }
    return candidates;
}

}  // namespace

std::uint32_t sha_ni_candidates_at_once(const MiningWork& work, std::uint32_t nonce) {
    return candidates_side_by_side<sha_ni_lanes>(work, nonce);
}

std::uint32_t sha_ni_candidates_in_halves(const MiningWork& work, std::uint32_t nonce) {
    constexpr unsigned half = sha_ni_lanes / 2;
    return candidates_side_by_side<half>(work, nonce) |
           candidates_side_by_side<half>(work, nonce + half) << half;
}

// Zen 5 needs eight hashes to keep its unit for rounds busy. Zen 3 is a third faster with four,
// which it need not move to memory and back so often. AVX-512 tells such generations apart.
std::uint32_t sha_ni_candidates(const MiningWork& work, std::uint32_t nonce) {
    return processor_features().avx512 ? sha_ni_candidates_at_once(work, nonce)
                                       : sha_ni_candidates_in_halves(work, nonce);
}

}  // namespace bezant::mining

#endif
