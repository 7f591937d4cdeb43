// SPDX-License-Identifier: Apache-2.0
#include "study/report/document/rounded.hpp"

#include <fmt/format.h>

#include <cmath>

namespace bezant::report {

namespace {

/// Whether an interval is wider than the errors of floating-point sums.
bool has_width(const statistics::Interval& interval) {
    const double half = interval.half_width();
    return std::isnormal(half) && half > 1e-9 * std::abs(interval.high);
}

/// Returns the power of ten of a positive number's first digit.
int first_digit_of(double number) {
    return static_cast<int>(std::floor(std::log10(number) + 1e-9));
}

}  // namespace

std::string rounded_text(double value, const std::optional<statistics::Interval>& interval) {
    if (!interval || !has_width(*interval))
        return std::abs(value) < 1e4 ? fmt::format("{:.5g}", value) : fmt::format("{:.0f}", value);
    int place = first_digit_of(interval->half_width()) - 1;
    // It matters on which side of 0 an interval ends.
    const double size = std::abs(value) / std::pow(10.0, place);
    if (size < 0.5 && size > 1e-6) place = first_digit_of(std::abs(value));
    const double step = std::pow(10.0, place);
    const double steps = std::round(value / step);
    return fmt::format("{:.{}f}", steps == 0 ? 0.0 : steps * step, place < 0 ? -place : 0);
}

}  // namespace bezant::report
