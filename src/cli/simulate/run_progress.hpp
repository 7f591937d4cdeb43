// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "cli/common/status_line.hpp"
#include "sim/observer.hpp"
#include "sim/scenario.hpp"
#include "study/report/models/model_run.hpp"

namespace bezant::cli {

/// Says on standard error how long the search for nonces will take, if that is more than a moment.
void announce_long_search(const sim::Scenario& scenario);

/// Shows the progress of a run. As its first observer, it makes way for what the others print.
class ProgressLine final : public sim::Observer {
public:
    ProgressLine();

    /// Shows the progress if that is due.
    void update(const report::ModelRun& run);

    /// Removes the line, and returns the seconds since the construction.
    double end();

    void round_started(const sim::ObservedWorld&, std::uint32_t) override { line_.clear(); }
    void round_ended(const sim::ObservedWorld&, std::uint32_t) override { line_.clear(); }
    void fault(const sim::ObservedWorld&, const sim::FaultEvent&) override { line_.clear(); }
    void order_result(const sim::ObservedWorld&, const sim::OrderResult&) override {
        line_.clear();
    }
    void finished(const sim::ObservedWorld&) override { line_.clear(); }

private:
    StatusLine line_;
};

}  // namespace bezant::cli
