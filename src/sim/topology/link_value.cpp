// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/link_value.hpp"

#include <fmt/format.h>

#include <array>
#include <optional>
#include <span>

#include "core/text/number_text.hpp"
#include "sim/topology/foreign_text.hpp"

namespace bezant::sim {

namespace {

struct Unit {
    std::string_view name;
    double size;
};

constexpr std::array<Unit, 7> latency_units_us{
    {{"", 1e3}, {"ns", 1e-3}, {"us", 1}, {"µs", 1}, {"ms", 1e3}, {"s", 1e6}, {"sec", 1e6}}};
constexpr std::array<Unit, 9> bandwidth_units_bps{{{"", 1},
                                                   {"bit", 1},
                                                   {"kbit", 1e3},
                                                   {"Kbit", 1e3},
                                                   {"Mbit", 1e6},
                                                   {"Gbit", 1e9},
                                                   {"Kibit", 1'024},
                                                   {"Mibit", 1'048'576},
                                                   {"Gibit", 1'073'741'824}}};

/// Returns the number with its unit: the double nearest to the text, which is the same with every
/// compiler, times the unit's size. Nothing if the text is not one number with one of these units.
std::optional<double> quantity_from(std::string_view text, std::span<const Unit> units) {
    text = trimmed(text);
    const auto number = leading_number(text);
    if (!number) return std::nullopt;
    std::string_view name = trimmed(number->rest);
    if (name.ends_with("/s")) name.remove_suffix(2);
    for (const Unit& unit : units)
        if (name == unit.name) return number->value * unit.size;
    return std::nullopt;
}

}  // namespace

Result<Duration, TopologyError> link_latency_from_text(std::string_view text, std::size_t line) {
    const auto value_us = quantity_from(text, latency_units_us);
    if (!value_us) {
        return unexpected(TopologyError{
            TopologyErrorKind::not_a_number, line,
            fmt::format("the latency {} is not a number; write milliseconds, such as 12.5",
                        in_quotes(text))});
    }
    // The comparison is written in this way so that NaN is refused too.
    if (!(*value_us >= 0 && *value_us <= static_cast<double>(link_latency_ms_max) * 1'000)) {
        return unexpected(
            TopologyError{TopologyErrorKind::out_of_range, line,
                          fmt::format("the latency {} is out of range; write 0 to {} milliseconds",
                                      in_quotes(text), link_latency_ms_max)});
    }
    return Duration{static_cast<std::int64_t>(*value_us + 0.5)};
}

Result<std::uint64_t, TopologyError> link_bandwidth_from_text(std::string_view text,
                                                              std::size_t line) {
    const auto value = quantity_from(text, bandwidth_units_bps);
    if (!value) {
        return unexpected(TopologyError{
            TopologyErrorKind::not_a_number, line,
            fmt::format("the bandwidth {} is not a number; write bits a second, such as 1000000",
                        in_quotes(text))});
    }
    const bool in_range = *value >= 1 && *value <= static_cast<double>(link_bandwidth_bps_max);
    const auto whole = in_range ? static_cast<std::uint64_t>(*value + 0.5) : 0;
    // A small number with a fraction is more likely a weight, or has another unit.
    constexpr double rounded_from = 1'000;
    if (!in_range || (*value < rounded_from && static_cast<double>(whole) != *value)) {
        return unexpected(TopologyError{
            TopologyErrorKind::out_of_range, line,
            fmt::format("the bandwidth {} is out of range; write a whole number of bits a second, "
                        "1 to {}",
                        in_quotes(text), link_bandwidth_bps_max)});
    }
    return whole;
}

}  // namespace bezant::sim
