// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "core/base/bytes.hpp"

namespace bezant {

/// Splits bytes into groups of five bits, highest bit first, and returns one group in each byte.
/// Zero bits fill up the last group (BIP 173, "Segwit address format").
[[nodiscard]] Bytes to_five_bit_groups(ByteView bytes);

/// Joins groups of five bits to bytes. Each group must be below 32. Returns nothing if the padding
/// is not what to_five_bit_groups makes, that is, if it has five or more bits or a bit that is set.
[[nodiscard]] std::optional<Bytes> from_five_bit_groups(ByteView groups);

}  // namespace bezant
