// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include "sim/results/sentence.hpp"

namespace bezant::sim {

/// An error that a checker found.
struct CheckFailure {
    std::string check;  ///< the checker's name
    Sentence detail;

    friend bool operator==(const CheckFailure&, const CheckFailure&) = default;
};

/// The result of a check: nothing, or what is wrong.
using CheckResult = std::optional<CheckFailure>;

}  // namespace bezant::sim
