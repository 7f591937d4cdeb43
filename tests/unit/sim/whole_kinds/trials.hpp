// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <optional>
#include <string>
#include <vector>

#include <functional>
#include "sim/relay/relay_world.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "sim/scenario_file.hpp"
#include "sim/world.hpp"

// Runs scenarios as the command line does, for tests that go through all cases of a kind.

namespace bezant::sim::test {

using Settings = std::vector<std::string>;

inline Settings operator+(Settings left, const Settings& right) {
    left.insert(left.end(), right.begin(), right.end());
    return left;
}

/// Loads a built-in scenario with these settings. There are no files.
inline Result<LoadedScenario> load_built_in(const std::string& name, const Settings& settings) {
    ScenarioChoice choice;
    choice.scenario = name;
    choice.settings = settings;
    return load_scenario(choice, {.files = [](const std::string&, std::size_t) -> Result<Bytes> {
                             return unexpected(as_kind(ErrorKind::missing, Error{}));
                         }});
}

/// What came of a run of either model.
struct Trial {
    std::optional<RunFailure> failure{};
    std::string digest{};
    Duration elapsed{};
    Summary::Blocks blocks{};
    ChainFigures chain{};
    std::optional<AttackOutcome> attack{};
    bool is_sound = true;  ///< all agree, and the money adds up

    [[nodiscard]] bool is_given_up() const { return failure && failure->check == "completion"; }
    /// A text that differs between runs that differ.
    [[nodiscard]] std::string fingerprint() const {
        if (failure) return failure->detail;
        return fmt::format("{} {} {}", digest, chain.rewards.value, attack ? attack->detail : "");
    }
};

template <class AnySummary>
Trial trial_of(const Result<AnySummary, RunFailure>& summary, Duration elapsed) {
    if (!summary) return {.failure = summary.error(), .elapsed = elapsed};
    return {.digest = summary->digest,
            .elapsed = elapsed,
            .blocks = summary->blocks,
            .chain = summary->chain,
            .attack = summary->attack};
}

/// Runs a scenario, as long as `goes_on` says so. It gets the time after each step.
inline Trial try_out(const LoadedScenario& loaded, const std::function<bool(Duration)>& goes_on) {
    const Trial given_up{
        .failure = RunFailure{
            .check = "completion", .detail = "given up", .seed = 0, .parts = {}, .attack = {}}};
    if (loaded.scenario.model == Model::relay) {
        RelayWorld world{loaded.scenario, loaded.topology};
        const auto now = [&] {
            return Duration{static_cast<std::int64_t>(world.engine().now_us())};
        };
        for (; !world.is_over(); world.find_next())
            if (!goes_on(now())) return given_up;
        const auto summary = world.finish();
        return trial_of(summary, now());
    }
    World world{loaded.scenario, loaded.topology.graph};
    while (world.step())
        if (!goes_on(world.elapsed())) return given_up;
    const auto summary = world.finish();
    Trial trial = trial_of(summary, world.elapsed());
    trial.is_sound = !summary || (summary->agreement.tips == 1 && summary->ledger.balanced);
    return trial;
}

/// Runs a scenario for at most this many steps: events, or blocks in the relay model.
inline Trial try_out(const LoadedScenario& loaded, std::uint64_t steps_max) {
    return try_out(loaded, [&](Duration) { return steps_max-- > 0; });
}

}  // namespace bezant::sim::test
