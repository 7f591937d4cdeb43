// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/scenario_values.hpp"

#include <fmt/format.h>

#include <fmt/ranges.h>
#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>

#include "core/base/wide.hpp"
#include "sim/topology/link_value.hpp"
#include "sim/topology/probability.hpp"

namespace bezant::sim {

namespace {

constexpr std::uint64_t bezants_max = 21'000'000;

struct TimeUnit {
    std::string_view name;
    std::int64_t microseconds;
    std::string_view other_names;  ///< in lower case, each with a blank before and after
};
constexpr std::array<TimeUnit, 6> time_units{{{"us", 1, " µs microsecond microseconds "},
                                              {"ms", 1'000, " msec millisecond milliseconds "},
                                              {"s", 1'000'000, " sec secs second seconds "},
                                              {"min", 60'000'000, " mins minute minutes "},
                                              {"h", 3'600'000'000, " hr hrs hour hours "},
                                              {"d", 86'400'000'000, " day days "}}};

bool has_name(const TimeUnit& unit, std::string_view name) {
    std::string lower = " ";
    for (const char letter : name)
        lower += letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
    return lower.substr(1) == unit.name || unit.other_names.contains(lower + ' ');
}

/// The number as it was written, in as few digits as tell it from all others; nothing if the node
/// is no number with a point.
std::optional<std::string> decimal_text(const toml::node& node) {
    const auto number = node.value_exact<double>();
    if (!number) return std::nullopt;
    // The shortest form of a number below 0.0001 has an exponent. No key has more than eight
    // decimals.
    const bool is_small = *number < 1e-4 && std::round(*number * 1e8) / 1e8 == *number;
    if (!is_small) return fmt::format("{}", *number);
    std::string digits = fmt::format("{:.8f}", *number);
    while (digits.ends_with('0') && !digits.ends_with(".0")) digits.pop_back();
    return digits;
}

std::string text_of(Duration span) {
    if (span.microseconds == 0) return "\"0 s\"";
    for (const TimeUnit& unit : std::views::reverse(time_units)) {
        if (span.microseconds % unit.microseconds != 0) continue;
        return fmt::format("\"{} {}\"", span.microseconds / unit.microseconds, unit.name);
    }
    return {};
}

std::optional<Duration> duration_from(const toml::node& node) {
    if (const auto written = node.value_exact<std::string_view>()) {
        return duration_from_text(*written);
    }
    if (const auto decimal = decimal_text(node)) return duration_from_text(*decimal + " s");
    const auto whole_seconds = node.value_exact<std::int64_t>();
    if (!whole_seconds || *whole_seconds < 0 || *whole_seconds > INT64_MAX / 1'000'000) {
        return std::nullopt;
    }
    return seconds(*whole_seconds);
}

std::optional<Amount> amount_from(const toml::node& node) {
    if (const auto written = node.value_exact<std::string_view>())
        return amount_from_text(*written);
    if (const auto decimal = decimal_text(node)) return amount_from_text(*decimal);
    const auto whole = node.value_exact<std::int64_t>();
    if (!whole || *whole < 0 || static_cast<std::uint64_t>(*whole) > bezants_max)
        return std::nullopt;
    return bezants(static_cast<std::uint64_t>(*whole));
}

std::optional<PartsPerMillion> share_from(const toml::node& node) {
    const auto number = node.value<double>();
    if (!number || !(*number >= 0.0 && *number <= 1.0)) return std::nullopt;
    return static_cast<PartsPerMillion>(*number * one_million + 0.5);
}

/// Returns the shares of a list of weights; nothing if the node is no such list. Their running sum
/// is rounded, so that they add up to exactly 1.
std::optional<std::vector<PartsPerMillion>> shares_of_weights(const toml::node& node) {
    if (!node.is_array()) return std::nullopt;
    std::vector<double> sums{0};
    bool are_whole = true;
    bool is_any_large = false;
    for (const toml::node& item : *node.as_array()) {
        const double weight = item.value<double>().value_or(-1);
        if (!(weight >= 0)) return std::nullopt;
        are_whole = are_whole && weight == std::floor(weight);
        is_any_large = is_any_large || weight > 1;
        sums.push_back(sums.back() + weight);
    }
    if ((!are_whole && !is_any_large) || !std::isnormal(sums.back())) return std::nullopt;
    const auto part = [&](double sum) { return std::llround(sum / sums.back() * one_million); };
    std::vector<PartsPerMillion> shares;
    for (std::size_t i = 1; i < sums.size(); ++i)
        shares.push_back(static_cast<PartsPerMillion>(part(sums[i]) - part(sums[i - 1])));
    return shares;
}

/// Reads a number from 0 to 10, as millionths.
std::optional<std::uint32_t> law_parameter(std::string_view written) {
    constexpr std::uint64_t parameter_max = 10 * std::uint64_t{one_million};
    const auto value = fixed_point_from_text(written, 6);
    if (!value || *value > parameter_max) return std::nullopt;
    return static_cast<std::uint32_t>(*value);
}

std::optional<HashRateLaw> hash_rate_law_from(std::string_view written) {
    using Kind = HashRateLaw::Kind;
    if (written == "equal") return HashRateLaw{};
    const std::size_t colon = written.find(':');
    if (colon == written.npos) return std::nullopt;
    const std::string_view name = written.substr(0, colon);
    const auto parameter = law_parameter(written.substr(colon + 1));
    if (!parameter || (name != "normal" && name != "zipf")) return std::nullopt;
    return HashRateLaw{name == "normal" ? Kind::normal : Kind::zipf, *parameter};
}

std::string text_of_share(PartsPerMillion share) {
    std::string digits = fmt::format("{}.{:06}", share / one_million, share % one_million);
    while (digits.ends_with('0') && !digits.ends_with(".0")) digits.pop_back();
    return digits;
}

}  // namespace

std::optional<Duration> duration_from_text(std::string_view written) {
    constexpr std::uint64_t parts = 1'000'000;
    const std::size_t end = std::min(written.find_first_not_of("0123456789."), written.size());
    const auto count = fixed_point_from_text(written.substr(0, end), 6);
    if (!count) return std::nullopt;
    std::string_view name = written.substr(end);
    while (name.starts_with(' ')) name.remove_prefix(1);
    while (name.ends_with(' ')) name.remove_suffix(1);
    for (const TimeUnit& unit : time_units) {
        if (name.empty() || !has_name(unit, name)) continue;
        const Wide span = Wide{*count} * static_cast<std::uint64_t>(unit.microseconds);
        if (span % parts != 0 || span / parts > INT64_MAX) return std::nullopt;
        return Duration{static_cast<std::int64_t>(span / parts)};
    }
    return std::nullopt;
}

ValueKind<Duration> duration(Duration low, Duration high) {
    return {"duration",
            [low, high](const toml::node& node) -> Result<Duration> {
                const auto span = duration_from(node);
                if (span && *span >= low && *span <= high) return *span;
                return wrong_value(fmt::format(
                    "write a duration from {} to {}, with a unit of us, ms, s, min, h or d",
                    text_of(low), text_of(high)));
            },
            text_of};
}

ValueKind<std::uint64_t> whole_seconds(std::uint64_t low, std::uint64_t high) {
    ValueKind<std::uint64_t> kind = whole_number(low, high);
    kind.type += ", or a duration";
    kind.read = [low, high](const toml::node& node) -> Result<std::uint64_t> {
        const auto span = duration_from(node);
        const auto count = static_cast<std::uint64_t>(span ? span->microseconds / 1'000'000 : 0);
        if (span && span->microseconds % 1'000'000 == 0 && count >= low && count <= high)
            return count;
        return wrong_value(fmt::format(
            "write a whole number from {} to {}, or whole seconds with a unit, such as \"10 min\"",
            low, high));
    };
    return kind;
}

ValueKind<std::uint64_t> bit_rate(std::uint64_t high) {
    ValueKind<std::uint64_t> kind = whole_number(0, high);
    kind.type += ", or a bit rate";
    kind.read = [high, whole = kind.read](const toml::node& node) -> Result<std::uint64_t> {
        if (const auto count = whole(node)) return *count;
        const auto rate = link_bandwidth_from_text(
            decimal_text(node).value_or(node.value_exact<std::string>().value_or("")), 0);
        if (rate && *rate <= high) return *rate;
        return wrong_value(
            fmt::format("write a whole number from 0 to {}, or one with bit, kbit, Mbit or Gbit, "
                        "such as \"10 Mbit\"",
                        high));
    };
    return kind;
}

ValueKind<Amount> amount() {
    return {
        "amount in BZT",
        [](const toml::node& node) -> Result<Amount> {
            const auto value = amount_from(node);
            if (value && *value <= bezants(bezants_max)) return *value;
            return wrong_value(fmt::format(
                "write an amount of BZT from \"0.00\" to \"{}\", with at most eight decimals, such "
                "as 0.25",
                to_text(bezants(bezants_max))));
        },
        [](const Amount& value) { return '"' + to_text(value) + '"'; }};
}

ValueKind<PartsPerMillion> share() {
    return {"share",
            [](const toml::node& node) -> Result<PartsPerMillion> {
                const auto value = share_from(node);
                if (value) return *value;
                return wrong_value("write a number from 0 to 1, such as 0.05");
            },
            text_of_share};
}

ValueKind<std::vector<PartsPerMillion>> share_list(std::size_t count_max) {
    using List = std::vector<PartsPerMillion>;
    return {"list of shares",
            [count_max](const toml::node& node) -> Result<List> {
                const std::string advice =
                    "write a list of numbers from 0 to 1, such as [0.6, 0.4]";
                const toml::array* array = node.as_array();
                if (array == nullptr || array->size() > count_max) return wrong_value(advice);
                List list;
                for (const toml::node& item : *array) {
                    const auto value = share_from(item);
                    if (!value) return wrong_value(advice);
                    list.push_back(*value);
                }
                return list;
            },
            [](const List& list) {
                std::string written = "[";
                for (const PartsPerMillion value : list) {
                    written += (written.size() > 1 ? ", " : "") + text_of_share(value);
                }
                return written + "]";
            }};
}

ValueKind<std::vector<PartsPerMillion>> share_or_weight_list(std::size_t count_max) {
    using List = std::vector<PartsPerMillion>;
    ValueKind<List> kind = share_list(count_max);
    kind.read = [count_max, shares = kind.read](const toml::node& node) -> Result<List> {
        if (auto list = shares_of_weights(node); list && list->size() <= count_max) return *list;
        auto list = shares(node);
        if (!list) list.error().advice += ", or weights, such as [10, 1, 1]";
        return list;
    };
    return kind;
}

ValueKind<PartsPerMillion> factor() {
    return {"factor",
            [](const toml::node& node) -> Result<PartsPerMillion> {
                constexpr double factor_max = 1'000;
                const auto number = node.value<double>();
                if (number && *number >= 0.0 && *number <= factor_max)
                    return static_cast<PartsPerMillion>(*number * one_million + 0.5);
                return wrong_value("write a number from 0 to 1000, such as 0.5");
            },
            text_of_share};
}

ValueKind<HashRateLaw> hash_rate_law() {
    return {"hash rate law",
            [](const toml::node& node) -> Result<HashRateLaw> {
                const auto law = hash_rate_law_from(node.value<std::string_view>().value_or(""));
                if (law) return *law;
                return wrong_value(
                    R"(write "equal", "normal:0.25" or "zipf:1", with a number from 0 to 10)");
            },
            [](const HashRateLaw& law) {
                using Kind = HashRateLaw::Kind;
                if (law.kind == Kind::equal) return std::string{R"("equal")"};
                return fmt::format(R"("{}:{}")", law.kind == Kind::normal ? "normal" : "zipf",
                                   text_of_share(law.parameter_ppm));
            }};
}

ValueKind<ParticipantNames> names_or_file() {
    return {"list of strings, or a file",
            [](const toml::node& node) -> Result<ParticipantNames> {
                ParticipantNames names;
                if (auto file = node.value_exact<std::string>()) {
                    names.file = *std::move(file);
                    return names;
                }
                const toml::array* array = node.as_array();
                for (const toml::node& item : array != nullptr ? *array : toml::array{}) {
                    if (auto name = item.value_exact<std::string>())
                        names.list.push_back(*std::move(name));
                }
                if (array != nullptr && names.list.size() == array->size()) return names;
                return wrong_value(
                    R"(write a list of names, such as ["Anna", "Ben"], or the name of a file)");
            },
            [](const ParticipantNames& names) {
                if (!names.file.empty()) return text().write(names.file);
                std::string written = "[";
                for (const std::string& name : names.list)
                    written += (written.size() > 1 ? ", " : "") + text().write(name);
                return written + "]";
            }};
}

}  // namespace bezant::sim
