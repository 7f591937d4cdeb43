// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/json/value.hpp>
#include <memory>
#include <optional>
#include <string_view>

#include "cli/common/command.hpp"

namespace bezant::cli {

/// The results of a benchmark: the list that `--json` prints.
using Figures = Result<boost::json::array>;

template <class Value>
boost::json::value value_or_null(const std::optional<Value>& value) {
    return value ? boost::json::value(*value) : boost::json::value(nullptr);
}

/// A subcommand of `bezant bench` that measures a speed.
struct SpeedBench {
    CLI::App* app = nullptr;
    /// Measures what the subcommand's flags ask for. If `prints_table` is set, it prints each row
    /// as soon as it is known.
    std::function<Figures(bool prints_table)> measure;
    std::string_view legend;  ///< explains the columns, below the table
};

[[nodiscard]] SpeedBench add_bench_signatures(CLI::App& bench);
[[nodiscard]] SpeedBench add_bench_mine(CLI::App& bench);
[[nodiscard]] SpeedBench add_bench_sim(CLI::App& bench);
[[nodiscard]] SpeedBench add_bench_growth(CLI::App& bench);

/// Adds `bezant bench fidelity`. It prints JSON if `is_json` is set by the time that it runs.
[[nodiscard]] Command add_bench_fidelity(CLI::App& bench, std::shared_ptr<const bool> is_json);

}  // namespace bezant::cli
