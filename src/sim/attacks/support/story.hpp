// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/results/rule_words.hpp"
#include "sim/results/wording.hpp"
#include "sim/summary.hpp"

namespace bezant::sim {

/// The story of an attack: a sentence for each step, with its moment.
class Story {
public:
    /// Adds a step. `at` counts from the start of the run. The text has no full stop at its end; it
    /// may consist of several sentences.
    void tell(StepKind kind, Duration at, const Sentence& text) {
        steps_.push_back({at, text, kind});
    }

    [[nodiscard]] const std::vector<AttackOutcome::Step>& steps() const { return steps_; }

private:
    std::vector<AttackOutcome::Step> steps_;
};

/// Tells of a participant's notice that it has refused an attacker's offer, or disconnected the
/// attacker. Other notices give nothing.
[[nodiscard]] inline std::optional<Sentence> refusal_in(const Notice& notice, ParticipantId who,
                                                        ParticipantId attacker) {
    if (const auto rule = broken_rule(notice))
        return sentence("{} refuses it: {}", named(who), rule_text(*rule));
    const auto* dropped = std::get_if<PeerDropped>(&notice);
    if (dropped == nullptr || dropped->misconduct == Misconduct::silent) return std::nullopt;
    return sentence("{} disconnects {}", named(who), named(attacker));
}

}  // namespace bezant::sim
