// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "core/ledger/parameters_codec.hpp"
#include "core/ledger/stated_rules.hpp"

namespace bezant::cli {

// How `verify` and `show` speak of a ledger that has passed the checks, but proves less than
// others.

/// Returns what the checks have not shown, which people must read first. It is empty for most
/// ledgers.
[[nodiscard]] inline std::string_view reservation_of(const Parameters& parameters) {
    if (is_sampled(parameters))
        return "The work is not proved: a simulation has sampled it. Anybody could make such a "
               "ledger without mining.";
    if (commits_to_rules(parameters)) return {};
    return "The rules are not proved: the genesis block does not commit to them, as in a class or "
           "an early release. Anybody could have changed them.";
}

/// Returns what the checks have shown of a ledger with a reservation.
[[nodiscard]] inline std::string_view verdict_with_reservation(const Parameters& parameters) {
    return is_sampled(parameters) ? "It obeys all rules but the proof of work."
                                  : "It obeys the rules that it states.";
}

/// Returns the mark that follows a network's name.
[[nodiscard]] inline std::string_view mark_of(const Parameters& parameters) {
    return is_sampled(parameters) ? " (sampled)" : "";
}

/// Returns the value of `proof_of_work` in JSON.
[[nodiscard]] inline std::string_view work_word_of(const Parameters& parameters) {
    if (parameters.is_signed()) return "none";
    return is_sampled(parameters) ? "sampled" : "real";
}

}  // namespace bezant::cli
