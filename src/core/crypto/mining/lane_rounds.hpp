// SPDX-License-Identifier: Apache-2.0
#pragma once

// SHA-256's rounds, for words that hold the values of one nonce or of several side by side. Before
// a kernel file includes this, it defines BEZANT_KERNEL_TARGET, the attribute of every function
// that may use its processor's instructions. (If whole files were compiled for a processor, the
// linker might pick their copies of shared inline functions for the whole program.)
#ifndef BEZANT_KERNEL_TARGET
#error "define BEZANT_KERNEL_TARGET first"
#endif
#define BEZANT_KERNEL_INLINE BEZANT_KERNEL_TARGET [[gnu::always_inline]] inline

#include <array>
#include <utility>

#include "core/crypto/mining/known_words.hpp"
#include "core/crypto/mining/sha256_words.hpp"
#include "core/crypto/mining_kernel.hpp"

namespace bezant::mining {

// Each kernel has its own copy: with another target, the same source is another function.
namespace {

/// Hashes the messages of one vector of nonces. `Lanes` defines what differs between processors:
/// Word, and for words x, y, z the functions rotate<n>(x) to the right, parity (x ^ y ^ z), choose
/// (x ? y : z, bit by bit) and majority.
template <class Lanes>
struct LaneHasher {
    using Word = typename Lanes::Word;

    std::array<Word, 8> state;      ///< use `named`
    std::array<Word, 16> schedule;  ///< word t is at t % 16

    /// Returns a word of the state before a round, from a (0) to h (7). The words stay in place;
    /// each round moves their names on by one.
    template <unsigned round>
    BEZANT_KERNEL_INLINE Word& named(unsigned name) {
        return state[(name + 64 - round) % 8];
    }

    template <unsigned round>
    BEZANT_KERNEL_INLINE void set_state(const State& words) {
        for (unsigned name = 0; name < 8; ++name)
            named<round>(name) = Lanes::broadcast(words[name]);
    }

    /// Does one round. `sum` is h plus the round's constant and its word of the schedule. What
    /// takes longest to compute is added last.
    template <unsigned round>
    BEZANT_KERNEL_INLINE void do_round(Word sum) {
        const Word a = named<round>(0);
        const Word e = named<round>(4);
        sum += Lanes::choose(e, named<round>(5), named<round>(6));
        sum += Lanes::parity(Lanes::template rotate<6>(e), Lanes::template rotate<11>(e),
                             Lanes::template rotate<25>(e));
        const Word other =
            Lanes::majority(a, named<round>(1), named<round>(2)) +
            Lanes::parity(Lanes::template rotate<2>(a), Lanes::template rotate<13>(a),
                          Lanes::template rotate<22>(a));
        named<round>(3) += sum;
        named<round>(7) = sum + other;
    }

    BEZANT_KERNEL_INLINE static Word small_sigma0(Word x) {
        return Lanes::parity(Lanes::template rotate<7>(x), Lanes::template rotate<18>(x), x >> 3U);
    }
    BEZANT_KERNEL_INLINE static Word small_sigma1(Word x) {
        return Lanes::parity(Lanes::template rotate<17>(x), Lanes::template rotate<19>(x),
                             x >> 10U);
    }

    /// Computes word `round` of the schedule from its known part and the words that are not known.
    template <unsigned round, WordSet known>
    BEZANT_KERNEL_INLINE void extend_known(std::uint32_t known_part) {
        Word sum = Lanes::broadcast(known_part);
        if constexpr (!contains(known, round - 16)) sum += schedule[round % 16];
        if constexpr (!contains(known, round - 15)) sum += small_sigma0(schedule[(round + 1) % 16]);
        if constexpr (!contains(known, round - 7)) sum += schedule[(round + 9) % 16];
        if constexpr (!contains(known, round - 2)) sum += small_sigma1(schedule[(round + 14) % 16]);
        schedule[round % 16] = sum;
    }

    /// Does one of the first 32 rounds for a message of which some words are known. The others must
    /// be in the schedule.
    template <unsigned round, WordSet known>
    BEZANT_KERNEL_INLINE void do_early_round(const KnownParts& parts) {
        const Word h = named<round>(7);
        if constexpr (contains(known, round)) {
            schedule[round % 16] = Lanes::broadcast(parts[round]);
            do_round<round>(h + Lanes::broadcast(round_constants[round] + parts[round]));
        } else {
            if constexpr (round >= 16) extend_known<round, known>(parts[round]);
            do_round<round>(h + Lanes::broadcast(round_constants[round]) + schedule[round % 16]);
        }
    }

