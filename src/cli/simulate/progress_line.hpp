// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "cli/common/status_line.hpp"
#include "sim/observer.hpp"

namespace bezant::cli {

/// Shows on standard error how far a run is, its speed, and the time left.
class ProgressLine final : public sim::Observer {
public:
    struct Progress {
        double share = 0;  ///< of the run that is done, from 0 to 1
        Duration elapsed;  ///< virtual time
        std::uint64_t events = 0;
    };

    /// The clock is read once for so many deliveries, because reading it costs more than most
    /// deliveries.
    static constexpr std::uint32_t deliveries_per_update = 4'096;

    ProgressLine(std::function<Progress()> progress, bool on_terminal,
                 std::uint32_t steps_per_update = deliveries_per_update)
        : progress_(std::move(progress)), line_(on_terminal), steps_per_update_(steps_per_update) {}

    /// Counts one step of the run, and updates the line if it is due.
    void step();
    /// Removes the line from the terminal.
    void clear();

    void delivered(const sim::ObservedWorld& world, sim::ParticipantId from, sim::ParticipantId to,
                   const Message& message) override;
    void finished(const sim::ObservedWorld& world) override;

private:
    [[nodiscard]] std::string text() const;

    std::function<Progress()> progress_;
    StatusLine line_;
    std::uint32_t steps_per_update_;
    std::uint32_t steps_ = 0;
};

}  // namespace bezant::cli
