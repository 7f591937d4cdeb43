// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "class/room/chronicle.hpp"

namespace bezant::web {

/// Returns a page that says what each student has and did, by the chain that most of them follow.
[[nodiscard]] std::string class_report(const ClassState& state, const Chronicle& chronicle);

/// Returns the same results as CSV, with a row for each student, and the byte order mark by which
/// Excel knows UTF-8.
[[nodiscard]] std::string class_results(const ClassState& state, const Chronicle& chronicle);

}  // namespace bezant::web
