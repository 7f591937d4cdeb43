// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/world.hpp"
#include "study/report/document/run_charts.hpp"
#include "study/report/document/run_document.hpp"
#include "study/report/people.hpp"
#include "web/messages/choice.hpp"
#include "web/order_recorder.hpp"
#include "web/recorder.hpp"
#include "web/recording.hpp"

namespace bezant::web {

/// All that a run is made from.
struct RunSetup {
    sim::Scenario scenario;
    sim::Graph graph;
    std::vector<std::string> labels;  ///< of the participants; empty: they get names
    report::RunSource source;
    std::vector<std::string>
        warnings{};  ///< about input that is not used, or may mean something else
    /// If set, this is the control of an attacked run whose chain reached this height.
    std::optional<Height> control{};
    std::vector<OrderPlace> orders{};  ///< where the scenario has each of the page's `actions`
    /// If set, makes the attack that runs from the scenario's, which may be null. So the lab gives
    /// seats to a student's node.
    std::function<std::unique_ptr<sim::Attack>(std::unique_ptr<sim::Attack>)> around_attack{};
    /// If set, is asked after each event for a reason to end the run.
    std::function<std::optional<Error>()> interruption{};
};

/// Makes the scenario's attack, or its honest twin if the run is a control. Null if there is none.
[[nodiscard]] std::unique_ptr<sim::Attack> attack_of(const RunSetup& setup);

/// A simulation that may be looked at between its steps.
class SimulatedRun {
public:
    explicit SimulatedRun(RunSetup setup);
    SimulatedRun(const SimulatedRun&) = delete;
    SimulatedRun& operator=(const SimulatedRun&) = delete;

    /// Simulates a few events. Returns false once the run is over, or the recording is full.
    bool advance();

    [[nodiscard]] const Recording& recording() const { return recording_; }

    /// What there is once a run is over and has passed its checks.
    struct Finished {
        sim::Summary summary;
        std::vector<report::Chart> charts;
    };
    /// Null before that.
    [[nodiscard]] const Finished* finished() const { return finished_ ? &*finished_ : nullptr; }

    [[nodiscard]] const sim::World& world() const { return world_; }
    [[nodiscard]] const Recorder& recorder() const { return recorder_; }
    [[nodiscard]] const report::RunSource& source() const { return source_; }
    /// The keys of the scenario as it was chosen, and as the world runs it.
    [[nodiscard]] page::Settings settings() const;
    /// The report of a finished run as an HTML page.
    [[nodiscard]] std::string report() const;

private:
    void finish();

    report::RunSource source_;
    std::function<std::optional<Error>()> interruption_;
    sim::Scenario chosen_;  ///< before the world has suited it to the attack and the workload
    std::vector<std::string> labels_;
    sim::World world_;
    report::People people_;
    Recording recording_;
    Recorder recorder_;
    OrderRecorder orders_;
    report::PaymentCount payments_;
    std::optional<Finished> finished_;
};

}  // namespace bezant::web
