// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <toml++/toml.h>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/amount.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

inline constexpr std::uint64_t participant_count_max = 1'000'000;

/// The error of a value that a key cannot have. The advice says what is allowed.
[[nodiscard]] inline unexpected<Error> wrong_value(std::string advice) {
    return unexpected(input_error("this value is not allowed", std::move(advice)));
}

/// A kind of value that a key can have: how to read it from TOML, and how to write it. An error of
/// `read` says what to write instead, such as "write true or false".
template <class T>
struct ValueKind {
    std::string type;  ///< its name in the documentation
    std::function<Result<T>(const toml::node&)> read;
    std::function<std::string(const T&)> write;
};

/// Whole numbers from `low` to `high`.
[[nodiscard]] ValueKind<std::uint64_t> whole_number(std::uint64_t low, std::uint64_t high);

/// Durations from `low` to `high`: "20 ms", "1.5 s", "10 min", "2 h", "1 d", or a number of
/// seconds.
[[nodiscard]] ValueKind<Duration> duration(Duration low, Duration high);

/// Amounts in BZT: "0.25" or 0.25. At most 21 million.
[[nodiscard]] ValueKind<Amount> amount();

/// Numbers from 0 to 1, kept in millionths.
[[nodiscard]] ValueKind<PartsPerMillion> share();

/// Lists of at most `count_max` shares.
[[nodiscard]] ValueKind<std::vector<PartsPerMillion>> share_list(std::size_t count_max);

/// Numbers from 0 to 1,000, kept in millionths.
[[nodiscard]] ValueKind<PartsPerMillion> factor();
/// Lists of participants' numbers.
[[nodiscard]] ValueKind<std::vector<std::uint32_t>> participant_list();
/// Distributions of the hash rate: "equal", "normal:DEVIATION", "zipf:EXPONENT".
[[nodiscard]] ValueKind<HashRateLaw> hash_rate_law();

/// A list of names, or the name of a file that has them.
[[nodiscard]] ValueKind<ParticipantNames> names_or_file();

[[nodiscard]] ValueKind<bool> yes_or_no();
[[nodiscard]] ValueKind<std::string> text();

/// One of these words, each with its value.
template <class Enum>
[[nodiscard]] ValueKind<Enum> one_of(const std::vector<std::pair<std::string_view, Enum>>& words);

// Implementation

/// Returns "write one of: …", with "did you mean" if the text is similar to one of the words.
[[nodiscard]] std::string advise_choice(const std::vector<std::string_view>& words,
                                        std::string_view written);

template <class Enum>
ValueKind<Enum> one_of(const std::vector<std::pair<std::string_view, Enum>>& words) {
    std::vector<std::string_view> names;
    std::string type = "one of";
    for (const auto& [name, value] : words) {
        type += (names.empty() ? " " : ", ") + ('"' + std::string{name} + '"');
        names.push_back(name);
    }
    return {type,
            [words, names](const toml::node& node) -> Result<Enum> {
                const auto written = node.value<std::string_view>().value_or("");
                for (const auto& [name, value] : words) {
                    if (name == written) return value;
                }
                return wrong_value(advise_choice(names, written));
            },
            [words](const Enum& value) {
                for (const auto& [name, candidate] : words) {
                    if (candidate == value) return '"' + std::string{name} + '"';
                }
                return std::string{};
            }};
}

/// Reads "80 ms", "80ms" or "1.5 s"; nothing for other text, for parts of a microsecond, and for
/// more than a Duration can hold.
[[nodiscard]] std::optional<Duration> duration_from_text(std::string_view written);

}  // namespace bezant::sim
