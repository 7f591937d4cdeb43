// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <ostream>

#include "study/report/blocks/fields.hpp"
#include "study/report/blocks/shown_path.hpp"

namespace bezant::show {

/// Draws a path as a tree, from the merkle root down. It fits 80 columns for blocks of up to
/// 131,072 transactions.
void print_path(std::ostream& out, const report::TextStyle& style, const report::ShownPath& path);

}  // namespace bezant::show
