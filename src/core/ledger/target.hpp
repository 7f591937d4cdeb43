// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "core/base/strong_integer.hpp"
#include "core/base/uint256.hpp"
#include "core/ledger/identifiers.hpp"

namespace bezant {

/// A target as in Bitcoin's headers ("nBits"): a base-256 floating-point number with one byte of
/// exponent and a signed 23-bit mantissa.
struct CompactTargetTag;
using CompactTarget = StrongInteger<CompactTargetTag, std::uint32_t>;

/// Returns the target as a number, or nothing if it is negative, zero, above 2^256 - 1, or not in
/// the canonical form that compact_from_target gives.
[[nodiscard]] std::optional<Uint256> target_from_compact(CompactTarget compact);

/// Returns the canonical compact form of a target, which must not be zero. The lower bits are cut
/// off.
[[nodiscard]] CompactTarget compact_from_target(const Uint256& target);

/// Returns the expected number of hashes until one is at or below the target: 2^256 / (target + 1).
[[nodiscard]] Uint256 work_of_target(const Uint256& target);

/// Returns whether the hash, read as a little-endian number, is at or below the target.
[[nodiscard]] bool meets_target(const BlockHash& hash, const Uint256& target);

}  // namespace bezant
