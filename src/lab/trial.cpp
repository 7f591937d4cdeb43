// SPDX-License-Identifier: Apache-2.0
#include "lab/trial.hpp"

#include <algorithm>

#include "lab/judge/examiner.hpp"

namespace bezant::lab {

Result<std::optional<Trial::Failed>> Trial::play(const History& history) {
    if (!program_) {
        auto launched = launcher_({});
        if (!launched) return unexpected{launched.error()};
        program_ = *std::move(launched);
    }
    Examiner examiner{history.setting, *program_};
    Result<void, Mistake> verdict = examiner.start();
    for (const Step& step : history.steps) {
        if (!verdict) break;
        if (!examiner.admits(step.event)) continue;
        if (const auto answer = examiner.play(step); !answer) verdict = unexpected{answer.error()};
    }
    if (verdict) return std::nullopt;
    Failed failed{.failure = examiner.failure(verdict.error()), .history = examiner.history()};
    if (!examiner.is_in_step()) program_.reset();
    return failed;
}

Result<std::optional<Trial::Failed>> Trial::play_afresh(const History& history) {
    program_.reset();
    return play(history);
}

Result<Failure> Trial::shortened(Failed failed, bool has_run_before) {
    if (failed.failure.mistake.is_slow) return failed.failure;
    // A node that depends on chance may pass once or twice.
    auto again = play_afresh(failed.history);
    for (int i = 0; i < 4 && again && !*again; ++i) again = play_afresh(failed.history);
    if (!again) return unexpected{again.error()};
    if (!*again) {
        if (!has_run_before) return failed.failure;
        failed.failure.mistake.name = "not_forgotten";
        failed.failure.mistake.rule +=
            " But a new copy of your program passes this case. So something of an earlier case has "
            "stayed: on `start`, forget everything, also global and static variables. Or your node "
            "depends on chance, such as the order of a set.";
        return failed.failure;
    }
    if ((*again)->failure.mistake.is_slow) return failed.failure;
    const auto fewest = without_needless_steps(**again);
    if (!fewest) return unexpected{fewest.error()};
    // The log is then that of these steps alone.
    const auto last = play_afresh(*fewest);
    if (!last) return unexpected{last.error()};
    const bool is_same = *last && (*last)->failure.mistake.name == (*again)->failure.mistake.name;
    return is_same ? (*last)->failure : (*again)->failure;
}

// Leaves out runs of steps, long ones first, and then single steps until each one is needed (Zeller
// and Hildebrandt's delta debugging). It goes from the end, because later steps need earlier ones.
Result<History> Trial::without_needless_steps(Failed failed) {
    constexpr int attempts_max = 300;
    int attempts = 0;
    History& best = failed.history;
    for (std::size_t run = best.steps.size(); run > 0;) {
        const std::size_t count_before = best.steps.size();
        for (std::size_t end = count_before - 1; end > 0 && ++attempts <= attempts_max;) {
            const std::size_t begin = end - std::min(end, run);
            History shorter = best;
            shorter.steps.erase(shorter.steps.begin() + static_cast<std::ptrdiff_t>(begin),
                                shorter.steps.begin() + static_cast<std::ptrdiff_t>(end));
            auto outcome = play(shorter);
            if (!outcome) return unexpected{outcome.error()};
            if (*outcome && (*outcome)->failure.mistake.is_slow) return best;
            if (*outcome && (*outcome)->failure.mistake.name == failed.failure.mistake.name)
                best = std::move((*outcome)->history);
            if (best.steps.empty()) return best;
            end = std::min(begin, best.steps.size() - 1);
        }
        if (run > 1 || best.steps.size() == count_before) run /= 2;
    }
    return best;
}

}  // namespace bezant::lab
