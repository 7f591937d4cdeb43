// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "core/crypto/hash.hpp"

namespace bezant::sweep {

inline constexpr std::uint64_t cells_max = 100'000;
inline constexpr std::uint64_t runs_max = 10'000'000;

/// A key of the scenario with its value in TOML.
struct Setting {
    std::string key;
    std::string value;

    friend bool operator==(const Setting&, const Setting&) = default;
};

/// The value of a key in a cell: as it is written in TOML, and as it is stored in the results.
/// Whole numbers are stored as such, durations in seconds, amounts in BZT, shares as numbers from 0
/// to 1, and everything else as text.
struct KeyValue {
    std::string written;
    std::variant<std::int64_t, double, std::string> stored;
    bool is_set = true;  ///< false if a listed cell leaves the key as the scenario has it

    [[nodiscard]] static KeyValue not_set() { return {{}, std::string{}, false}; }

    friend bool operator==(const KeyValue&, const KeyValue&) = default;
};

/// Returns the value as people read it: without quotes, or "not set".
[[nodiscard]] std::string value_text(const KeyValue& value);

/// Whether a key is none of the scenario, and chooses what a caller in Python has given: a network,
/// functions, or the value of their parameter. Its values are numbers or texts.
[[nodiscard]] bool is_own_key(std::string_view key);

/// The rule that ends a cell early: the interval of a measure must be narrow enough by one of the
/// two limits.
struct StopRule {
    std::string measure;
    std::optional<double> half_width;           ///< maximum half width
    std::optional<double> relative_half_width;  ///< maximum half width as a part of the mean
    std::uint32_t seeds_min = 5;
};

/// How the results are drawn (docs/sweeps.md). What is empty is chosen from the plan's cells.
struct Figure {
    std::string x;       ///< a key of the plan, or a measure
    std::string y;       ///< a measure; or a key, which makes a heat map
    std::string z;       ///< the measure that gives a heat map its colours
    std::string series;  ///< a key
    std::string log;     ///< the letters of the logarithmic axes, or "none"

    friend bool operator==(const Figure&, const Figure&) = default;
};

/// The parts of a figure by their names in plans, result files and flags.
inline constexpr std::array<std::pair<std::string_view, std::string Figure::*>, 5> figure_parts{
    {{"x", &Figure::x},
     {"y", &Figure::y},
     {"z", &Figure::z},
     {"series", &Figure::series},
     {"log", &Figure::log}}};

/// A sweep: which runs it has, and which results it reports (docs/sweeps.md).
struct Plan {
    std::string name;
    std::string description;
    std::string scenario = "classroom";
    std::uint32_t seeds = 10;  ///< maximum number of runs of each cell
    std::int64_t first_seed = 1;
    std::vector<std::string> measures;         ///< the measures that are reported; empty: all
    std::vector<Setting> settings;             ///< the same for all runs
    std::vector<std::string> keys;             ///< the keys that differ between cells
    std::vector<std::vector<KeyValue>> cells;  ///< for each cell, its values in the order of `keys`
    std::optional<StopRule> stop;
    /// For each cell, the one that it is compared with; empty: the first one for all.
    std::vector<std::uint32_t> baselines{};
    /// All seeds, unless they follow each other from `first_seed` on.
    std::vector<std::int64_t> listed_seeds{};
    Figure figure{};

    /// The maximum number of runs.
    [[nodiscard]] std::uint64_t runs() const { return std::uint64_t{seeds} * cells.size(); }
    [[nodiscard]] std::int64_t seed_of(std::uint32_t number) const {
        return listed_seeds.empty() ? first_seed + number : listed_seeds[number];
    }
    /// Replaces the seeds by these, of which there must be at least one.
    void set_seeds(std::vector<std::int64_t> list);
    /// The cell that this one is compared with, which may be itself.
    [[nodiscard]] std::uint32_t baseline_of(std::uint32_t cell) const {
        return baselines.empty() ? 0 : baselines[cell];
    }
    /// All settings of a cell's runs except the seed.
    [[nodiscard]] std::vector<Setting> settings_of(std::uint32_t cell) const;
};

/// Names a cell in a message: "cell 2: link.loss = 0.1, participants = 4".
[[nodiscard]] std::string cell_text(const Plan& plan, std::uint32_t cell);

/// Whether any cell is compared with another one.
[[nodiscard]] bool has_differences(const Plan& plan);

/// Names the values that all baselines have in common, and that not all cells have: "link.loss =
/// 0".
[[nodiscard]] std::string baseline_text(const Plan& plan);

/// Identifies a run: its cell, and its number in the cell, counted from 0.
struct Job {
    std::uint32_t cell = 0;
    std::uint32_t number = 0;

    friend auto operator<=>(const Job&, const Job&) = default;
};

/// A hash over everything that the runs depend on, except the program: the plan without its name,
/// description, baselines and figure, and `sources`, which has for each cell a hash of the texts
/// that were read.
[[nodiscard]] Hash256 hash_of(const Plan& plan, const std::vector<Hash256>& sources);

}  // namespace bezant::sweep
