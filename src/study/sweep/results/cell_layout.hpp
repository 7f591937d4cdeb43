// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "study/report/document/chart.hpp"
#include "study/sweep/plan.hpp"
#include "study/sweep/results/measure_words.hpp"

namespace bezant::sweep {

/// Where the cells are in each chart of a sweep.
struct CellLayout {
    /// That of the key along which a series runs. If the figure's x is a measure, the key only
    /// orders the points.
    report::ChartAxis axis;
    std::string keys;      ///< the key of the axis, and those that change with it
    bool is_curve = true;  ///< whether a line between neighbouring points has a meaning
    std::vector<std::string> series{};  ///< names; one empty name if no key makes series
    std::vector<std::string> labels{};  ///< of the series: their values without the keys
    std::string legend_title{};
    /// The keys that are not shown, because they change with the series or with a heat map's x.
    std::vector<std::string> unseen_keys{};
    bool is_heat_map = false;  ///< then the series are its rows
    struct Place {
        std::size_t series = 0;
        double x = 0;
    };
    std::vector<std::optional<Place>> places{};  ///< by cell; nothing if its x is no number
};

/// Lays the cells out as a figure says. No cell is hidden behind another: a varied key that the
/// figure does not name makes series. The error says why they cannot be drawn.
[[nodiscard]] Result<CellLayout> layout_of(const Plan& plan, const Figure& figure);

/// Whether a part of a figure names a measure. A name that is also a key of the plan means the key.
[[nodiscard]] bool names_measure(const Plan& plan, const std::string& name);

/// Returns the value of a key with these words as a figure shows it: "30 %", "80 ms".
[[nodiscard]] std::string shown_value(const KeyValue& value, const Words& key);

}  // namespace bezant::sweep
