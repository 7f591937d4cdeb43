// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <compare>

#include "core/base/uint256.hpp"

namespace bezant::stratum {

/// The difficulty of a share in the unit of Stratum: 1 is Bitcoin's easiest block, about 2^32
/// hashes. Only powers of two are possible, so that node and programs compute exactly the same
/// target.
class ShareDifficulty {
public:
    /// At the lowest difficulty every hash is a share. At the highest, no machine of today finds
    /// one in a year.
    static constexpr int exponent_min = -32;
    static constexpr int exponent_max = 63;

    /// Difficulty 1.
    constexpr ShareDifficulty() = default;
    /// The difficulty 2^exponent, or the nearest possible one.
    [[nodiscard]] static ShareDifficulty of_exponent(int exponent);
    /// The highest difficulty that is not above this number, or the lowest possible one.
    [[nodiscard]] static ShareDifficulty at_most(double difficulty);
    /// The highest difficulty whose shares include all hashes at or below `target`, or the lowest
    /// possible one.
    [[nodiscard]] static ShareDifficulty below(const Uint256& target);

    [[nodiscard]] int exponent() const { return exponent_; }
    [[nodiscard]] double value() const;
    /// The target: a hash at or below it is a share.
    [[nodiscard]] Uint256 target() const;

    friend auto operator<=>(ShareDifficulty, ShareDifficulty) = default;

private:
    int exponent_ = 0;
};

}  // namespace bezant::stratum
