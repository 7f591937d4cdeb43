// SPDX-License-Identifier: Apache-2.0
#include "lab/stages.hpp"

#include <fmt/format.h>

#include <utility>

#include "lab/cases/cases.hpp"
#include "lab/simulated/simulated_stage.hpp"
#include "lab/trial.hpp"

namespace bezant::lab {

namespace {

std::vector<History> cases_of(Stage stage, std::uint64_t seed) {
    constexpr std::array makers{cases_of_hashes, cases_of_payments, cases_of_blocks,
                                cases_of_mining, cases_of_forks,    cases_of_gossip};
    const std::size_t number = std::to_underlying(stage);
    std::vector<History> cases;
    const Random random = Random{seed}.stream("lab", number);
    for (const Case& write : makers.at(number - 1)()) {
        Script script{stage, random.stream("case", cases.size())};
        write(script);
        cases.push_back(script.history());
    }
    return cases;
}

}  // namespace

Result<StageResult> run_stage(Stage stage, std::uint64_t seed, const Launcher& launcher) {
    if (is_simulated(stage)) return run_simulated_stage(stage, seed, launcher);
    const std::vector<History> cases = cases_of(stage, seed);
    Trial trial{launcher};
    StageResult result;
    for (const History& history : cases) {
        auto failed = trial.play(history);
        if (!failed) return unexpected{failed.error()};
        if (!*failed) continue;
        auto failure = trial.shortened(**std::move(failed), &history != &cases.front());
        if (!failure) return unexpected{failure.error()};
        result.failure = *std::move(failure);
        return result;
    }
    result.summary = fmt::format("{} cases", cases.size());
    return result;
}

}  // namespace bezant::lab
