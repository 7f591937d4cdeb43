// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>

#include "web/run_loader.hpp"
#include "web/run_reply.hpp"
#include "web/seed_sweep.hpp"
#include "web/simulated_run.hpp"

namespace bezant::web {

/// Holds one run and answers the page's requests about it; web/messages describes them.
/// Its owner is a child process of the program, or a worker in a browser. The owner calls `advance`
/// while no request waits, and is ended to cancel the run.
class RunHost {
public:
    explicit RunHost(Loader loader) : loader_(std::move(loader)) {}

    /// Answers a request. The first is /api/run with a choice as its body, and builds the run.
    [[nodiscard]] Reply answer(std::string_view target, std::string_view body);

    /// Simulates a few events. Returns false if there is nothing more to simulate.
    bool advance() { return sweep_ ? sweep_->advance() : run_ && run_->advance(); }

private:
    [[nodiscard]] Result<void> build(std::string_view choice_text);

    Loader loader_;
    std::optional<SimulatedRun> run_;
    std::optional<SeedSweep> sweep_;  ///< in place of the run, if the choice names many seeds
};

}  // namespace bezant::web
