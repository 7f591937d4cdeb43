// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "study/report/measures.hpp"
#include "study/statistics/estimator.hpp"

namespace bezant::report {

/// How a measure differs between runs. This decides which interval its mean has.
struct MeasureLaw {
    using Kind = statistics::Distribution;
    Kind kind = Kind::number;
    /// Of a share: the measure that counts the cases of which it is a share; empty if there is
    /// none. `stale_share` is a share of `blocks.mined`.
    std::string_view whole{};

    friend bool operator==(const MeasureLaw&, const MeasureLaw&) = default;
};

/// Returns the law of a measure. That of an unknown one follows from its kind, or from a name that
/// ends in "_share".
[[nodiscard]] MeasureLaw law_of(std::string_view measure, MeasureKind kind);

}  // namespace bezant::report
