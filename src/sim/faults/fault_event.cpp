// SPDX-License-Identifier: Apache-2.0
#include "sim/faults/fault_event.hpp"

#include <array>
#include <cstdlib>

#include "core/base/check.hpp"
#include "sim/results/wording.hpp"

namespace bezant::sim {

std::string_view to_text(FaultEvent::Kind kind) {
    constexpr std::array names{"partition",    "heal",       "crash",        "restart",
                               "disconnect",   "reconnect",  "clock_skew",   "leave",
                               "no_such_link", "repair_all", "reconnect_all"};
    return names.at(static_cast<std::size_t>(kind));
}

Sentence sentence_of(const FaultEvent& event) {
    using enum FaultEvent::Kind;
    const Sentence them = named(event.participants);
    switch (event.kind) {
        case partition:
            return sentence("a partition cuts {} off from the others", them);
        case heal:
            if (event.participants.empty()) return "the partition is healed";
            return sentence("the partition that cut {} off ends", them);
        case crash:
            return sentence("{} crashes", them);
        case restart:
            return sentence("{} starts", them);
        case disconnect:
            return sentence("the link of {} is cut", them);
        case reconnect:
            return sentence("the link of {} is no longer cut", them);
        case clock_skew:
            return sentence("the clock of {} is {} {}", them,
                            span_text(Duration{std::abs(event.skew.microseconds)}),
                            event.skew < Duration{} ? "slow" : "fast");
        case leave:
            return sentence("{} leaves", them);
        case no_such_link:
            return sentence("the link of {} does not exist", them);
        case repair_all:
            return "everything is repaired: all participants run, and all links work";
        case reconnect_all:
            return "all cuts and partitions end";
    }
    CHECK(false, "every kind has a sentence");
}

}  // namespace bezant::sim
