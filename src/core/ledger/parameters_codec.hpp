// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>

#include "core/ledger/codec.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant {

/// Bounds for parameters from outside.
inline constexpr std::size_t network_name_bytes_max = 32;
inline constexpr std::size_t address_prefix_bytes_max = 16;
inline constexpr std::size_t title_bytes_max = 64;
inline constexpr std::size_t unit_bytes_max = 16;
inline constexpr std::uint32_t block_bytes_least = 1'000;
inline constexpr std::uint32_t block_bytes_most = 64'000'000;

/// The name of the last field of parameters. Its length precedes it, in four bytes.
inline constexpr std::string_view genesis_field = "genesis block";

/// Returns the first field with an invalid value, named as in docs/spec/formats.md, or nothing if
/// the parameters are valid. Section "Parameters" there defines valid values.
[[nodiscard]] std::optional<std::string_view> invalid_field(const Parameters& parameters);

/// Whether title and unit are each one line of UTF-8, not empty, and within their bounds.
[[nodiscard]] bool is_valid(const Currency& currency);

void encode(Encoder& out, const Currency& currency);
[[nodiscard]] Currency decode_currency(Decoder& in);

void encode(Encoder& out, const Parameters& parameters);

/// Reads parameters. An invalid field fails with bad_value.
[[nodiscard]] Parameters decode_parameters(Decoder& in);

/// Gives parameters a genesis block that commits to all their other fields, so that networks with
/// different rules have different genesis hashes. Call it after those fields are set.
void set_genesis(Parameters& parameters, std::uint32_t time, CompactTarget first,
                 std::span<const Output> allocation);

/// Whether the genesis block of valid parameters is the one that set_genesis gives them.
[[nodiscard]] bool commits_to_rules(const Parameters& parameters);

}  // namespace bezant
