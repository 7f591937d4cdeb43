// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/eclipse/eclipse_result.hpp"

#include <fmt/format.h>

#include "sim/attacks/theory/eclipse_model.hpp"
#include "sim/results/wording.hpp"

namespace bezant::sim {

double EclipseResult::odds() const {
    return anchors > 0 ? 0 : all_slots_odds(book.draws, slots, groups, attacker_anchors);
}

std::vector<AttackOutcome::Figure> EclipseResult::figures() const {
    const auto number = [](std::size_t count) { return static_cast<double>(count); };
    return {
        {"new_buckets", "address buckets that the attacker got into", number(book.new_buckets),
         buckets_in_reach(limits, groups) + number(book.relayed_buckets)},
        {"relayed_buckets",
         "those reached only through honest participants",
         number(book.relayed_buckets),
         {}},
        {"tried", "addresses of the attacker that have answered", number(book.tried), {}},
        {"tried_of_others",
         "addresses of others that have answered",
         number(book.tried_of_others),
         {}},
        {"share", "chance that the victim dials the attacker", book.draws, {}},
        {"anchors_of_others", "anchors that are honest peers", number(anchors), {}},
        {"outbound_before", "its share of outbound connections, before", before.outbound, {}},
        {"outbound_after", "the same, after the restart", after.outbound, {}},
        {"inbound_before", "its share of inbound connections, before", before.inbound, {}},
        {"inbound_after", "the same, after the restart", after.inbound, {}},
        {"blocks_missed", "blocks that the victim missed in an hour", number(blocks_missed), {}}};
}

std::string EclipseResult::detail() const {
    const auto reason = [&] {
        if (has_succeeded())
            return "All connections of the victim lead to the attacker, so it sees only what the "
                   "attacker sends";
        if (book.addresses == 0) return "The victim did not run, so it could not be attacked";
        if (anchors > 0)
            return "After its restart the victim first dialled its anchors, the peers that it had "
                   "known longest, and they sent it all blocks";
        return "The victim had an honest peer left, which sent it all blocks";
    };
    return fmt::format("{}.", reason());
}

std::string EclipseResult::theory_text() const {
    return fmt::format(
        "In theory, the attacker gets all {} that the victim chooses in {:.1f} % of all runs.",
        counted(slots, "connection"), 100 * odds());
}

}  // namespace bezant::sim
