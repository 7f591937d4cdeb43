// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>

namespace bezant {

/// An integer whose meaning is in its type. It compares only with its own type, and conversion from
/// a plain integer is explicit. Each type defines the arithmetic that makes sense for it.
template <class Tag, class Representation>
struct StrongInteger {
    using representation = Representation;

    Representation value{};

    constexpr StrongInteger() = default;
    constexpr explicit StrongInteger(Representation initial) : value(initial) {}

    friend constexpr auto operator<=>(const StrongInteger&, const StrongInteger&) = default;
};

/// The number of blocks before a block. The genesis block has height 0.
struct HeightTag;
using Height = StrongInteger<HeightTag, std::uint32_t>;

constexpr Height next(Height height) { return Height{height.value + 1}; }

}  // namespace bezant
