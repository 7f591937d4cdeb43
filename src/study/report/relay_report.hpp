// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <ostream>

#include "sim/relay/relay_summary.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

/// Prints the result of a run that only relays blocks: how many blocks were found, how they spread,
/// and how many stale ones theory expects.
void print_relay_report(std::ostream& out, const TextStyle& style,
                        const sim::RelaySummary& summary);

}  // namespace bezant::report
