// SPDX-License-Identifier: Apache-2.0
#include "sim/results/quantiles.hpp"

#include <algorithm>
#include <bit>

namespace bezant::sim {

namespace {

constexpr unsigned precision_bits = 10;
constexpr std::uint64_t classes_per_octave = std::uint64_t{1} << precision_bits;

/// Returns the class of a value. Values below 2 * classes_per_octave have a class each; above, each
/// octave is divided into classes_per_octave.
std::size_t class_of(std::uint64_t value) {
    const auto width = static_cast<unsigned>(std::bit_width(value));
    if (width <= precision_bits + 1) return static_cast<std::size_t>(value);
    const unsigned shift = width - precision_bits - 1;
    return shift * classes_per_octave + static_cast<std::size_t>(value >> shift);
}

}  // namespace

Duration Quantiles::least_of(std::size_t index) {
    if (index < 2 * classes_per_octave) return {static_cast<std::int64_t>(index)};
    const std::uint64_t shift = index / classes_per_octave - 1;
    return {static_cast<std::int64_t>((index - shift * classes_per_octave) << shift)};
}

void Quantiles::add(Duration sample, std::uint64_t times) {
    const auto value = static_cast<std::uint64_t>(std::max<std::int64_t>(0, sample.microseconds));
    const std::size_t index = class_of(value);
    if (index >= classes_.size()) classes_.resize(index + 1);
    classes_[index] += times;
    count_ += times;
}

Duration Quantiles::at(std::uint32_t parts_per_million) const {
    constexpr std::uint64_t million = 1'000'000;
    const std::uint64_t wanted =
        std::max<std::uint64_t>(1, (count_ * parts_per_million + million - 1) / million);
    std::uint64_t below = 0;
    for (std::size_t index = 0; index < classes_.size(); ++index) {
        below += classes_[index];
        if (below >= wanted) return least_of(index);
    }
    return {};
}

std::vector<Duration> Quantiles::percentiles() const {
    std::vector<Duration> found;
    std::uint64_t below = 0;
    for (std::size_t index = 0; index < classes_.size() && found.size() < 99; ++index) {
        below += classes_[index];
        while (found.size() < 99 && below * 100 >= count_ * (found.size() + 1))
            found.push_back(least_of(index));
    }
    return found;
}

}  // namespace bezant::sim
