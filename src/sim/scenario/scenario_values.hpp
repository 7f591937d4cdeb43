// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/amount.hpp"
#include "core/base/time.hpp"
#include "core/text/toml_value.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

inline constexpr std::uint64_t participant_count_max = 1'000'000;
inline constexpr std::uint64_t rounds_max = 1'000'000;

using toml_value::one_of;
using toml_value::text;
using toml_value::ValueKind;
using toml_value::whole_number;
using toml_value::wrong_value;
using toml_value::yes_or_no;

/// Durations from `low` to `high`: "20 ms", "1.5 s", "10 min", "2 h", "1 d", or a number of
/// seconds.
[[nodiscard]] ValueKind<Duration> duration(Duration low, Duration high);

/// Whole seconds from `low` to `high`: 600, or "10 min".
[[nodiscard]] ValueKind<std::uint64_t> whole_seconds(std::uint64_t low, std::uint64_t high);

/// Bits a second from 0 to `high`: 10000000, 1e7, or "10 Mbit", as in a network's file.
[[nodiscard]] ValueKind<std::uint64_t> bit_rate(std::uint64_t high);

/// Amounts in BZT: "0.25" or 0.25. At most 21 million.
[[nodiscard]] ValueKind<Amount> amount();

/// Numbers from 0 to 1, kept in millionths.
[[nodiscard]] ValueKind<PartsPerMillion> share();

/// Lists of at most `count_max` shares.
[[nodiscard]] ValueKind<std::vector<PartsPerMillion>> share_list(std::size_t count_max);

/// The same, or weights such as [10, 1, 1], which become shares that add up to 1. A list has
/// weights if all its numbers are whole, or one is above 1.
[[nodiscard]] ValueKind<std::vector<PartsPerMillion>> share_or_weight_list(std::size_t count_max);

/// Numbers from 0 to 1,000, kept in millionths.
[[nodiscard]] ValueKind<PartsPerMillion> factor();
/// Distributions of the hash rate: "equal", "normal:DEVIATION", "zipf:EXPONENT".
[[nodiscard]] ValueKind<HashRateLaw> hash_rate_law();

/// A list of names, or the name of a file that has them.
[[nodiscard]] ValueKind<ParticipantNames> names_or_file();

/// Reads "80 ms", "80ms" or "1.5 s"; nothing for other text, for parts of a microsecond, and for
/// more than a Duration can hold.
[[nodiscard]] std::optional<Duration> duration_from_text(std::string_view written);

}  // namespace bezant::sim
