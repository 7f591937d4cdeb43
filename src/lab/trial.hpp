// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <optional>

#include "lab/history.hpp"

namespace bezant::lab {

/// Plays histories to a student's node. They share one copy of it for as long as that can go on.
class Trial {
public:
    /// The launcher must outlive the trial.
    explicit Trial(const Launcher& launcher) : launcher_(launcher) {}

    /// A failure, and the steps that were played up to it.
    struct Failed {
        Failure failure;
        History history;
    };

    /// Returns nothing if the node passes. Fails only if it cannot be started.
    [[nodiscard]] Result<std::optional<Failed>> play(const History& history);

    /// Returns a failure with the same name, after as few of the steps as it finds.
    /// `has_run_before` tells that the copy which failed had played other histories.
    [[nodiscard]] Result<Failure> shortened(Failed failed, bool has_run_before);

private:
    [[nodiscard]] Result<std::optional<Failed>> play_afresh(const History& history);
    [[nodiscard]] Result<History> without_needless_steps(Failed failed);

    const Launcher& launcher_;
    std::unique_ptr<Program> program_;
};

}  // namespace bezant::lab
