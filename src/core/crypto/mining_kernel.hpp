// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "core/base/bytes.hpp"
#include "core/base/uint256.hpp"

namespace bezant {

/// The bytes of a block header, as in Bitcoin. The last four are the nonce, least significant byte
/// first.
using HeaderBytes = std::array<Byte, 80>;

/// A header prepared for the search for a nonce. The constructor does all hashing that does not
/// depend on the nonce: the first 64 bytes, four rounds of the rest, and a part of the words for
/// later rounds. Costs one compression.
class MiningWork {
public:
    /// A nonce solves the work if the double SHA-256 of the header with that nonce, read as a
    /// little-endian number, is at most the target. The header's own nonce is ignored.
    MiningWork(const HeaderBytes& header, const Uint256& target);

    using Words = std::array<std::uint32_t, 8>;

    /// Returns the SHA-256 state after the first 64 bytes.
    [[nodiscard]] const Words& midstate() const { return midstate_; }
    /// Returns the state after four more rounds, the last of which uses the nonce, for a nonce word
    /// of 0. The nonce word, with its bytes as SHA-256 reads them, is to be added to the first and
    /// the fifth word.
    [[nodiscard]] const Words& state_after_nonce() const { return state_after_nonce_; }
    /// Returns what is known of the first 32 words of the second message block's schedule.
    [[nodiscard]] const std::array<std::uint32_t, 32>& known_parts() const { return known_parts_; }
    /// Returns the most significant 32 bits of the target. Nearly every hash already fails on
    /// these.
    [[nodiscard]] std::uint32_t target_top() const;
    /// Returns whether this nonce solves the work, comparing the whole hash.
    [[nodiscard]] bool is_solved_by(std::uint32_t nonce) const;

private:
    HeaderBytes header_;
    Uint256 target_;
    Words midstate_;
    std::array<std::uint32_t, 32> known_parts_;
    Words state_after_nonce_;
};

/// An implementation of the search. All find the same nonces, but they need different processors.
/// `bezant bench mine` measures how many nonces each tries per second; docs/performance.md has the
/// figures.
enum class Kernel : Byte {
    scalar,  ///< portable C++, one nonce at a time
    avx2,    ///< x86, eight nonces at a time
    sha_ni,  ///< x86 with SHA extensions, eight nonces at a time
    avx512,  ///< x86 with AVX-512F, 32 nonces at a time
};

/// Returns the kernel's name: "scalar", "avx2", "sha_ni" or "avx512".
[[nodiscard]] std::string_view to_text(Kernel kernel);

/// Returns the kernels that this processor can run, slowest first.
[[nodiscard]] std::span<const Kernel> available_kernels();

/// Returns the fastest kernel that this processor can run.
[[nodiscard]] Kernel fastest_kernel();

/// Returns the lowest nonce in [first, first + count) that solves the work, or nothing if none
/// does. The range ends at 2^32 at the latest. The kernel must be available.
[[nodiscard]] std::optional<std::uint32_t> search_nonces(const MiningWork& work,
                                                         std::uint32_t first, std::uint64_t count,
                                                         Kernel kernel = fastest_kernel());

}  // namespace bezant
