// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>

#include "study/report/blocks/block_text.hpp"

namespace bezant::report {

/// What the report of a run shows, and of whom.
struct ReportChoice {
    Detail detail = Detail::usual;
    /// Real nodes have several keys, and report neither their nonces nor their messages.
    bool of_real_nodes = false;
    /// The first block with a payment is told slowly (story/story.hpp).
    bool is_story = false;
};

/// A report lists at most this many participants in one place, and counts the others.
inline constexpr std::size_t participants_listed_max = 40;

}  // namespace bezant::report
