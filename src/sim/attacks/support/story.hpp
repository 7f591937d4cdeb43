// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "core/base/time.hpp"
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

}  // namespace bezant::sim