    /// Does a round from the 17th on. Only the remainder of its number by 16 matters.
    template <unsigned round>
    BEZANT_KERNEL_INLINE void do_late_round(std::uint32_t constant) {
        const Word word = schedule[round % 16] + small_sigma0(schedule[(round + 1) % 16]) +
                          schedule[(round + 9) % 16] + small_sigma1(schedule[(round + 14) % 16]);
        schedule[round % 16] = word;
        do_round<round>(named<round>(7) + Lanes::broadcast(constant) + word);
    }
};

/// One or more hashers side by side: the rounds of one fill the time in which those of the other
/// wait for their results.
template <class Lanes>
struct LaneHashers {
    std::array<LaneHasher<Lanes>, Lanes::hashers> each;

    template <unsigned round, WordSet known>
    BEZANT_KERNEL_INLINE void do_early_round(const KnownParts& parts) {
        for (auto& hasher : each) hasher.template do_early_round<round, known>(parts);
    }
    template <unsigned first, WordSet known, unsigned... offsets>
    BEZANT_KERNEL_INLINE void do_each_early(const KnownParts& parts,
                                            std::integer_sequence<unsigned, offsets...>) {
        (do_early_round<first + offsets, known>(parts), ...);
    }
    /// Does rounds first to end - 1, which are among the first 32.
    template <unsigned first, unsigned end, WordSet known>
    BEZANT_KERNEL_INLINE void do_early_rounds(const KnownParts& parts) {
        do_each_early<first, known>(parts, std::make_integer_sequence<unsigned, end - first>{});
    }

    template <unsigned round>
    BEZANT_KERNEL_INLINE void do_late_round(std::uint32_t constant) {
        for (auto& hasher : each) hasher.template do_late_round<round>(constant);
    }
    template <unsigned... offsets>
    BEZANT_KERNEL_INLINE void do_each_late(const std::uint32_t* constants,
                                           std::integer_sequence<unsigned, offsets...>) {
        (do_late_round<offsets>(constants[offsets]), ...);
    }
    /// Does the 16 rounds from `first` on, which is 16, 32 or 48. This is never inlined: a double
    /// hash in one piece does not fit into the processor's cache of decoded instructions, and the
    /// search with AVX-512 is then a third slower.
    BEZANT_KERNEL_TARGET [[gnu::noinline]] void do_16_rounds(unsigned first) {
        do_each_late(&round_constants[first], std::make_integer_sequence<unsigned, 16>{});
    }
    /// Does rounds 48 to 60. The last three would only move e to h.
    BEZANT_KERNEL_INLINE void do_rounds_until_last_word() {
        do_each_late(&round_constants[48], std::make_integer_sequence<unsigned, 13>{});
    }
};

/// A vector of nonces, or of what follows from them, for each hasher.
template <class Lanes>
using LaneWords = std::array<typename Lanes::Word, Lanes::hashers>;

/// Hashes the second block of the header, from the round after the nonce on.
template <class Lanes>
BEZANT_KERNEL_INLINE void hash_header(LaneHashers<Lanes>& hashers, const MiningWork& work,
                                      const LaneWords<Lanes>& nonces) {
    for (unsigned i = 0; i < Lanes::hashers; ++i) {
        auto& hasher = hashers.each[i];
        hasher.schedule[3] = nonces[i];
        hasher.template set_state<4>(work.state_after_nonce());
        hasher.template named<4>(0) += nonces[i];
        hasher.template named<4>(4) += nonces[i];
    }
    hashers.template do_early_rounds<4, 32, known_in_header>(work.known_parts());
    hashers.do_16_rounds(32);
    hashers.do_16_rounds(48);
}

/// Hashes the hash, until its last word is known.
template <class Lanes>
BEZANT_KERNEL_INLINE void hash_again(LaneHashers<Lanes>& hashers, const State& midstate) {
    for (auto& hasher : hashers.each) {
        for (unsigned i = 0; i < 8; ++i)
            hasher.schedule[i] = hasher.state[i] + Lanes::broadcast(midstate[i]);
        hasher.template set_state<0>(initial_state);
    }
    hashers.template do_early_rounds<0, 16, known_in_hash>(parts_of_hash);
    hashers.do_16_rounds(16);
    hashers.do_16_rounds(32);
    hashers.do_rounds_until_last_word();
}

/// Returns the last words of the double hashes of the work's header with these nonces, given as
/// SHA-256 reads them. With its bytes swapped, a last word is the most significant 32 bits of a
/// hash.
template <class Lanes>
BEZANT_KERNEL_INLINE LaneWords<Lanes> last_hash_words(const MiningWork& work,
                                                      const LaneWords<Lanes>& nonces) {
    LaneHashers<Lanes> hashers;
    hash_header(hashers, work, nonces);
    hash_again(hashers, work.midstate());
    LaneWords<Lanes> words;
    for (unsigned i = 0; i < Lanes::hashers; ++i)
        words[i] = hashers.each[i].template named<61>(4) + Lanes::broadcast(initial_state[7]);
    return words;
}

}  // namespace

}  // namespace bezant::mining
