// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <type_traits>
#include <vector>

#include "core/ledger/codec.hpp"

namespace bezant {

// Flags and lists in our formats.

inline void write_flag(Encoder& out, bool flag) { out.u8(flag ? 1 : 0); }

[[nodiscard]] inline bool read_flag(Decoder& in, std::string_view field) {
    return in.number(field, 1) == 1;
}

template <class Items>
void write_list(Encoder& out, const Items& items) {
    out.size(items.size());
    for (const auto& item : items) encode(out, item);
}

/// Reads a count and so many items. It allocates only for items that are there.
template <class Read>
[[nodiscard]] auto read_list(Decoder& in, std::string_view field, std::size_t count_max,
                             Read read) {
    std::vector<std::invoke_result_t<Read, Decoder&>> items;
    for (std::uint64_t left = in.number(field, count_max); left > 0 && !in.failed(); --left)
        items.push_back(read(in));
    return items;
}

/// Reads a count and so many pairs, whose keys must rise.
template <class Read>
[[nodiscard]] auto read_map(Decoder& in, std::string_view field, std::size_t count_max, Read read) {
    using Pair = std::invoke_result_t<Read, Decoder&>;
    std::map<typename Pair::first_type, typename Pair::second_type> items;
    for (std::uint64_t left = in.number(field, count_max); left > 0 && !in.failed(); --left) {
        Pair pair = read(in);
        if (items.lower_bound(pair.first) != items.end()) in.fail(DecodeReason::bad_value, field);
        items.insert(std::move(pair));
    }
    return items;
}

template <class Item>
void write_optional(Encoder& out, const std::optional<Item>& item) {
    write_flag(out, item.has_value());
    if (item) encode(out, *item);
}

template <class Item>
[[nodiscard]] std::optional<Item> read_optional(Decoder& in, std::string_view field,
                                                Item (*read)(Decoder&)) {
    if (!read_flag(in, field)) return std::nullopt;
    return read(in);
}

}  // namespace bezant
