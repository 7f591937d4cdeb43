// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "core/base/time.hpp"
#include "sim/observer.hpp"

namespace bezant::sim {

// Texts for people. Participants are named by their number; a program that knows their names can
// replace what named() writes.

/// Writes a duration in seconds, as in "4.20 s".
[[nodiscard]] std::string seconds_text(Duration span);

/// Writes a duration in seconds or, below a tenth of a second, in milliseconds, as in "42.0 ms".
[[nodiscard]] std::string span_text(Duration span);
/// Writes "participant 4".
[[nodiscard]] std::string named(ParticipantId who);
/// Writes "nobody", "participant 4" or "participants 1, 6 and 7". Of many, only the first few are
/// named.
[[nodiscard]] std::string named(std::span<const ParticipantId> them);
/// Returns the text with each hash, key or the like cut to its first digits.
[[nodiscard]] std::string shortened(std::string_view text);
/// Writes "1 block" or "3 blocks".
[[nodiscard]] std::string counted(std::uint64_t count, const std::string& one);

}  // namespace bezant::sim
