// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>

#include "core/base/time.hpp"
#include "core/ledger/codec.hpp"

namespace bezant::node {

// Codecs of fields that occur in several parts of a record.

/// Decodes a byte that must be 0 or 1.
[[nodiscard]] inline bool flag(Decoder& in, std::string_view field) {
    const std::uint8_t value = in.u8(field);
    if (value > 1) in.fail(DecodeReason::bad_value, field);
    return value == 1;
}

/// Decodes a time, up to the year 9999.
[[nodiscard]] inline Time decode_time(Decoder& in) {
    constexpr std::uint64_t time_max = 253'402'300'799'999'999;
    const std::uint64_t value = in.u64("time");
    if (value > time_max) in.fail(DecodeReason::bad_value, "time");
    return in.failed() ? Time{} : Time{static_cast<std::int64_t>(value)};
}

/// Encodes whether there is a value, and then the value if there is one.
template <class Value, class Put>
void put_optional(Encoder& out, const std::optional<Value>& value, Put&& put) {
    out.u8(value ? 1 : 0);
    if (value) put(*value);
}

}  // namespace bezant::node
