// SPDX-License-Identifier: Apache-2.0
#include "study/report/document/chart_scale.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "study/report/text_style.hpp"

namespace bezant::report {

namespace {

constexpr double linear_steps = 6;  ///< at most, before both ends are rounded
constexpr int decades_labelled_max = 7;
constexpr double rounding_slack = 1e-9;

/// Whether a value is so far inside the range of `double` that a scale can be computed.
bool is_drawable(double value) {
    return value == 0 || (std::abs(value) > 1e-150 && std::abs(value) < 1e150);
}

int exponent_of(double value) {
    return static_cast<int>(std::floor(std::log10(std::abs(value)) + rounding_slack));
}

/// Writes "10⁹" or "2.5×10⁻⁶".
std::string power_text(double value) {
    constexpr std::array raised{"⁰", "¹", "²", "³", "⁴", "⁵", "⁶", "⁷", "⁸", "⁹"};
    const int exponent = exponent_of(value);
    const std::string factor = fmt::format("{:.3g}", value / std::pow(10.0, exponent));
    std::string text = factor == "1" ? "10" : factor + "×10";
    for (const char digit : std::to_string(exponent))
        text += digit == '-' ? "⁻" : raised[static_cast<std::size_t>(digit - '0')];
    return text;
}

/// Gives all ticks a label, in the same notation.
void label_ticks(ChartScale& scale, const ChartAxis& axis) {
    const double factor = axis.is_share ? 100 : 1;
    const bool has_powers = std::ranges::any_of(scale.ticks, [&](const ChartScale::Tick& tick) {
        const double size = std::abs(tick.value * factor);
        return size > 1e6 || (size > 0 && size < 0.99e-4);
    });
    for (auto& [value, label] : scale.ticks) {
        const double shown = value * factor;
        if (has_powers && shown != 0) {
            label = power_text(shown);
        } else if (shown >= 1'000) {
            label = grouped(static_cast<std::uint64_t>(std::llround(shown)));
        } else {
            label = fmt::format("{:g}", shown);
        }
        if (axis.is_share) label += " %";
    }
}

/// Has steps of 1, 2 or 5 times a power of ten.
ChartScale linear_scale(double low, double high) {
    if (high == low) high = low + 1;
    const double least = (high - low) / linear_steps;
    const double power = std::pow(10.0, exponent_of(least));
    const double factor = least / power - rounding_slack;
    const double step = power * (factor <= 1 ? 1 : factor <= 2 ? 2 : factor <= 5 ? 5 : 10);
    const int first = static_cast<int>(std::floor(low / step + rounding_slack));
    const int last = static_cast<int>(std::ceil(high / step - rounding_slack));
    ChartScale scale{.from = first * step, .to = last * step};
    for (int i = first; i <= last; ++i) scale.ticks.push_back({i * step, {}});
    return scale;
}

/// Has ticks at powers of ten and, if these are few, at 2 and 5 times them.
ChartScale logarithmic_scale(double low, double high) {
    const int first = exponent_of(low);
    const int decades = exponent_of(high) + 1 - first;
    const int stride = (decades + decades_labelled_max - 1) / decades_labelled_max;
    const auto factors = high / low < 300 ? std::vector{1.0, 2.0, 5.0} : std::vector{1.0};
    ChartScale scale{.is_logarithmic = true};
    for (int exponent = first;; exponent += stride) {
        for (const double factor : factors) {
            const double value = factor * std::pow(10.0, exponent);
            if (value <= low * (1 + rounding_slack)) scale.ticks.clear();
            scale.ticks.push_back({value, {}});
            scale.from = scale.ticks.front().value;
            scale.to = value;
            if (value >= high * (1 - rounding_slack)) return scale;
        }
    }
}

ChartScale category_scale(const std::vector<std::string>& categories) {
    ChartScale scale{.from = -0.5, .to = static_cast<double>(categories.size()) - 0.5};
    const std::size_t stride = (categories.size() + chart_categories - 1) / chart_categories;
    for (std::size_t i = 0; i < categories.size(); i += stride)
        scale.ticks.push_back({static_cast<double>(i), categories[i]});
    return scale;
}

/// The values must be ascending and distinct.
bool needs_logarithm(const ChartAxis& axis, const std::vector<double>& values) {
    if (values.empty() || values.front() <= 0) return false;
    return axis.is_logarithmic.value_or(values.back() >= 20 * values.front() &&
                                        values[(values.size() - 1) / 2] <= values.back() / 4);
}

}  // namespace

double ChartScale::position(double value) const {
    if (!(value > from)) return 0;
    if (value >= to) return 1;
    return is_logarithmic ? std::log(value / from) / std::log(to / from)
                          : (value - from) / (to - from);
}

ChartScale scale_for(const ChartAxis& axis, std::vector<double> values,
                     const std::vector<double>& ends) {
    if (!axis.categories.empty()) return category_scale(axis.categories);
    std::erase_if(values, [](double value) { return !is_drawable(value); });
    std::ranges::sort(values);
    values.erase(std::unique(values.begin(), values.end()), values.end());
    const bool is_logarithmic = needs_logarithm(axis, values);
    double low = is_logarithmic ? values.front() : 0;
    double high = low;
    // An interval that reaches nearly down to 0 must not stretch a logarithmic scale, nor one below
    // 0 a scale of times or counts.
    const bool has_floor = values.empty() || values.front() >= 0;
    const double lowest = low / 10;
    values.insert(values.end(), ends.begin(), ends.end());
    for (const double value : values) {
        if (!is_drawable(value) || (has_floor && value < lowest)) continue;
        low = std::min(low, value);
        high = std::max(high, value);
    }
    ChartScale scale = is_logarithmic ? logarithmic_scale(low, high) : linear_scale(low, high);
    label_ticks(scale, axis);
    return scale;
}

}  // namespace bezant::report
